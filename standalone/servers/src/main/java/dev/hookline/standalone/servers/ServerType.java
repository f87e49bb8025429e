package dev.hookline.standalone.servers;

import java.util.Locale;

/** The third-party servers of a local stack, in the order in which they start. */
public enum ServerType {
  KAFKA,
  REDIS,
  POSTGRES,
  CLICKHOUSE,
  FLINK;

  /**
   * Returns the lower-case name, such as {@code kafka}, which is used in messages and file names.
   */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
