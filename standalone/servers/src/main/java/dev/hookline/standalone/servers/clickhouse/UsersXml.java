package dev.hookline.standalone.servers.clickhouse;

import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.launch.Template;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates ClickHouse's {@code users.xml} from the SQL migrations that define the users, because
 * the embedded engine cannot run CREATE USER. Unsupported SQL is an error, so that no restriction
 * of a user is silently dropped.
 */
final class UsersXml {
  static final List<Password> USERS =
      List.of(
          Password.MIGRATION,
          Password.JOB,
          Password.WRITER,
          Password.AUDITOR,
          Password.ANALYST,
          Password.BUILDER);

  private static final Pattern CREATE_USER =
      Pattern.compile(
          "CREATE USER IF NOT EXISTS (\\w+) IDENTIFIED WITH sha256_hash BY '?(\\w+)'? SETTINGS (.+)");
  private static final Pattern ADD_SETTINGS =
      Pattern.compile("ALTER USER (\\w+) MODIFY SETTINGS (.+)");
  private static final Pattern GRANT =
      Pattern.compile("((?:GRANT|REVOKE) [\\w ,.*]+) (?:TO|FROM) (\\w+)");
  private static final Pattern SETTING =
      Pattern.compile("(\\w+)(?: = '?(\\w+)'?)?(?: MIN (\\d+) MAX (\\d+)|( CONST))?");

  private record User(String passwordHash, List<String> settings, List<String> grants) {}

  private UsersXml() {}

  /**
   * Returns the SQL that creates all users, with its placeholders replaced. It includes the
   * migration user, which an administrator would create on a real server.
   */
  static String statements(String database, Function<Password, String> passwords) {
    String sql =
        Template.read("clickhouse/V102__users.sql")
            + Template.read("clickhouse/V103__optional_grants_of_users.sql")
            + Template.read("clickhouse/V111__detached_parts_for_users.sql")
            + Template.read("clickhouse/V113__typed_tables_for_users.sql")
            + Template.read("clickhouse/V116__no_pruning_by_statistics_for_users.sql")
            + Template.read("clickhouse/V133__work_database_for_users.sql")
            + Template.read("clickhouse/migration-user.sql");
    for (Password user : USERS) {
      sql =
          sql.replace(
              "${" + user.label() + "_password_sha256}", Password.sha256(passwords.apply(user)));
    }
    return sql.replace("${database}", database);
  }

  /**
   * Converts CREATE USER, ALTER USER, GRANT and REVOKE statements. Each user gets a profile of the
   * same name.
   *
   * @throws IllegalArgumentException for any other statement or clause
   */
  static String convert(String sql) {
    StringBuilder profiles = new StringBuilder();
    StringBuilder users = new StringBuilder();
    parse(sql)
        .forEach(
            (name, user) -> {
              profiles.append(element(name, profile(name, String.join(", ", user.settings()))));
              users.append(
                  element(
                      name,
                      element("password_sha256_hex", user.passwordHash())
                          + element("profile", name)
                          + element("grants", String.join("", user.grants()))));
            });
    return Template.render("clickhouse/users.xml", Map.of("profiles", profiles, "users", users));
  }

  private static Map<String, User> parse(String sql) {
    Map<String, User> users = new LinkedHashMap<>();
    for (String statement : sql.replaceAll("--.*", "").strip().split("\\s*;\\s*", 0)) {
      String line = statement.replaceAll("\\s+", " ");
      Matcher user = CREATE_USER.matcher(line);
      Matcher added = ADD_SETTINGS.matcher(line);
      Matcher grant = GRANT.matcher(line);
      if (user.matches()) {
        users.put(
            user.group(1),
            new User(user.group(2), new ArrayList<>(List.of(user.group(3))), new ArrayList<>()));
      } else if (added.matches() && users.containsKey(added.group(1))) {
        users.get(added.group(1)).settings().add(added.group(2));
      } else if (grant.matches() && users.containsKey(grant.group(2))) {
        users.get(grant.group(2)).grants().add(element("query", grant.group(1)));
      } else {
        throw unsupported(line);
      }
    }
    return users;
  }

  private static String profile(String user, String settings) {
    StringBuilder values = new StringBuilder();
    StringBuilder constraints = new StringBuilder();
    for (String text : settings.split(", ", -1)) {
      Matcher setting = SETTING.matcher(text);
      if (!setting.matches()) {
        throw unsupported(text);
      }
      String name = setting.group(1);
      if (setting.group(5) != null) {
        constraints.append(element(name, "<const/>"));
      }
      if (setting.group(2) != null) {
        values.append(element(name, setting.group(2)));
      }
      if (setting.group(3) != null) {
        constraints.append(
            element(name, element("min", setting.group(3)) + element("max", setting.group(4))));
      }
    }
    if (user.equals(EmbeddedClickHouse.ANALYST) || user.equals("hookline_builder")) {
      values.append(element("workload", "default")); // see workloads.sql
      constraints.append(element("workload", "<const/>"));
    }
    if (user.equals(EmbeddedClickHouse.ANALYST)) {
      String bytes = Long.toString(EmbeddedClickHouse.maxAnalystMemory());
      values.append(element("max_memory_usage_for_user", bytes));
      constraints.append(element("max_memory_usage_for_user", "<const/>"));
    }
    return values + element("constraints", constraints.toString());
  }

  private static String element(String name, String content) {
    return "<" + name + ">" + content + "</" + name + ">\n";
  }

  private static IllegalArgumentException unsupported(String sql) {
    return new IllegalArgumentException("cannot convert to users.xml: " + sql);
  }
}
