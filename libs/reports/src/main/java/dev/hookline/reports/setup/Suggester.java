package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.factstore.FactPreview;
import dev.hookline.factstore.StoredCatalog;
import dev.hookline.reports.panel.Cell;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.ResultTable;
import dev.hookline.reports.setup.Candidates.Candidate;
import dev.hookline.schema.ColumnUnit;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Suggests catalog entries from the stored objects, and previews each with the delivery rules.
 *
 * @param clickhouse the analyst's client is enough
 * @param maxBytes the heap for a preview
 * @param timeout for each query, and for all previews together
 */
public record Suggester(ClickHouseClient clickhouse, long maxBytes, Duration timeout) {
  private static final int MAX_SUGGESTIONS = 8;
  private static final int MAX_NAMED_REPOSITORIES = 3;

  private record Preview(Set<String> repositories, List<Cell> cells) {}

  /** Creates one that fits the 256 MiB of the console and of a command. */
  public Suggester(ClickHouseClient clickhouse) {
    this(
        clickhouse,
        Math.min(112L << 20, Runtime.getRuntime().maxMemory() / 2),
        Duration.ofSeconds(45));
  }

  /** Returns the applied catalog as JSON, or an empty object if there is none. */
  public String catalog(String org) {
    return StoredCatalog.document(clickhouse, org);
  }

  /**
   * Returns the likeliest entries first. Each stands alone: its numbers include no other.
   *
   * @param filter only its organisation and its time apply
   * @throws ClickHouseException if the objects cannot be counted
   */
  public List<Suggestion> suggest(PanelFilter filter) {
    ObjectNode present = CatalogEdit.parse(catalog(filter.org()));
    List<Candidate> candidates =
        new Candidates(new Evidence(clickhouse.withTimeout(timeout), filter), present).ranked();
    FactPreview facts = new FactPreview(clickhouse, filter.org(), maxBytes, timeout);
    Map<Set<String>, Preview> now = new HashMap<>();
    Catalog catalog = CatalogEdit.catalog(present);
    List<Suggestion> suggestions = new ArrayList<>();
    for (Candidate candidate : candidates) {
      if (suggestions.size() < MAX_SUGGESTIONS) {
        Set<String> names = candidate.repositories();
        try {
          Preview before = now.computeIfAbsent(names, key -> preview(facts, catalog, key, filter));
          Preview after = preview(facts, candidate.edit().result(), names, filter);
          compare(before, after)
              .ifPresent(
                  table ->
                      suggestions.add(
                          suggestion(candidate, filter, after.repositories, table, "")));
        } catch (FactPreview.LimitException e) {
          suggestions.add(unknown(candidate, filter, e.getMessage()));
        } catch (ClickHouseException | UncheckedIOException e) {
          suggestions.add(unknown(candidate, filter, "ClickHouse did not send the history"));
        }
      }
    }
    return suggestions;
  }

  private static Preview preview(
      FactPreview facts, Catalog catalog, Set<String> repositories, PanelFilter filter) {
    Tally tally = new Tally(filter);
    Set<String> covered = facts.compute(catalog, repositories, tally);
    return new Preview(repositories.isEmpty() ? Set.of() : covered, tally.cells());
  }

  /** Leaves out the numbers that stay zero or unknown, and an entry that changes none. */
  private static Optional<ResultTable> compare(Preview before, Preview after) {
    List<ResultTable.Column> columns =
        List.of(
            new ResultTable.Column("number", "number", null),
            new ResultTable.Column("now", "now", ColumnUnit.NUMBER),
            new ResultTable.Column("then", "with this entry", ColumnUnit.NUMBER));
    List<List<Cell>> rows =
        IntStream.range(0, Tally.TITLES.size())
            .filter(
                i ->
                    before.cells.get(i).value().asDouble() + after.cells.get(i).value().asDouble()
                        > 0)
            .mapToObj(
                i ->
                    List.of(
                        new Cell(TextNode.valueOf(Tally.TITLES.get(i)), Tally.TITLES.get(i)),
                        before.cells.get(i),
                        after.cells.get(i)))
            .toList();
    return before.equals(after) || rows.isEmpty()
        ? Optional.empty()
        : Optional.of(new ResultTable(columns, rows));
  }

  private static Suggestion unknown(Candidate candidate, PanelFilter filter, String reason) {
    String why = "The numbers are unknown: " + reason + ". Apply the entry to see them.";
    return suggestion(candidate, filter, candidate.repositories(), null, why);
  }

  private static Suggestion suggestion(
      Candidate candidate,
      PanelFilter filter,
      Set<String> repositories,
      @Nullable ResultTable numbers,
      String whyUnknown) {
    CatalogEdit edit = candidate.edit();
    String about =
        "In %s, last on %s.%s%s"
            .formatted(
                describe(repositories),
                candidate.lastDay(),
                candidate.likelihood() == Likelihood.UNKNOWN
                    ? " This is only a guess: check it first."
                    : "",
                edit.key().equals("production") ? " Only listed environments count then." : "");
    return new Suggestion(
        candidate.title(),
        about,
        repositories,
        numbers,
        whyUnknown,
        edit.instruction(),
        edit.yaml(filter.org()));
  }

  private static String describe(Set<String> repositories) {
    if (repositories.isEmpty()) {
      return "the whole organisation";
    }
    return repositories.size() > MAX_NAMED_REPOSITORIES
        ? repositories.size() + " repositories"
        : String.join(", ", repositories);
  }
}
