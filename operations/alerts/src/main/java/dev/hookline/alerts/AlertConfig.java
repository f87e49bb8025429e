package dev.hookline.alerts;

import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import java.nio.file.Path;
import java.util.Map;

/**
 * The part of the worker's settings that rules need.
 *
 * @param rules the directory of the rules and templates
 * @param destinations by the name that rules use
 */
public record AlertConfig(
    @Setting("rules") Path rules, Map<String, DestinationConfig> destinations) {
  /**
   * Reads this part of the worker's file, and ignores the other settings.
   *
   * @throws SettingException naming the invalid setting
   */
  public static AlertConfig load(Path file, Map<String, String> environment) {
    return Settings.loadPart(file, AlertConfig.class, environment);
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
