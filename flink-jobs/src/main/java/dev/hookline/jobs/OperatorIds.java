package dev.hookline.jobs;

/**
 * The uid of every operator. A checkpoint refers to an operator's state by its uid. Changing a uid
 * is a breaking change, because the job would lose that state.
 */
public final class OperatorIds {

  /** The Kafka source, whose state is the offsets in the topic. Metrics use the same name. */
  public static final String SOURCE = "webhook-events";

  /** Validates the topic; its state is the topic's id and each partition's next offset. */
  public static final String TOPIC_GUARD = "topic-guard";

  /** Decodes and normalizes records, and encodes their rows; no state. */
  public static final String DECODE = "decode-webhook";

  /** Drops duplicates; its state is the first delivery of each identity. */
  public static final String DEDUP = "drop-duplicates";

  /** Drops the events that ClickHouse already has; no state. */
  public static final String SKIP_STORED = "skip-stored";

  /** Writes {@code normalized_events}. */
  public static final String EVENTS_SINK = "normalized-events";

  /** Writes the object tables; no state. */
  public static final String OBJECTS_SINK = "objects";

  /** Selects the events that the windows count; no state. */
  public static final String WINDOWED = "windowed";

  /** Maps events to contributions; no state. */
  public static final String CONTRIBUTIONS = "contributions";

  /** The hourly windows; their state is the totals per person and hour. */
  public static final String HOURLY_METRICS = "hourly-metrics";

  /** Writes {@code employee_metrics_hourly}. */
  public static final String HOURS_SINK = "employee-metrics-hourly";

  /** Merges the rejects of all operators; no state. */
  public static final String REJECTS = "rejects";

  /** Selects the rejects for the dead-letter topic; no state. */
  public static final String DEAD_LETTERS = "dead-letters";

  /** Writes the dead-letter topic. */
  public static final String DEAD_LETTERS_SINK = "dead-letters-topic";

  /** Writes {@code rejected_events}. */
  public static final String REJECTS_SINK = "rejected-events";

  private OperatorIds() {}
}
