package dev.hookline.tables.aggregate;

import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.tables.typed.TypedTableFile;
import java.time.ZoneId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A file {@code conf/tables/NAME.yaml} that has {@code from}, as docs/read/rollups.md describes it.
 *
 * @param from the name of a typed table
 * @param window 1min, 1h or 1d
 * @param where an SQL condition on the typed table's columns
 * @param groupBy names of the typed table's columns
 * @param columns an SQL expression with an aggregate function for each name, in the file's order
 */
public record RollupFile(
    @Setting(example = "invoices") String from,
    @Setting(example = "1d") String window,
    @Setting("UTC") String timeZone,
    @Setting("true") String where,
    @Setting(bracketsOptional = true, max = "20") List<String> groupBy,
    @Setting(min = "1", max = "100") Map<String, String> columns) {
  /** Validates what can be validated without ClickHouse. */
  public RollupFile {
    if (!RollupSql.WINDOW_FUNCTIONS.containsKey(window)) {
      throw new SettingException("window", "must be 1min, 1h or 1d; got " + window);
    }
    if (!ZoneId.getAvailableZoneIds().contains(timeZone)) {
      throw new SettingException(
          "timeZone",
          "must be a name of the tz database, such as UTC or Asia/Tokyo; got " + timeZone);
    }
    Set<String> taken = new LinkedHashSet<>(List.of("org", "window_start"));
    groupBy.forEach(name -> takeName(taken, "groupBy", name));
    columns.keySet().forEach(name -> takeName(taken, "columns." + name, name));
  }

  private static void takeName(Set<String> taken, String setting, String name) {
    if (!name.matches(TypedTableFile.COLUMN_NAME)) {
      throw new SettingException(
          setting,
          "a column's name must match %s; got %s".formatted(TypedTableFile.COLUMN_NAME, name));
    }
    if (!taken.add(name)) {
      throw new SettingException(
          setting, "the rollup already has the column " + name + "; remove or rename this one");
    }
  }
}
