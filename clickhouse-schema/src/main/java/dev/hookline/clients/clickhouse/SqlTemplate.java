package dev.hookline.clients.clickhouse;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the placeholders {@code ${name}} in SQL files. Immutable: binding a placeholder returns
 * a copy.
 */
public final class SqlTemplate {

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([a-z_0-9]+)}");
  private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_]{0,62}");

  private final Map<String, String> values;

  public SqlTemplate() {
    this(Map.of());
  }

  private SqlTemplate(Map<String, String> values) {
    this.values = values;
  }

  /**
   * Validates a name that goes into SQL without quotes.
   *
   * @param field the name of the setting, for the error
   * @throws IllegalArgumentException if it is not an identifier
   */
  public static void validateIdentifier(String field, String value) {
    if (!IDENTIFIER.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "%s: use 1 to 63 letters, digits and underscores, without a digit at the start; got '%s'"
              .formatted(field, value));
    }
  }

  /**
   * Binds a placeholder to an identifier, such as a database's name.
   *
   * @throws IllegalArgumentException if it is not an identifier
   */
  public SqlTemplate identifier(String name, String value) {
    validateIdentifier(name, value);
    return sql(name, value);
  }

  /** Binds a placeholder to a string literal. Use it for DDL, which takes no query parameters. */
  public SqlTemplate text(String name, String value) {
    return sql(name, Literals.of(value));
  }

  /** Binds a placeholder to SQL from a trusted source, without any escaping. */
  public SqlTemplate sql(String name, String sql) {
    Map<String, String> copy = new HashMap<>(values);
    copy.put(name, sql);
    return new SqlTemplate(copy);
  }

  /**
   * Replaces the placeholders in a text.
   *
   * @throws IllegalArgumentException if a placeholder has no value
   */
  public String fill(String sql) {
    return PLACEHOLDER
        .matcher(sql)
        .replaceAll(
            match -> {
              String value = values.get(match.group(1));
              if (value == null) {
                throw new IllegalArgumentException("no value for the placeholder " + match.group());
              }
              return Matcher.quoteReplacement(value);
            });
  }
}
