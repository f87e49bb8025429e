package dev.hookline.sink.clickhouse.internal.check;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.ReservedSettings;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The server's version, and the reserved settings in the user's profile.
 *
 * @param version such as {@code 25.8.1.1}
 * @param settings by name; a setting that the server does not have is absent
 */
record ServerInfo(String version, Map<String, Setting> settings) {
  private static final int MIN_YEAR = 25;
  private static final int MIN_MONTH = 8;
  private static final Pattern VERSION = Pattern.compile("(\\d+)\\.(\\d+)\\..*");
  private static final String TOKEN = "insert_deduplication_token";

  private static final String SETTINGS =
      """
      SELECT version() AS version, name, toString(value) AS current,
          toString(readonly) AS is_readonly,
          ifNull(toString(min), '') AS min_value, ifNull(toString(max), '') AS max_value
      FROM system.settings
      WHERE name IN {names:Array(String)}""";

  /**
   * A setting in the user's profile.
   *
   * @param value the value that applies if the sink does not send the setting
   * @param readOnly whether the user may not change it
   * @param min the lowest value that the user may set; empty if there is no such constraint
   * @param max the highest value that the user may set; empty if there is no such constraint
   */
  record Setting(String value, boolean readOnly, String min, String max) {
    private boolean allows(String sent) {
      return (!readOnly || sent.equals(value)) && !isBelow(sent, min) && !isBelow(max, sent);
    }

    /** Returns false if either argument is not a number. */
    private static boolean isBelow(String number, String limit) {
      return number.matches("\\d+")
          && limit.matches("\\d+")
          && new BigInteger(number).compareTo(new BigInteger(limit)) < 0;
    }
  }

  static ServerInfo read(ServerConnection server)
      throws QueryFailedException, InterruptedException {
    List<String> names = new ArrayList<>(List.of(ReservedSettings.DEDUPLICATE_INSERT, TOKEN));
    names.addAll(ReservedSettings.sent().keySet());
    names.addAll(ReservedSettings.required().keySet());
    String version = "";
    Map<String, Setting> settings = new TreeMap<>();
    for (GenericRecord row : server.query(SETTINGS, Map.of("names", names))) {
      version = row.getString("version");
      settings.put(
          row.getString("name"),
          new Setting(
              row.getString("current"),
              row.getString("is_readonly").equals("1"),
              row.getString("min_value"),
              row.getString("max_value")));
    }
    return new ServerInfo(version, settings);
  }

  boolean hasSetting(String name) {
    return settings.containsKey(name);
  }

  /** Returns the validation errors, each with its fix. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    checkVersion(problems);
    ReservedSettings.sent().forEach((name, value) -> checkSent(name, value, problems));
    checkSent(ReservedSettings.DEDUPLICATE_INSERT, "enable", problems);
    Setting token = settings.get(TOKEN);
    if (token != null && token.readOnly()) {
      problems.add(notWritable(TOKEN, "a block's token"));
    }
    ReservedSettings.required()
        .forEach(
            (name, value) -> {
              Setting setting = settings.get(name);
              if (setting != null && !setting.value().equals(value)) {
                problems.add(
                    ("the user's profile sets '%1$s' to %2$s, but %3$s: ALTER SETTINGS PROFILE …"
                            + (value.isEmpty()
                                ? " DROP SETTINGS %1$s"
                                : " MODIFY SETTINGS %1$s = %4$s"))
                        .formatted(name, setting.value(), ReservedSettings.reason(name), value));
              }
            });
    return problems;
  }

  private void checkSent(String name, String value, List<String> problems) {
    Setting setting = settings.get(name);
    if (setting != null && !setting.allows(value)) {
      problems.add(notWritable(name, value));
    }
  }

  private static String notWritable(String name, String value) {
    return ("the user's profile does not let the sink set '%1$s' to %2$s: ALTER SETTINGS PROFILE …"
            + " MODIFY SETTINGS %1$s WRITABLE")
        .formatted(name, value);
  }

  private void checkVersion(List<String> problems) {
    Matcher matcher = VERSION.matcher(version);
    if (!matcher.matches()) {
      problems.add("the server's version '" + version + "' is not recognised");
      return;
    }
    int year = Integer.parseInt(matcher.group(1));
    int month = Integer.parseInt(matcher.group(2));
    if (year < MIN_YEAR || (year == MIN_YEAR && month < MIN_MONTH)) {
      problems.add(
          "the server's version is %s: upgrade it to %d.%d or later"
              .formatted(version, MIN_YEAR, MIN_MONTH));
    }
  }
}
