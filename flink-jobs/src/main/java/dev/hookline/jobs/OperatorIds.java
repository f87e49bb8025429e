package dev.hookline.jobs;

/**
 * The uid of every operator. A checkpoint refers to an operator's state by its uid. Changing a uid
 * is a breaking change, because the job would lose that state.
 */
public final class OperatorIds {

  /** The source's metrics use the same name. */
  public static final String SOURCE = "webhook-events";

  public static final String TOPIC_GUARD = "topic-guard";
  public static final String DECODE = "decode-webhook";
  public static final String DEDUP = "drop-duplicates";
  public static final String SKIP_STORED = "skip-stored";
  public static final String EVENTS_SINK = "normalized-events";
  public static final String OBJECTS_SINK = "objects";
  public static final String WINDOWED = "windowed";
  public static final String CONTRIBUTIONS = "contributions";
  public static final String HOURLY_METRICS = "hourly-metrics";
  public static final String HOURS_SINK = "employee-metrics-hourly";
  public static final String REJECTS = "rejects";
  public static final String DEAD_LETTERS = "dead-letters";
  public static final String DEAD_LETTERS_SINK = "dead-letters-topic";
  public static final String REJECTS_SINK = "rejected-events";

  private OperatorIds() {}
}
