package dev.hookline.reports.trace;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.reports.panel.PeopleVisibility;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Reads the page of one object of an organisation. Each method returns nothing for an unknown key,
 * and throws a {@link dev.hookline.clients.clickhouse.ClickHouseException} if a query fails.
 */
public final class TraceReader {
  private final FactRows facts;
  private final PeopleVisibility people;
  private final Words words;

  /**
   * Creates a reader for one request.
   *
   * @param zone in which times are shown and weekends begin
   * @param now where a wait that still runs ends
   */
  public TraceReader(
      ClickHouseClient clickhouse, String org, PeopleVisibility people, ZoneId zone, Instant now) {
    this.facts = new FactRows(clickhouse, org);
    this.people = people;
    this.words = new Words(zone, now);
  }

  /** Reads a pull request in any state, or a direct commit, by its {@code change_key}. */
  public Optional<TracePage> change(String key) {
    return ChangeRecords.read(facts, key, people, words.now())
        .map(records -> new ChangePage(records, words, people).page());
  }

  /** Reads a deployment by its {@code deployment_key}. */
  public Optional<TracePage> deployment(String key) {
    return Optional.of(facts.deployment(key))
        .filter(ResultRow::exists)
        .map(row -> new DeploymentPage(facts, row, words).page());
  }

  /** Reads an incident by its {@code incident_key}. */
  public Optional<TracePage> incident(String key) {
    return Optional.of(facts.incident(key))
        .filter(ResultRow::exists)
        .map(row -> new IncidentPage(facts, row, words).page());
  }
}
