package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.LedgerRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Checks that no event is stored twice. It looks in {@code v_events}, in {@code normalized_events}
 * without FINAL, and in the rows that were passed to materialized views. The views' input matters
 * because a view keeps a duplicate in its counts even after a merge has removed it from the table.
 */
public final class NoDuplicates implements Checker {

  @Override
  public List<Violation> check(Observations observed) {
    TableContents tables = observed.tables();
    Map<String, List<String>> findings = new TreeMap<>();
    find(tables.events(), EventRow::identity, EventRow::ingestBlock, "rows in v_events", findings);
    find(
        tables.physical(),
        EventRow::identity,
        EventRow::ingestBlock,
        "rows in normalized_events without FINAL",
        findings);
    find(
        tables.ledger(),
        LedgerRow::identity,
        LedgerRow::ingestBlock,
        "times passed to a view",
        findings);
    return findings.keySet().stream()
        .map(identity -> violation(identity, String.join("; ", findings.get(identity))))
        .toList();
  }

  private static <R> void find(
      List<R> rows,
      Function<R, String> identityOf,
      Function<R, String> blockOf,
      String where,
      Map<String, List<String>> findings) {
    rows.stream()
        .collect(
            Collectors.groupingBy(identityOf, Collectors.mapping(blockOf, Collectors.toList())))
        .forEach(
            (identity, blocks) -> {
              if (blocks.size() > 1) {
                findings
                    .computeIfAbsent(identity, key -> new ArrayList<>())
                    .add(blocks.size() + " " + where + ", from blocks " + blocks);
              }
            });
  }
}
