package dev.hookline.worker;

import dev.hookline.config.Durations;
import dev.hookline.config.SettingException;
import dev.hookline.provider.custom.CustomSources;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How long events are kept. An empty value keeps them permanently.
 *
 * @param bySource by a source's name, with or without {@code custom-}
 */
record EventRetention(Optional<Duration> general, Map<String, Optional<Duration>> bySource) {
  private static final Duration MIN = Duration.ofDays(30);
  private static final Duration MAX = Duration.ofDays(18_250);

  /** Parses the settings, and throws a {@link SettingException} for an invalid one. */
  static EventRetention of(Optional<Duration> general, Map<String, String> bySource) {
    Map<String, Optional<Duration>> parsed = new TreeMap<>();
    bySource.forEach((source, text) -> parsed.put(source, parse(source, text)));
    return new EventRetention(general, parsed);
  }

  private static Optional<Duration> parse(String source, String text) {
    if (text.equalsIgnoreCase("forever")) {
      return Optional.empty();
    }
    String advice = "must be from 30d to 18250d, or forever; got '" + text + "'";
    Duration time;
    try {
      time = Durations.parse(text);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new SettingException("eventRetentionBySource." + source, advice);
    }
    if (time.compareTo(MIN) < 0 || time.compareTo(MAX) > 0) {
      throw new SettingException("eventRetentionBySource." + source, advice);
    }
    return Optional.of(time);
  }

  boolean isOn() {
    return general.isPresent() || bySource.values().stream().anyMatch(Optional::isPresent);
  }

  /** Returns the retention of a source, by its stored name. */
  Optional<Duration> of(String source) {
    return bySource.keySet().stream()
        .filter(name -> names(name, source))
        .findFirst()
        .map(bySource::get)
        .orElse(general);
  }

  /** Returns whether the general retention would delete what this entry is meant to keep. */
  boolean isLonger(String name) {
    return general.isPresent()
        && bySource.get(name).map(time -> time.compareTo(general.get()) > 0).orElse(true);
  }

  static boolean names(String name, String source) {
    return source.equals(name) || source.equals(CustomSources.PREFIX + name);
  }
}
