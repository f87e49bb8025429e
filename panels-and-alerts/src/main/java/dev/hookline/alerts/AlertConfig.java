package dev.hookline.alerts;

import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The part of the worker's settings that the alert rules need.
 *
 * @param rules the directory of the rules and templates
 * @param applicationRules a second directory, for the rules that come with an application such as
 *     the delivery metrics
 * @param destinations the destinations, keyed by the name that rules use
 */
public record AlertConfig(
    @Setting("rules") Path rules,
    Optional<Path> applicationRules,
    Map<String, DestinationConfig> destinations) {
  /**
   * Reads the alert settings from the worker's settings file, and ignores the rest.
   *
   * @throws SettingException naming the invalid setting
   */
  public static AlertConfig load(Path file, Map<String, String> environment) {
    return Settings.loadPart(file, AlertConfig.class, environment);
  }

  /**
   * Lists the rule files, sorted by name. A file in {@link #rules} replaces the application's file
   * of the same name.
   */
  public List<Path> ruleFiles() throws IOException {
    Map<Path, Path> byName = new TreeMap<>();
    for (Path directory : Stream.concat(applicationRules.stream(), Stream.of(rules)).toList()) {
      try (Stream<Path> files = Files.list(directory)) {
        files
            .filter(file -> file.getFileName().toString().matches("[^.].*\\.sql"))
            .forEach(file -> byName.put(file.getFileName(), file));
      }
    }
    return List.copyOf(byName.values());
  }

  /**
   * Reads the template of a destination.
   *
   * @throws SettingException if the template is missing or not JSON
   */
  public BodyTemplate template(String destination) {
    return BodyTemplate.load(
        "destinations." + destination + ".template",
        destinations.get(destination).template(),
        rules);
  }
}
