package dev.hookline.panels;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.clickhouse.ClickHouseConfig;
import dev.hookline.clients.clickhouse.Sql;
import java.net.URI;
import java.net.URLEncoder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds the address of ClickHouse's own SQL editor, {@code /play}, and the queries for it. */
public final class SqlEditor {

  /** Matches the start of an optional filter, such as <code>AND ({team:String} = '' OR</code>. */
  private static final Pattern OPTIONAL_FILTER =
      Pattern.compile("\\s+AND \\((\\{(\\w+):\\w+} = (?:''|(0))\\s+OR )");

  private SqlEditor() {}

  /**
   * Returns the editor's address with the analyst user and the database filled in. It has no
   * password. A fragment of Base64 after it is the query that the editor opens.
   *
   * @param server ClickHouse's HTTP interface as a browser reaches it
   */
  public static String address(URI server, String database) {
    String base = server.toString().replaceFirst("/+$", "");
    return "%s/play?user=%s&url=%s"
        .formatted(
            base,
            ClickHouseConfig.ANALYST,
            URLEncoder.encode(base + "/?database=" + database, UTF_8));
  }

  /**
   * Returns a query as a person would write it: with its values in place of its parameters, and
   * without the optional filters that are not set.
   *
   * @param title becomes a comment in the first line
   */
  public static String query(String title, Sql sql) {
    StringBuilder text = new StringBuilder(sql.text());
    Matcher filter = OPTIONAL_FILTER.matcher(text);
    for (int from = 0; filter.find(from); ) {
      String unset = filter.group(3) == null ? "" : "0";
      from = filter.start();
      if (unset.equals(sql.parameters().get(filter.group(2)))) {
        text.delete(from, endOfParentheses(text, filter.end()));
      } else {
        text.delete(filter.start(1), filter.end());
      }
    }
    // The title quotes the URL, in which a line break would otherwise start SQL of a link's author.
    return "-- %s\n%s"
        .formatted(
            title.replaceAll("\\p{Cntrl}", " "),
            new Sql(text.toString(), sql.parameters()).withLiterals());
  }

  /** Returns the index after the parenthesis that closes the one which is open at {@code start}. */
  private static int endOfParentheses(CharSequence text, int start) {
    int end = start;
    for (int depth = 1; depth > 0; end++) {
      if (text.charAt(end) == '(') {
        depth++;
      } else if (text.charAt(end) == ')') {
        depth--;
      }
    }
    return end;
  }
}
