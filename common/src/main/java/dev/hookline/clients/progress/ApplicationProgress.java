package dev.hookline.clients.progress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * Reports how far an application on top of the pipeline, such as the delivery metrics, has
 * processed the rows that the job wrote. {@code hookline status} and the alert rules use it.
 *
 * <p>The default methods describe a pipeline without an application, where data is complete once
 * the job has written it. An implementation must need no more privileges than the read-only {@code
 * hookline_analyst} user has.
 */
public interface ApplicationProgress {

  /** The value of an {@code org} argument that selects all organisations. */
  String ALL_ORGANISATIONS = "";

  /**
   * Returns the implementation that {@link ServiceLoader} finds, or a no-op one if there is none.
   */
  static ApplicationProgress load() {
    return ServiceLoader.load(ApplicationProgress.class)
        .findFirst()
        .orElseGet(() -> new ApplicationProgress() {});
  }

  /** Queries the progress of all organisations. */
  default Snapshot read(ClickHouseClient clickHouse) {
    return Snapshot.NONE;
  }

  /** Returns the snapshot to use instead of {@link #read} while ClickHouse does not respond. */
  default Snapshot unavailable() {
    return Snapshot.NONE;
  }

  /**
   * Detects whether a query overlaps with an update of the application's tables. Call this method
   * before the query, and run the returned check after it. Either step throws an {@link
   * UpdateInProgressException} if the query has to be repeated.
   *
   * @param tables the names of all tables that the query reads; extra names are allowed
   */
  default Runnable beginQuery(ClickHouseClient clickHouse, String org, Set<String> tables) {
    return () -> {};
  }

  /** The application's progress at one moment. */
  interface Snapshot {

    /** A snapshot with no pending work and nothing to report. */
    Snapshot NONE = new Snapshot() {};

    /** Returns when the snapshot was read. The time can be passed to {@link #pendingWork}. */
    default Instant readAt() {
      return Instant.EPOCH;
    }

    /**
     * Describes what the application still has to do for the rows that the job wrote up to {@code
     * writtenAt}. Empty if it has processed them all. The text completes "waiting for ...", as in
     * "the worker to update the facts of acme".
     */
    default Optional<String> pendingWork(String org, Instant writtenAt) {
      return Optional.empty();
    }

    /** Describes the work that has failed, if any. The text completes "waiting for ...". */
    default Optional<String> failedWork(String org) {
      return Optional.empty();
    }

    /** Returns a message with advice if a failure has left the application's results stale. */
    default Optional<String> failureReason(String org) {
      return Optional.empty();
    }

    /** Returns a message with advice if the application's results are lagging. */
    default Optional<String> lagReason(String org, boolean isWorkerDown) {
      return Optional.empty();
    }

    /** Returns a sentence that says up to which time the application's results are current. */
    default Optional<String> summary(String org) {
      return Optional.empty();
    }

    /**
     * Returns warnings, one sentence each, if the application is lagging or its work has failed.
     *
     * @param withErrors whether to include the error messages, which may contain personal data
     */
    default List<String> warnings(String org, boolean withErrors) {
      return List.of();
    }

    /**
     * Returns the application's figures for the status report. The keys are names such as {@code
     * failed_scopes}.
     */
    default Map<String, Double> figures() {
      return Map.of();
    }

    /** Returns the rows that the application adds to {@code hookline status}, by label. */
    default Map<String, String> statusRows() {
      return Map.of();
    }

    /** Adds fields to the result of {@code hookline status --json}. */
    default void addFields(ObjectNode status) {}
  }
}
