package dev.hookline.reports.trace;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.EventLog;
import dev.hookline.panels.EventLog.EventPage;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.correction.CorrectionCheck;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/**
 * Reads the detail pages of an organisation's changes, issues, deployments, incidents and events.
 * Each method returns empty for an unknown key, and throws a {@link
 * dev.hookline.clients.clickhouse.ClickHouseException} if a query fails.
 */
public final class TraceReader {
  private final FactQueries facts;
  private final PeopleVisibility people;
  private final Wording wording;
  private final CorrectionSuggester offers;

  /**
   * Creates a reader for one request.
   *
   * @param zone the time zone in which times are shown and weekends begin
   * @param now the current time, used to measure unfinished waits
   */
  public TraceReader(
      ClickHouseClient clickhouse, String org, PeopleVisibility people, ZoneId zone, Instant now) {
    this.facts = new FactQueries(clickhouse, org);
    this.people = people;
    this.wording = new Wording(zone, now);
    this.offers = new CorrectionSuggester(new CorrectionCheck(clickhouse, org));
  }

  /** Reads a pull request in any state, or a direct commit, by its {@code change_key}. */
  public Optional<TracePage> change(String key) {
    return ChangeRecords.read(facts, key, people, wording.now())
        .map(records -> new ChangePage(records, wording, people).page());
  }

  /**
   * Reads an issue by its {@code issue_key}. An issue has a page even if it is only mentioned by
   * changes or by child issues.
   */
  public Optional<TracePage> issue(String key) {
    return issueWithChanges(key).map(IssuePage::page);
  }

  /** Reads what {@link #issue} builds its page from. */
  public Optional<IssuePage> issueWithChanges(String key) {
    return IssuePage.read(facts, key, wording);
  }

  /** Reads a deployment by its {@code deployment_key}. */
  public Optional<TracePage> deployment(String key) {
    return Optional.of(facts.deployment(key))
        .filter(ResultRow::exists)
        .map(row -> new DeploymentPage(facts, row, wording).page(offers.forDeployment(row)));
  }

  /** Reads a stored or rejected event by the key {@code source:event_id}. */
  public Optional<EventPage> event(String key) {
    return new EventLog(facts.clickhouse(), facts.org()).page(key, people, facts::objectsOf);
  }

  /** Reads an incident by its {@code incident_key}. */
  public Optional<TracePage> incident(String key) {
    return Optional.of(facts.incident(key))
        .filter(ResultRow::exists)
        .map(row -> new IncidentPage(facts, row, wording).page(offers.forIncident(row)));
  }
}
