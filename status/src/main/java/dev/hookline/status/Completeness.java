package dev.hookline.status;

import static dev.hookline.status.Component.ADMIN;
import static dev.hookline.status.Component.CLICKHOUSE;
import static dev.hookline.status.Component.GATEWAY;
import static dev.hookline.status.Component.JOB;
import static dev.hookline.status.Component.KAFKA;
import static dev.hookline.status.Component.OUTBOX;
import static dev.hookline.status.Component.WORKER;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.hookline.clients.Numbers;
import dev.hookline.contract.RecordLoss;
import dev.hookline.tables.LateEvents;
import dev.hookline.tables.MissingValues;
import dev.hookline.tables.TableState;
import dev.hookline.tables.UnlistedTypes;
import dev.hookline.watermark.Stage;
import dev.hookline.watermark.Stage.Kind;
import dev.hookline.watermark.Watermark;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A verdict on whether the data includes every accepted event. A probe uses it to describe a single
 * problem, and {@link #of(Status)} gives the overall verdict.
 *
 * @param title the verdict in a few words
 * @param reason an explanation in sentences, including what to do
 * @param until the time up to which audits have shown the data to be complete, in ISO 8601; null
 *     unless the level is good
 * @param nextAudit when the audit that advances {@code until} is due, in ISO 8601; null without
 *     that time, or if the worker does not audit
 */
public record Completeness(
    Level level,
    String title,
    String reason,
    @Nullable String until,
    @JsonProperty("next_audit") @Nullable String nextAudit) {

  /** How far the numbers can be trusted. */
  public enum Level {
    GOOD,
    /** The data is behind, or not yet shown to be complete. */
    WARNING,
    /** Data is missing or wrong. */
    BAD;

    /** Returns the name used in JSON, such as {@code good}. */
    @JsonValue
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Completeness UNREAD_EVENTS_LOST =
      bad(
          "Unread events were lost",
          "Kafka has deleted events that the job had not read. New events wait until you run 'hookline recover'.");

  private static final Completeness UPGRADING =
      warning(
          "Upgrade is running",
          "The worker rebuilds the objects, such as pull requests, from the stored payloads. Events are received and counted meanwhile, but the metrics may change.");

  static final String LOST_FILES =
      "Files of its tables are missing. Restart ClickHouse: locally with 'hookline down' and"
          + " 'hookline up --detach'. Then run 'hookline recover', with '--backup latest' if there is a backup.";

  private static final String UNFIT =
      "Some values do not fit the type of their column, so they are NULL and sums leave them out: %s. Change the type and run 'hookline migrate', or see docs/reference/tables.md#values-that-do-not-fit.";
  private static final String ROUNDED =
      "Some values have more decimal places than their column, which has rounded them, so sums are not exact: %s. Give the type more decimal places and run 'hookline migrate', or see docs/reference/upgrade-steps.md#decimals.";

  private static final String LATE_EVENTS =
      "%s_current leaves out %s that got an event after the deletion: %s. That is right for a delayed update. If a type restores an object, add it to 'restoredBy' in the table's file, and run 'hookline migrate'.";
  private static final String UNREADABLE =
      ": some payloads could not be read (expired, erased, never stored, malformed, or with an array of over 10,000 elements), so their rows lack values. The Pipeline page counts them.";

  private static final String LOST_VALUES =
      "Some rows of %s lack values, because a payload has an array of over 10,000 elements, is malformed or was never stored. See docs/reference/tables.md#payloads-that-cannot-be-read.";

  private static final String UNREADABLE_TIMES =
      "Some events of %s have a time that could not be read. They lose in the current state, but rollups and filters count them at their time of receipt. Correct 'time', 'timeZone' or 'timeFormat' in the source's description, and then delete or accept these events: docs/reference/tables.md#unreadable-event-times.";

  private static final String LOSING_DELETIONS =
      "%s_current still shows %s whose last event is a deletion, because the deletion has an older time or version than another event. If the sender's deletions repeat an old time of modification, correct the source's 'time' or the table's 'version': docs/reference/tables.md#deletions-that-lose.";

  private static final String UNLISTED_TYPES =
      "%s_current misses the events of %s, which have the key of one of its objects. Write '%s' in the table's file, or '%s' to leave them out on purpose, and run 'hookline migrate'.";

  private static final String UNKNOWN = "Status unknown";

  static Completeness bad(String title, String reason) {
    return new Completeness(Level.BAD, title, reason, null, null);
  }

  static Completeness warning(String title, String reason) {
    return new Completeness(Level.WARNING, title, reason, null, null);
  }

  private static Completeness unknown(String component) {
    return warning(UNKNOWN, component + " did not respond in time. It may be slow or down.");
  }

  /** Judges from the probes' results whether the data of all organisations is complete. */
  public static Completeness of(Status status) {
    return of(status, Stage.ALL_ORGANISATIONS);
  }

  /**
   * Judges from the probes' results whether one organisation's data is complete. The level is
   * {@code GOOD} only if an audit has passed and the pipeline is working now. It is a pure function
   * of the components' health, the recorded faults and the stages that apply to the organisation.
   */
  public static Completeness of(Status status, String org) {
    if (status.hasLostFiles) {
      return bad("ClickHouse has lost data", LOST_FILES);
    }
    if (status.isUnknown(CLICKHOUSE)) {
      return unknown("ClickHouse");
    }
    if (!status.isUp(CLICKHOUSE)) {
      return bad(
          "ClickHouse is down",
          "Accepted events wait in Kafka, and are counted when ClickHouse is back.");
    }
    if (!status.faults.isEmpty()) {
      return status.faults.get(0);
    }
    Health job = status.components().getOrDefault(JOB, Health.UP);
    Optional<RecordLoss> loss = RecordLoss.findIn(job.problem());
    if (loss.equals(Optional.of(RecordLoss.UNREAD_RECORDS_DELETED))) {
      return UNREAD_EVENTS_LOST;
    }
    if (loss.isPresent()) {
      return bad(
          "Kafka has lost data",
          "The topic lacks records that the job has read. New events wait until you run 'hookline recover'.");
    }
    if (count(status, Figure.JOB_BLOCKED) > 0) {
      String from =
          status.blockedTaskManager().isEmpty()
              ? ""
              : " from the TaskManager " + status.blockedTaskManager();
      return bad(
          "The job is blocked",
          "ClickHouse does not accept a block of rows%s. Accepted events wait in Kafka until it does."
              .formatted(from));
    }
    if (count(status, Figure.SKIPPED_BLOCKS) > 0) {
      return bad("Rows are missing", skippedBlocks((long) count(status, Figure.SKIPPED_BLOCKS)));
    }
    if (count(status, Figure.AUDIT_LOST) > 0) {
      return bad("Events are missing", lostEvents((long) count(status, Figure.AUDIT_LOST)));
    }
    if (status.figures().getOrDefault(Figure.AUDIT_OK, 1.0) == 0) {
      return bad(
          "Audit failed",
          "The last audit found differences, or did not finish. Run 'hookline audit'.");
    }
    return byProgress(status, org);
  }

  /**
   * Judges whether events are being received, processed and audited in time. The caller has already
   * checked for missing or wrong data.
   */
  private static Completeness byProgress(Status status, String org) {
    if (Stream.of(GATEWAY, ADMIN).anyMatch(port -> !status.isUp(port) && !status.isUnknown(port))) {
      return bad(
          "Not receiving",
          "The gateway accepts no webhooks. GitHub does not retry: redeliver them within 3 days.");
    }
    Optional<Completeness> concern =
        status.concerns.stream()
            .reduce(
                (earlier, later) -> earlier.level().compareTo(later.level()) > 0 ? earlier : later);
    if (concern.isPresent() && concern.get().level() == Level.BAD) {
      return concern.get();
    }
    List<String> brokenTables = brokenTables(status);
    if (!brokenTables.isEmpty()) {
      return bad("A table is broken", String.join(" ", brokenTables));
    }
    Optional<String> stale = first(status.stages(Kind.APPLICATION, org).map(Stage::failure));
    if (stale.isPresent()) {
      return bad("Some metrics are stale", stale.get());
    }
    if (status.isUnknown(GATEWAY) || status.isUnknown(ADMIN)) {
      return unknown("The gateway");
    }
    if (status.isUnknown(JOB)) {
      return unknown("Flink's JobManager");
    }
    Optional<Completeness> behind =
        lagReason(status, org).map(reason -> warning("Data is behind", reason));
    if (status.watermark.isEmpty()) {
      return behind.orElse(
          warning(
              UNKNOWN,
              status.components().containsKey(WORKER)
                  ? "The worker does not respond, and only it knows whether the data is complete. See 'hookline logs worker', and restart it if it hangs."
                  : "No worker is configured, and only the worker knows whether the data is complete. Set 'worker' in the settings."));
    }
    if (status.isUpgrading && status.isUp(JOB)) {
      return UPGRADING;
    }
    return behind.or(() -> concern).orElseGet(() -> byAudit(status, org));
  }

  /** Returns a message for each refused file, and for each table that cannot be completed. */
  static List<String> brokenTables(Status status) {
    Stream<String> failures =
        status
            .stages(Kind.TABLE, Stage.ALL_ORGANISATIONS)
            .map(Stage::failure)
            .filter(text -> !text.isEmpty());
    return Stream.concat(status.refusedFiles.stream(), failures).distinct().toList();
  }

  /** Returns a line for each problem of the users' tables. */
  static List<String> tableProblems(Status status) {
    List<String> problems = new ArrayList<>(brokenTables(status));
    status
        .stages(Kind.TABLE, Stage.ALL_ORGANISATIONS)
        .map(Stage::lag)
        .filter(text -> !text.isEmpty())
        .distinct()
        .forEach(problems::add);
    tables(status)
        .filter(
            table -> table.missing().hasUnreadablePayloads() && !table.missing().hasLostValues())
        .forEach(table -> problems.add(table.name() + UNREADABLE));
    tableWarnings(status).map(Completeness::reason).forEach(problems::add);
    for (TableState table : tables(status).toList()) {
      LateEvents late = table.missing().lateEvents();
      if (late.objects() > 0) {
        problems.add(
            LATE_EVENTS.formatted(
                table.name(),
                Numbers.count(late.objects(), "deleted object"),
                String.join(", ", late.types())));
      }
    }
    return problems;
  }

  /** Returns the reasons why a complete table may still give wrong results. */
  private static Stream<Completeness> tableWarnings(Status status) {
    Stream<Completeness> ofValues =
        Stream.of(
                naming(
                    tables(status, MissingValues::hasLostValues),
                    "A table lacks values",
                    LOST_VALUES),
                naming(
                    columns(status, MissingValues::unfitColumns),
                    "Values do not fit a table",
                    UNFIT),
                naming(
                    columns(status, MissingValues::roundedColumns), "Values were rounded", ROUNDED),
                naming(
                    tables(status, MissingValues::hasUnreadableTimes),
                    "Event times are unknown",
                    UNREADABLE_TIMES))
            .flatMap(Optional::stream);
    return Stream.concat(
        ofValues,
        tables(status)
            .flatMap(
                table ->
                    Stream.concat(unlistedTypes(table).stream(), losingDeletions(table).stream())));
  }

  private static Optional<Completeness> losingDeletions(TableState table) {
    long objects = table.missing().lateEvents().losingDeletions();
    String reason = LOSING_DELETIONS.formatted(table.name(), Numbers.count(objects, "object"));
    return objects == 0
        ? Optional.empty()
        : Optional.of(warning("A deletion has no effect", reason));
  }

  private static Optional<Completeness> unlistedTypes(TableState table) {
    UnlistedTypes unlisted = table.missing().unlistedTypes();
    String reason =
        UNLISTED_TYPES.formatted(
            table.name(),
            String.join(", ", unlisted.types()),
            String.join("' and '", unlisted.lines()),
            unlisted.ignoringLine());
    return unlisted.types().isEmpty()
        ? Optional.empty()
        : Optional.of(warning("A table lacks an event type", reason));
  }

  /** Returns a warning if there are names, for which its reason has a {@code %s}. */
  private static Optional<Completeness> naming(Stream<String> names, String title, String reason) {
    return names.reduce((a, b) -> a + ", " + b).map(all -> warning(title, reason.formatted(all)));
  }

  private static Stream<String> columns(
      Status status, Function<MissingValues, List<String>> names) {
    return tables(status)
        .flatMap(
            table -> names.apply(table.missing()).stream().map(name -> table.name() + "." + name));
  }

  private static Stream<String> tables(Status status, Predicate<MissingValues> test) {
    return tables(status).filter(table -> test.test(table.missing())).map(TableState::name);
  }

  private static Stream<TableState> tables(Status status) {
    return status.watermark.stream().flatMap(watermark -> watermark.tables().stream());
  }

  private static Optional<String> first(Stream<String> texts) {
    return texts.filter(text -> !text.isEmpty()).findFirst();
  }

  static String lostEvents(long count) {
    return "ClickHouse is behind what the job has committed: the audit misses "
        + Numbers.count(count, "event")
        + ". Was it restored from an older copy? Run 'hookline recover' while Kafka has them.";
  }

  static String skippedBlocks(long count) {
    return (count == 1 ? "1 block was" : count + " blocks were")
        + " skipped. The rows are in the job's rejectedBlocksDirectory, under TABLE/skipped."
        + " Insert each block as its .txt file says, then delete its files.";
  }

  private static Optional<String> lagReason(Status status, String org) {
    boolean hasOutbox = status.components().containsKey(OUTBOX);
    if (hasOutbox && (!status.isUp(KAFKA) || count(status, Figure.OUTBOX_EVENTS) > 0)) {
      return Optional.of(
          "Accepted events wait in the outbox, and are counted when Kafka has them.");
    }

    if (!status.isUp(JOB)
        || age(status, Figure.CHECKPOINT_AGE_SECONDS) >= JobProbe.MAX_CHECKPOINT_AGE_SECONDS) {
      return Optional.of(
          "The job is not writing. Accepted events wait in Kafka, and are counted when it is back.");
    }
    // A sweep comes first, because it makes the tables lag, and they may still show erased data.
    Optional<String> lag =
        first(
            status.stages(org).stream()
                .filter(stage -> stage.kind() != Kind.AUDIT)
                .sorted(Comparator.comparing(stage -> stage.kind() != Kind.SWEEP))
                .map(Stage::lag));
    // A derived table has no time if its last refresh was long ago, which is no lag.
    Optional<String> unknown =
        status.stages(org).stream()
            .filter(stage -> stage.kind() != Kind.AUDIT && !stage.hasTime())
            .map(Stage::name)
            .filter(
                name ->
                    tables(status)
                        .noneMatch(table -> table.hasSchedule() && table.name().equals(name)))
            .findFirst()
            .map(
                name ->
                    "The progress of '"
                        + name
                        + "' is not known yet, as after a start of the worker.");
    if (lag.isPresent() || unknown.isPresent()) {
      return lag.or(() -> unknown);
    }
    if (count(status, Figure.MISSING) > 0) {
      return Optional.of(
          "Missed deliveries: "
              + status.text(Figure.MISSING)
              + ". 'hookline reconcile' recovers them.");
    }
    return Optional.empty();
  }

  private static Completeness byAudit(Status status, String org) {
    Stage audit = status.stages(Kind.AUDIT, org).findFirst().orElseThrow();
    if (!audit.lag().isEmpty()) {
      return warning("No recent audit", audit.lag());
    }
    if (count(status, Figure.AUDIT_GAP) > 0) {
      return warning(
          "Some events were never audited",
          "Kafka lost records before an audit had compared them; v_audits says when, by after_gap."
              + " If ClickHouse or Kafka was restored or replaced, run 'hookline recover'."
              + " Otherwise run 'hookline audit', which accepts the gap if it passes.");
    }
    Optional<Completeness> ofTables = tableWarnings(status).findFirst();
    if (ofTables.isPresent()) {
      return ofTables.get();
    }
    String until = audit.completeUntil().truncatedTo(ChronoUnit.SECONDS).toString();
    String reason =
        "The audits found no event lost or counted twice until %s, and the job is up to date."
            .formatted(until);
    Watermark watermark = status.watermark.orElseThrow();
    Long interval = watermark.auditIntervalSeconds();
    String nextAudit = null;
    if (interval != null) {
      Instant due = Instant.parse(until).plusSeconds(interval);
      nextAudit = due.toString();
      reason +=
          " The next audit %s %s, and moves that time on when it has passed."
              .formatted(due.isAfter(watermark.readAt()) ? "is due at" : "has been due since", due);
    }
    reason +=
        tables(status)
            .filter(TableState::hasSchedule)
            .min(Comparator.comparingLong(TableState::due))
            .map(
                oldest ->
                    " Derived tables are as old as their last refresh; the oldest is %s, from %s."
                        .formatted(oldest.name(), Instant.ofEpochMilli(oldest.due())))
            .orElse("");
    String exceptions = "";
    if (count(status, Figure.REJECTED) > 0) {
      exceptions += ", " + status.text(Figure.REJECTED) + " rejected";
      reason += " Rejected events are missing in the metrics.";
    }
    if (count(status, Figure.CONFLICTS) > 0) {
      exceptions += ", " + Numbers.count((long) count(status, Figure.CONFLICTS), "conflict");
      reason += " A conflict is an id with a second body. The first body counts.";
    }
    if (count(status, Figure.FUTURE_EVENTS) > 0) {
      exceptions += ", " + status.text(Figure.FUTURE_EVENTS) + " dated in the future";
      reason +=
          " An event that is dated over a day after its receipt counts for no metric:"
              + " check the clocks of the sender and the gateways.";
    }
    String title = exceptions.isEmpty() ? "All accepted events counted" : "Accepted events counted";
    return new Completeness(Level.GOOD, title + exceptions, reason, until, nextAudit);
  }

  private static double count(Status status, Figure figure) {
    return status.figures().getOrDefault(figure, 0.0);
  }

  /**
   * Returns the value of a figure that is an age in seconds, or infinity if it was not measured.
   */
  private static double age(Status status, Figure figure) {
    return status.figures().getOrDefault(figure, Double.POSITIVE_INFINITY);
  }
}
