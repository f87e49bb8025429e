package dev.hookline.audit;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.SqlFiles;
import dev.hookline.clients.clickhouse.SqlTemplate;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.contract.Topics;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the audit's queries for one set of offset ranges. Each is a SELECT on the client's
 * database that a read-only user may run. docs/reference/audit.md explains the results.
 *
 * <p>The longer queries are resources under {@code /audit}, in which <code>${name}</code> includes
 * a shared condition or subquery. Values are always passed as bound parameters.
 */
public final class AuditQueries {

  /**
   * The maximum number of differing aggregate rows (cells) that {@link #aggregateSummary} and
   * {@link #viewSummary} list.
   */
  public static final int MAX_CELLS = 1_000;

  /** The maximum number of ids that {@link #rowsWithIds} accepts. */
  public static final int MAX_EVENT_IDS = 400;

  /**
   * The maximum number of hours that a query lists with {@code IN}. With more hours, it filters
   * with {@code BETWEEN} on the first and the last.
   */
  private static final int MAX_LISTED_HOURS = 3_000;

  /**
   * The SQL for an event's hour. It must be spelled exactly as in the {@code by_hour} skip index
   * and in {@code internal_employee_late_hours}.
   */
  private static final String EVENT_HOUR =
      "toDateTime64(toStartOfHour(event_time, 'UTC'), 3, 'UTC')";

  /**
   * The columns of an {@link EventRow}. A row that was written before the topic was recreated gets
   * the offset -1, which is outside every range.
   */
  private static final String EVENT_COLUMNS =
      "org, source, event_id, kafka_partition AS partition, if(%s, kafka_offset, -1) AS offset, content_hash, late, '' AS payload_hash"
          .formatted(OffsetRanges.IS_TOPIC_SQL);

  /**
   * The providers whose hourly activity can be recounted: each has a file in {@code
   * /audit/recount}.
   */
  private static final List<String> RECOUNTED_SOURCES =
      new SqlFiles(AuditQueries.class, "audit/recount")
          .list().stream().map(file -> file.replace(".sql", "")).toList();

  private final OffsetRanges offsets;
  private final boolean partial;
  private final SqlTemplate fragments;

  /** The hours to which {@link #near} has limited the recounts; otherwise empty and unused. */
  private final List<Instant> hours;

  /** Creates the queries of a full audit. */
  public AuditQueries(OffsetRanges offsets) {
    this(offsets, false);
  }

  /**
   * Creates the queries of a full or partial audit.
   *
   * @param partial whether to recount only the hourly aggregates that the audited events changed
   */
  public AuditQueries(OffsetRanges offsets, boolean partial) {
    this.offsets = offsets;
    this.partial = partial;
    this.hours = List.of();
    this.fragments =
        new SqlTemplate()
            .sql("event_columns", EVENT_COLUMNS)
            .sql("in_range", offsets.containsSql())
            .sql("beyond_range", offsets.beyondSql())
            .sql("near_event_time", "true")
            .sql("near_hour", "true");
  }

  private AuditQueries(AuditQueries queries, List<Instant> hours) {
    this.offsets = queries.offsets;
    this.partial = queries.partial;
    this.hours = List.copyOf(hours);
    String isNear =
        hours.size() <= MAX_LISTED_HOURS
            ? " IN {hours:Array(DateTime64(3, 'UTC'))}"
            : " BETWEEN {first_hour:DateTime64(3, 'UTC')} AND {last_hour:DateTime64(3, 'UTC')}";
    this.fragments =
        queries
            .fragments
            .sql("near_event_time", EVENT_HOUR + isNear)
            .sql("near_hour", "hour" + isNear);
  }

  /** Selects the hours of the audited events, in ascending order. */
  public Sql eventHours() {
    return query(file("event_hours"));
  }

  /**
   * Returns a copy whose recount queries read only the given hours, so that ClickHouse's indexes
   * can skip the rest. Use it only in a partial audit, which compares no other hours anyway.
   *
   * @param hours the result of {@link #eventHours}
   */
  public AuditQueries near(List<Instant> hours) {
    return new AuditQueries(this, hours);
  }

  /** Selects partition and offset of the rows and rejects within the audited offsets. */
  public Sql storedOffsets() {
    return query(file("stored_offsets"));
  }

  /** Selects the size in bytes of the stored payloads within the audited offsets. */
  public Sql payloadBytes() {
    return query(
        "SELECT sumIf(payload_size, NOT payload.null) FROM normalized_events WHERE ${in_range}");
  }

  /** Selects the events within the audited offsets, after FINAL, each as an {@link EventRow}. */
  public Sql eventRows() {
    return query("SELECT ${event_columns} FROM v_events WHERE ${in_range}");
  }

  /** Selects the events after the audited offsets, or in a Kafka partition that is not audited. */
  public Sql rowsBeyondRange() {
    return query("SELECT ${event_columns} FROM v_events WHERE ${beyond_range}");
  }

  /** Selects all events outside the audited offsets. */
  public Sql rowsOutsideRange() {
    return query("SELECT ${event_columns} FROM v_events WHERE NOT ${in_range}");
  }

  /**
   * Selects events outside the audited offsets whose identity also has a row within them.
   * ClickHouse holds the audited identities in memory.
   */
  public Sql duplicatesOutsideRange() {
    return query(
        """
        SELECT ${event_columns} FROM v_events
        WHERE NOT ${in_range} AND (org, source, event_id) IN (
            SELECT org, source, event_id FROM v_events WHERE ${in_range})""");
  }

