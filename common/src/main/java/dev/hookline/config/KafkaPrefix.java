package dev.hookline.config;

/**
 * Validates the {@code kafka.prefix} setting, which lets several installations share one Kafka and
 * one Redis.
 */
public final class KafkaPrefix {

  private KafkaPrefix() {}

  /** Throws a {@link SettingException} unless the prefix can start the name of a topic. */
  public static void validate(String prefix) {
    if (!prefix.matches("[A-Za-z0-9._-]{0,64}")) {
      throw new SettingException(
          "prefix",
          "must be at most 64 of A-Z, a-z, 0-9, '.', '_' and '-', such as 'staging.'; got '%s'"
              .formatted(prefix));
    }
  }
}
