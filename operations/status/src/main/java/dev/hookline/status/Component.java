package dev.hookline.status;

import java.util.Locale;

/** What a {@link Status} reports on, in the order in which an event passes through. */
public enum Component {
  /** The port that receives webhooks. */
  GATEWAY,
  /** The gateway's admin port. It is up if the gateway can store an event. */
  ADMIN,
  REDIS,
  KAFKA,
  OUTBOX,
  /** The JobManager's REST API. */
  FLINK,
  /** Up if every task of the Flink job runs, and ClickHouse accepts its blocks. */
  JOB,
  CLICKHOUSE,
  WORKER;

  /** Returns the name used in text output, JSON and metrics, such as {@code kafka}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