  /** Like {@link #duplicatesOutsideRange}, including duplicates that FINAL hides. */
  public Sql physicalDuplicatesOutsideRange() {
    return query(
        """
        SELECT ${event_columns} FROM normalized_events
        WHERE NOT ${in_range} AND (org, source, event_id) IN (
            SELECT org, source, event_id FROM normalized_events WHERE ${in_range})""");
  }

  /**
   * Like {@link #physicalDuplicatesOutsideRange}, but cheaper, because it uses the primary index.
   * It finds only duplicates with the same {@code event_type} and {@code payload_time}.
   */
  public Sql copiesOutsideRange() {
    return query(
        """
        SELECT ${event_columns} FROM normalized_events
        WHERE NOT ${in_range} AND (org, source, event_type, payload_time, event_id) IN (
            SELECT org, source, event_type, payload_time, event_id FROM normalized_events WHERE ${in_range})""");
  }

  /**
   * Selects the events with these ids, in any organisation and at any offset, using a skip index.
   *
   * @param eventIds up to {@link #MAX_EVENT_IDS}
   * @return one query, or several if the ids are too long for one query parameter
   */
  public List<Sql> rowsWithIds(List<String> eventIds) {
    Sql sql =
        query("SELECT ${event_columns} FROM v_events WHERE event_id IN {ids:Array(String)}")
            .bind("ids", eventIds);
    if (Sql.encodedLength(sql.parameters().get("ids")) < Sql.MAX_VALUE_LENGTH) {
      return List.of(sql);
    }
    int half = eventIds.size() / 2;
    return Stream.of(eventIds.subList(0, half), eventIds.subList(half, eventIds.size()))
        .flatMap(ids -> rowsWithIds(ids).stream())
        .toList();
  }

  /**
   * Selects every stored row within the audited offsets, including duplicates that FINAL hides.
   * Only this query fills {@link EventRow#payloadHash}.
   */
  public Sql physicalRows() {
    return query(file("stored_rows"));
  }

  /**
   * Selects the events that are stored more than once within the audited offsets. The columns are
   * {@code in_partition}, {@code at_offset}, {@code rows}, and {@code blocks} (the number of
   * inserts that wrote these rows).
   *
   * @param limit the maximum number of events, at least 1
   */
  public Sql physicalDuplicates(int limit) {
    return query(file("stored_copies")).bind("limit", limit);
  }

  /** Selects the identity, partition, offset and reason of each reject in the audited offsets. */
  public Sql rejectedRows() {
    return query(file("rejected_rows"));
  }

  /**
   * Selects counts that show whether the job is still writing: {@code physical_rows}, {@code rows},
   * {@code rejected} and {@code windows}.
   */
  public Sql counts() {
    return query(file("progress"));
  }

  /**
   * Selects the hourly activity per person and metric, both as stored and as recounted from the
   * payloads. Each result row is called a cell.
   */
  public Sql aggregateCells() {
    String isRecounted = "true";
    String isCompared = "true";
    if (partial) {
      SqlTemplate changed = fragments.sql("changed_hours", fragments.fill(file("changed_hours")));
      isRecounted =
          changed.fill(
              "${in_range} OR (org, source, person_id, toStartOfHour(event_time, 'UTC')) IN (${changed_hours})");
      isCompared = changed.fill("(org, source, person_id, toDateTime(hour)) IN (${changed_hours})");
    }
    SqlTemplate parts =
        fragments
            .sql("hour_is_compared", isCompared)
            .sql("payloads", payloads(isRecounted))
            .sql("credited_payloads", payloads("person_id <> '' AND (" + isRecounted + ")"));
    String providers =
        RECOUNTED_SOURCES.stream()
            .map(source -> parts.fill(file("recount/" + source)))
            .collect(Collectors.joining("\nUNION ALL\n"));
    String recount = parts.sql("providers", providers).fill(file("recount"));
    return recountQuery(parts.sql("recount", recount).fill(file("aggregate_cells")));
  }

  /**
   * Summarizes {@link #aggregateCells} in one row: {@code cells}, {@code unverified_cells}, {@code
   * differing_cells}, and up to {@link #MAX_CELLS} strings in {@code examples}.
   */
  public Sql aggregateSummary() {
    String cells = aggregateCells().text();
    return recountQuery(fragments.sql("aggregate_cells", cells).fill(file("aggregate_summary")));
  }

  /**
   * Compares {@code v_events_by_hour} with a recount of {@code v_events}. The result has the same
   * columns as {@link #aggregateSummary}.
   */
  public Sql viewSummary() {
    String cells = fragments.fill(file("view_cells"));
    return recountQuery(fragments.sql("view_cells", cells).fill(file("view_summary")));
  }

  private String payloads(String condition) {
    return fragments.sql("recounted_events", condition).fill(file("payloads"));
  }

  private Sql recountQuery(String statement) {
    Sql sql =
        query(statement)
            .bind("partial", partial)
            .bind("recounted_sources", RECOUNTED_SOURCES)
            .bind("limit", MAX_CELLS);
    return hours.size() <= MAX_LISTED_HOURS
        ? sql.bind("hours", hours)
        : sql.bind("first_hour", hours.get(0)).bind("last_hour", hours.get(hours.size() - 1));
  }

  private Sql query(String statement) {
    return Sql.of(fragments.fill(statement))
        .bindAll(offsets.parameters())
        .bind("topic", Topics.WEBHOOK_EVENTS);
  }

  private static String file(String name) {
    return new SqlFiles(AuditQueries.class, "audit").read(name + ".sql");
  }
}
