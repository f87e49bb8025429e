package dev.hookline.status;

import static dev.hookline.status.Component.ADMIN;
import static dev.hookline.status.Component.CLICKHOUSE;
import static dev.hookline.status.Component.GATEWAY;
import static dev.hookline.status.Component.JOB;
import static dev.hookline.status.Component.KAFKA;
import static dev.hookline.status.Component.OUTBOX;
import static dev.hookline.status.Component.WORKER;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.hookline.application.ApplicationProgress;
import dev.hookline.clients.Numbers;
import dev.hookline.contract.RecordLoss;
import dev.hookline.status.Observation.CompleteUntil;
import dev.hookline.status.Observation.Concern;
import dev.hookline.status.Observation.Delay;
import dev.hookline.status.Observation.Fault;
import dev.hookline.status.Observation.LostFiles;
import dev.hookline.status.Observation.UnknownDelay;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A verdict on whether the metrics include every accepted event. A probe uses it to describe a
 * single problem, and {@link #of(Status)} gives the overall verdict.
 *
 * @param title the verdict in a few words
 * @param reason an explanation in sentences, including what to do
 * @param until the time up to which audits have shown the data to be complete, in ISO 8601; null
 *     unless the level is good
 */
public record Completeness(Level level, String title, String reason, @Nullable String until) {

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

  static final String LOST_FILES =
      "Files of its tables are missing. Restart ClickHouse: locally with 'hookline down' and"
          + " 'hookline up --detach'. Then run 'hookline recover', with '--backup latest' if there is a backup.";

  private static final double STARTUP_SECONDS = 30;

  /**
   * How far the audits may fall behind before {@code hookline status} warns. This is twice the
   * largest allowed value of the worker's {@code audit.interval} setting.
   */
  private static final double MAX_COMPLETE_AGE_SECONDS = 1_200;

  /**
   * The largest Kafka consumer lag that still counts as up to date. The job reads this many records
   * in about a second.
   */
  private static final double MAX_LAG_RECORDS = 1_000;

  private static final String UNKNOWN = "Status unknown";

  static Completeness bad(String title, String reason) {
    return new Completeness(Level.BAD, title, reason, null);
  }

  static Completeness warning(String title, String reason) {
    return new Completeness(Level.WARNING, title, reason, null);
  }

  private static Completeness unknown(String component) {
    return warning(UNKNOWN, component + " did not respond in time. It may be slow or down.");
  }

  /** Judges from the probes' results whether the data of all organisations is complete. */
  public static Completeness of(Status status) {
    return of(status, ApplicationProgress.ALL_ORGANISATIONS);
  }

  /**
   * Judges from the probes' results whether one organisation's data is complete. The level is
   * {@code GOOD} only if an audit has passed and the pipeline is working now. Stale metrics of
   * other organisations are ignored.
   */
  public static Completeness of(Status status, String org) {
    Completeness cause = evaluate(status, org);
    String title = cause.equals(UNREAD_EVENTS_LOST) ? cause.title() : "Unread events will be lost";
    return expiryWarning(status)
        .map(warning -> bad(title, cause.reason() + " " + warning))
        .orElse(cause);
  }

  static Optional<String> expiryWarning(Status status) {
    return Optional.of(Figure.UNREAD_EXPIRY_TIMESTAMP_SECONDS)
        .filter(status.figures()::containsKey)
        .map(status::text)
        .map(
            time ->
                "Kafka may delete the oldest unread event at "
                    + time
                    + ". The job must read it first.");
  }

  private static Completeness evaluate(Status status, String org) {
    if (status.last(LostFiles.class).isPresent()) {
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
    Optional<Fault> fault = status.all(Fault.class).findFirst();
    if (fault.isPresent()) {
      return fault.get().verdict();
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
        status
            .all(Concern.class)
            .map(Concern::verdict)
            .reduce(
                (earlier, later) -> earlier.level().compareTo(later.level()) > 0 ? earlier : later);
    if (concern.isPresent() && concern.get().level() == Level.BAD) {
      return concern.get();
    }
    ApplicationProgress.Organisation application = status.application().of(org);
    if (application.failure().isPresent()) {
      return bad("Some metrics are stale", application.failure().get().reason());
    }
    if (status.isUnknown(GATEWAY) || status.isUnknown(ADMIN)) {
      return unknown("The gateway");
    }
    if (status.isUnknown(JOB)) {
      return unknown("Flink's JobManager");
    }
    Health worker = status.components().getOrDefault(WORKER, Health.UP);
    return lagReason(status)
        .or(worker.state() == Health.State.DOWN ? application::lagWithoutWorker : application::lag)
        .map(reason -> warning("Data is behind", reason))
        .or(() -> concern)
        .or(() -> status.last(UnknownDelay.class).map(delay -> warning(UNKNOWN, delay.reason())))
        .orElseGet(() -> byAudit(status, org));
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

  private static Optional<String> lagReason(Status status) {
    boolean hasOutbox = status.components().containsKey(OUTBOX);
    if (hasOutbox && (!status.isUp(KAFKA) || count(status, Figure.OUTBOX_EVENTS) > 0)) {
      return Optional.of(
          "Accepted events wait in the outbox, and are counted when Kafka has them.");
    }
    if (hasOutbox && !status.figures().containsKey(Figure.OUTBOX_EVENTS)) {
      return Optional.of(
          "The worker does not report the outbox, so accepted events may wait there.");
    }
    if (!status.isUp(JOB)
        || age(status, Figure.CHECKPOINT_AGE_SECONDS) >= JobProbe.MAX_CHECKPOINT_AGE_SECONDS) {
      return Optional.of(
          "The job is not writing. Accepted events wait in Kafka, and are counted when it is back.");
    }
    Optional<String> delay = status.last(Delay.class).map(Delay::reason);
    if (delay.isPresent()) {
      return delay;
    }
    if (count(status, Figure.LAG_RECORDS) > MAX_LAG_RECORDS) {
      return Optional.of(status.text(Figure.LAG_RECORDS) + " accepted events are not counted yet.");
    }
    // Flink's lag leaves out records that are fetched and not yet written.
    if (age(status, Figure.RUNNING_SECONDS)
        < Math.min(STARTUP_SECONDS, age(status, Figure.AUDIT_AGE_SECONDS))) {
      return Optional.of("The job has just started, and may still be catching up.");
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
    if (age(status, Figure.COMPLETE_AGE_SECONDS) > MAX_COMPLETE_AGE_SECONDS) {
      return warning(
          "No recent audit",
          "The job is up to date, but the newest events are not audited."
              + " Check the worker's task 'audit' with 'hookline status', or run 'hookline audit'.");
    }
    if (count(status, Figure.AUDIT_GAP) > 0) {
      return warning(
          "Some events were never audited",
          "Kafka lost records before an audit had compared them; v_audits says when, by after_gap."
              + " If ClickHouse or Kafka was restored or replaced, run 'hookline recover'."
              + " Otherwise run 'hookline audit', which accepts the gap if it passes.");
    }
    Optional<Observation.UnfitValues> unfit = status.last(Observation.UnfitValues.class);
    if (unfit.isPresent()) {
      return warning("Values do not fit a table", unfit.get().text());
    }
    Instant time = status.last(CompleteUntil.class).map(CompleteUntil::time).orElse(Instant.EPOCH);
    String until = time.truncatedTo(ChronoUnit.SECONDS).toString();
    String reason =
        "The audits found no event lost or counted twice until %s, and the job is up to date."
            .formatted(until);
    reason += status.application().of(org).summary().map(sentence -> " " + sentence).orElse("");
    reason +=
        status
            .last(Observation.OldestRefresh.class)
            .map(
                oldest ->
                    " Derived tables are as old as their last refresh; the oldest is %s, from %s."
                        .formatted(oldest.table(), oldest.time()))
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
    return new Completeness(Level.GOOD, title + exceptions, reason, until);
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
