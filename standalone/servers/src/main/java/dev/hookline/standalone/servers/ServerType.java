package dev.hookline.standalone.servers;

import java.util.Locale;

/** The components of a stack, in the order in which they start. */
public enum ServerType {
  KAFKA,
  REDIS,
  POSTGRES,
  CLICKHOUSE,
  FLINK;

  /** The name that users see, and that names its files: {@code kafka}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
