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
 * Tells the status and the alert rules how far an application on top of the pipeline has processed
 * what the job wrote. The default methods describe a pipeline without an application, in which
 * whatever the job has written is complete. The analyst's client is enough for all methods.
 */
public interface ApplicationProgress {

  /** Stands for all organisations. */
  String ALL_ORGANISATIONS = "";

  /** Returns the implementation on the class path, or else the defaults. */
  static ApplicationProgress load() {
    return ServiceLoader.load(ApplicationProgress.class)
        .findFirst()
        .orElseGet(() -> new ApplicationProgress() {});
  }

  /** Queries the progress of all organisations. */
  default Snapshot read(ClickHouseClient clickHouse) {
    return Snapshot.NONE;
  }

  /** Returns the snapshot that a status reports while ClickHouse does not respond. */
  default Snapshot unavailable() {
    return Snapshot.NONE;
  }

  /**
   * Guards a query against seeing only a part of an update. Call it before the query, and run the
   * returned check before using the rows. Both throw an {@link UpdateInProgressException} if the
   * query has to be repeated.
   *
   * @param tables includes the names of all tables that the query reads
   */
  default Runnable beginQuery(ClickHouseClient clickHouse, String org, Set<String> tables) {
    return () -> {};
  }

  /** The progress at one moment. */
  interface Snapshot {

    /** Has nothing to wait for, and nothing to report. */
    Snapshot NONE = new Snapshot() {};

    /** Returns when it was read, on the clock that {@link #pendingWork} uses. */
    default Instant readAt() {
      return Instant.EPOCH;
    }

    /**
     * Names the work that remains on rows that were written up to a time, if any. The text
     * completes "waiting for".
     */
    default Optional<String> pendingWork(String org, Instant writtenAt) {
      return Optional.empty();
    }

    /** Names the work that has failed, if any. The text completes "waiting for". */
    default Optional<String> failedWork(String org) {
      return Optional.empty();
    }

    /** Explains a failure that leaves results stale, with what to do. */
    default Optional<String> failureReason(String org) {
      return Optional.empty();
    }

    /** Explains why the results are behind, with what to do. */
    default Optional<String> lagReason(String org, boolean isWorkerDown) {
      return Optional.empty();
    }

    /** Says in a sentence until when the results are current. */
    default Optional<String> summary(String org) {
      return Optional.empty();
    }

    /**
     * Returns a sentence for each lag and each failure.
     *
     * @param withErrors whether to include the errors, which may name people
     */
    default List<String> warnings(String org, boolean withErrors) {
      return List.of();
    }

    /** Returns further figures of the status, by label. */
    default Map<String, Double> figures() {
      return Map.of();
    }

    /** Returns further rows of {@code hookline status}, by label. */
    default Map<String, String> statusRows() {
      return Map.of();
    }

    /** Adds fields to the result of {@code hookline status --json}. */
    default void addFields(ObjectNode status) {}
  }
}
