package dev.hookline.findings;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes findings from the facts, and stores them for {@code v_findings}. Each computation
 * inserts a single row that replaces the older ones, so it is safe to kill, repeat or run
 * concurrently. Every method throws a {@link dev.hookline.clients.clickhouse.ClickHouseException}
 * if a query fails.
 */
public final class FindingStore {
  private static final Sql TIMEZONE =
      Sql.of("SELECT timezone FROM internal_timezones WHERE org = {org:String}");

  private final ClickHouseClient clickhouse;

  /** Creates a store. The client must be that of ClickHouse's writer user. */
  public FindingStore(ClickHouseClient clickhouse) {
    this.clickhouse = clickhouse;
  }

  /**
   * Replaces the findings of one organisation.
   *
   * @param now the end of the weeks that are tested, on ClickHouse's clock
   */
  public void update(String org, Instant now) {
    update(org, now, /* pastEvents= */ 0);
  }

  /**
   * Replaces the findings, and stores the number of past events that {@link FindingScheduler}
   * counted.
   */
  void update(String org, Instant now, long pastEvents) {
    String zone = clickhouse.strings(TIMEZONE.bind("org", org)).stream().findAny().orElse("UTC");
    Weeks weeks = new Weeks(org, now, ZoneId.of(zone));
    FindingReader reader = new FindingReader(clickhouse, weeks);
    ShiftFindings shifts = new ShiftFindings(reader.histories(), weeks);
    ObjectNode row = JsonNodeFactory.instance.objectNode();
    row.put("org", org)
        .put("computed_at", Literals.TIME.format(now))
        .put("past_events", pastEvents);
    List<Finding> findings = new ArrayList<>();
    List.of(shifts.findings, reader.stalls(), reader.jobs()).forEach(findings::addAll);
    putFindings(row, FindingGroup.of(findings));
    ArrayNode series = row.putArray("series");
    for (ShiftFindings.Verdict verdict : shifts.verdicts) {
      series
          .addObject()
          .put("subject_kind", verdict.subject().kind())
          .put("subject", verdict.subject().name())
          .put("metric", verdict.metric())
          .put("verdict", verdict.verdict());
    }
    removeFutureRows(now);
    clickhouse.insert("findings", "JSONEachRow", row.toString().getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Deletes findings with a time in the future. They come from a wrong clock, and would hide all
   * newer computations until that time has passed.
   */
  private void removeFutureRows(Instant now) {
    String isFuture =
        "computed_at > greatest(fromUnixTimestamp64Milli(%d), now64(3))"
            .formatted(now.toEpochMilli());
    Replicas.deleteByHash(clickhouse, "findings", "", isFuture, "");
  }

  /**
   * Fills the row's three parallel arrays {@code findings}, {@code main_positions} and {@code
   * effect_lines}. Each main finding is followed by its effects.
   */
  private static void putFindings(ObjectNode row, List<FindingGroup> groups) {
    ArrayNode findings = row.putArray("findings");
    ArrayNode mainPositions = row.putArray("main_positions");
    ArrayNode effectLines = row.putArray("effect_lines");
    for (FindingGroup group : groups) {
      int mainPosition = findings.add(group.main().toJson()).size();
      mainPositions.add(mainPosition);
      group.effectLines().forEach(effectLines.addArray()::add);
      for (Finding effect : group.effects()) {
        findings.add(effect.toJson());
        mainPositions.add(mainPosition);
        effectLines.addArray();
      }
    }
  }
}
