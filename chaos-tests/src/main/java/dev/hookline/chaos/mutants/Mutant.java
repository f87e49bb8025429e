package dev.hookline.chaos.mutants;

import java.util.List;
import java.util.Locale;

/**
 * A deliberately broken version of Hookline, which shows that the checkers can detect a bug. Each
 * constant names the checkers that must catch it.
 */
public enum Mutant {
  /** The gateway responds with a 2xx before Kafka has acknowledged the record. */
  RESPOND_WITHOUT_KAFKA("NoLoss"),
  /** The gateway marks the event as done in Redis, and then sends it to Kafka. */
  DONE_BEFORE_THE_SEND("NoLoss"),
  /** The job remembers events in memory, not in Flink's state. */
  DEDUP_IN_MEMORY("NoDuplicates", "ViewsAgree"),
  /** The sink buffers rows in a list and does not flush it at a checkpoint. */
  PLAIN_LIST_WITHOUT_FLUSH("NoLoss"),
  /** The sink retries with a new block, which has a new deduplication token. */
  BLOCK_REBUILT_INSTEAD_OF_RESENT("NoDuplicates", "ViewsAgree"),
  /**
   * A materialized view counts events in a SummingMergeTree whose key lacks the block's id, so a
   * resent block counts twice.
   */
  VIEW_WITHOUT_BLOCK_IN_KEY("ViewsAgree"),
  /** A deletion keeps no record, so its events come back when Kafka's records are read again. */
  DELETION_FORGOTTEN("NothingInvented", "PaymentsAgree"),
  /**
   * A rollup adds each new typed row to a stored sum, so a row that is written twice counts twice.
   */
  ROLLUP_THAT_ADDS("PaymentsAgree"),
  /**
   * The status report assumes that a running job is writing, however old its last checkpoint is.
   */
  RUNNING_MEANS_WRITING("StallIsReported"),
  /**
   * An audit reports the data as complete up to the time at which the audit started, although it
   * skipped the records that the job had not read yet.
   */
  COMPLETE_UNTIL_THE_AUDIT("ClaimsAreTrue");

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<String> caughtBy;

  Mutant(String... caughtBy) {
    this.caughtBy = List.of(caughtBy);
  }

  /** Returns the mutant's name as commands and reports use it, such as {@code dedup-in-memory}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the names of the checkers that must catch this mutant. */
  public List<String> caughtBy() {
    return caughtBy;
  }
}
