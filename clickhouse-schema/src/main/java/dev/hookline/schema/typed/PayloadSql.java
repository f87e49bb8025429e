package dev.hookline.schema.typed;

import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.config.SettingException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The SQL that reads a text from the column {@code payload}. */
final class PayloadSql {
  static final int MAX_PATH_LENGTH = 500;

  /** An index in brackets, a quoted key in brackets, or a plain key. */
  private static final Pattern STEP =
      Pattern.compile("\\[\\d+]|\\[\"[^\"]+\"]|(^|(?<!^)\\.)[^.\\[\\]]+");

  /** Group 1 is an escape to keep. Without it, the match is half a surrogate pair. */
  private static final String LONE_SURROGATE =
      "(?i)(\\\\ud[89ab]..\\\\ud[c-f]..|\\\\\\\\)|\\\\ud[89a-f]..";

  /** Finds each fraction or exponent that a double may change, and some that it does not. */
  private static final String MAY_BE_ROUNDED =
      "[:,\\[]\\s*-?([0-9]{8,}[.eE]|[0-9]+[.][0-9]{8}|[0-9.]+[eE][-+]?[0-9]{3})";

  /** A number that ClickHouse reads exactly, and the character after it. */
  private static final String SHORT_NUMBER =
      "-?(?:[0-9.]{1,16}|[0-9.]{1,15}[eE][-+]?[0-9]{1,2})[^-+.0-9eE]";

  /** Splits JSON into the long numbers and the text between them. */
  private static final String TOKEN =
      "(?:\"(?:[^\"\\\\]|\\\\.)*\"|" + SHORT_NUMBER + "|[^-\"0-9])+|[-0-9][-+.0-9eE]*";

  /**
   * The entries of a WITH clause that define {@code json}, the readable payload. ClickHouse reads
   * no field of a document that has half a surrogate pair or a number beyond 64 bits, and it rounds
   * fractions to a double. So the halves are removed, and long numbers are quoted.
   */
  static final String DEFINE_JSON =
      """
      ifNull(payload, '') AS original,
      NOT isValidJSON(original) OR match(original, %s) AS needs_repair,
      extractAll(replaceRegexpAll(toValidUTF8(if(needs_repair, original, '')), %s, '\\\\1'), %s) AS tokens,
      if(needs_repair, arrayStringConcat(arrayMap(t -> if(match(t, '^[-0-9]'), '"' || t || '"', t), tokens)), original) AS json"""
          .formatted(Literals.of(MAY_BE_ROUNDED), Literals.of(LONE_SURROGATE), Literals.of(TOKEN));

  /** ClickHouse counts from 1, and would take a number as the position of an object's member. */
  private static final String ELEMENT_OR_MEMBER =
      "arrayMap(j -> if(startsWith(j, '['), JSONExtractRaw(j, %s), JSONExtractRaw(j, '%s')), [JSONExtractRaw(%s)])[1]";

  private PayloadSql() {}

  /**
   * Returns the value at a path of {@code json} as a text, or NULL. An object or array stays JSON.
   */
  static String textAt(String path) {
    String arguments = "json";
    Matcher step = STEP.matcher(path);
    while (step.find()) {
      String key = step.group().replaceAll("^\\.|^\\[\"?|\"?]$", "");
      arguments =
          key.matches("\\d{1,6}")
              ? ELEMENT_OR_MEMBER.formatted(Integer.parseInt(key) + 1, key, arguments)
              : arguments + ", " + Literals.of(key);
    }
    return "JSONExtract(%s, 'Nullable(String)')".formatted(arguments);
  }

  static void requirePath(String path) {
    if (path.length() > MAX_PATH_LENGTH
        || path.startsWith("$.")
        || !STEP.matcher(path).replaceAll("").isEmpty()) {
      throw new SettingException(
          "path",
          "must be keys between dots, in at most %d characters, such as data.id, lines.0.amount or tags[\"a.b\"]"
              .formatted(MAX_PATH_LENGTH));
    }
  }
}
