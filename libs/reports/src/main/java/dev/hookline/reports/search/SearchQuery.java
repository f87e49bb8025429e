package dev.hookline.reports.search;

import dev.hookline.reports.panel.ParameterException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a text asks for, as an SQL condition for each table. The text is only in the parameters.
 *
 * @param issueKey whether it is the key of an issue, such as SHOP-12
 * @param commits for direct commits, in {@code fact_changes}
 */
record SearchQuery(
    String text,
    boolean issueKey,
    String pullRequests,
    String commits,
    String issues,
    String incidents,
    String deployments,
    Map<String, String> parameters) {

  /** The condition for a table that need not be read. */
  static final String NONE = "false";

  static final int MAX_LENGTH = 200;

  private static final Pattern SPACE = Pattern.compile("[\\p{Z}\\p{Cc}]+");
  private static final Pattern KEY = Pattern.compile("(?i)[a-z][a-z0-9_]{1,19}-\\d{1,10}");
  private static final Pattern NUMBER =
      Pattern.compile("(?i)(?:(?:pr|mr|issue) )?([\\w./-]*) ?([#!])(\\d{1,18})");

  /** A key or number as it is copied from a title or a sentence, such as {@code [SHOP-12]:}. */
  private static final Pattern PUNCTUATED =
      Pattern.compile("[\\[(<]?([\\w./-]*[-#!]\\d+)[\\])>]?[:,.?]?");

  private static final Pattern HASH = Pattern.compile("(?i)(?:[\\w./-]+@)?([0-9a-f]{7,64})");
  private static final Pattern JIRA_URL =
      Pattern.compile("https?://\\S+(?:/browse/|[?&]selectedIssue=)(" + KEY + ")\\b.*");
  private static final Pattern GIT_URL =
      Pattern.compile(
          "https?://[^/ ]+/([\\w./-]+?)(?:/-)?/(pull|merge_requests|issues|work_items|commit)/"
              + "([0-9a-f]+)(?:[/?#.].*)?");

  /**
   * Parses what a person typed or pasted.
   *
   * @throws ParameterException if it is empty or too long
   */
  static SearchQuery parse(String input) {
    String text = SPACE.matcher(input).replaceAll(" ").strip();
    if (text.isEmpty() || text.length() > MAX_LENGTH) {
      throw new ParameterException(
          "q must have 1 to %d characters, not %d; give an issue key, a pull request, a commit or words of a title"
              .formatted(MAX_LENGTH, text.length()));
    }
    Matcher jira = JIRA_URL.matcher(text);
    Matcher url = GIT_URL.matcher(text);
    Matcher punctuated = PUNCTUATED.matcher(text);
    String term = punctuated.matches() ? punctuated.group(1) : text;
    if (jira.matches()) {
      term = jira.group(1);
    } else if (url.matches()) {
      if (!url.group(2).equals("commit")) {
        boolean isRequest = url.group(2).matches("pull|merge_requests");
        return ofNumber(text, url.group(1), url.group(3), isRequest, !isRequest);
      }
      term = url.group(3);
    }
    Matcher number = NUMBER.matcher(term);
    if (number.matches()) {
      return ofNumber(text, number.group(1), number.group(3), true, number.group(2).equals("#"));
    }
    return KEY.matcher(term).matches() ? ofKey(text, term) : ofWords(text, term);
  }

  /** Returns whether it asks for this issue itself, and so finds all of its changes. */
  boolean names(String issue) {
    return parameters.containsKey("number") || issue.equals(parameters.get("key"));
  }

  /** The key must be a whole word of a title: SHOP-12 is not SHOP-123. */
  private static SearchQuery ofKey(String text, String key) {
    String upper = key.toUpperCase(Locale.ROOT);
    String inTitle =
        "(positionCaseInsensitive(title, {key:String}) > 0 AND match(title, {word:String}))";
    String linked = "has(issue_keys, {key:String}) OR " + inTitle;
    String named = "issue_key = {key:String} OR " + inTitle;
    String word = "(?i)(^|[^a-z0-9])" + upper + "($|[^a-z0-9])";
    return new SearchQuery(
        text, true, linked, linked, named, named, NONE, Map.of("key", upper, "word", word));
  }

  /** A repository may lack its owner, or be empty for any. */
  private static SearchQuery ofNumber(
      String text, String repository, String number, boolean isRequest, boolean isIssue) {
    String suffix = (repository.isEmpty() ? "" : "/" + repository.toLowerCase(Locale.ROOT)) + "#";
    // The first test is cheap, and spares most rows the second.
    String names =
        "(endsWith(%1$s, {number:String}) AND endsWith(lower(concat('/', %1$s)), {name:String}))";
    String linked =
        isIssue ? "arrayExists(key -> " + names.formatted("key") + ", issue_keys)" : NONE;
    String request =
        "(number = toUInt64OrZero({digits:String})"
            + " AND endsWith(lower(concat('/', repo_name, {number:String})), {name:String}))";
    String named = isIssue ? names.formatted("issue_key") : NONE;
    return new SearchQuery(
        text,
        false,
        isRequest ? request + " OR " + linked : linked,
        linked,
        named,
        named,
        NONE,
        Map.of("digits", number, "number", "#" + number, "name", suffix + number));
  }

  /** A word of hex digits may also be a commit, and one of digits a number or an id. */
  private static SearchQuery ofWords(String text, String term) {
    Map<String, String> parameters = new HashMap<>();
    StringJoiner all = new StringJoiner(" AND ", "(", ")");
    for (String word : List.of(term.split(" "))) {
      String name = "word" + parameters.size();
      parameters.put(name, word);
      // The function for ASCII is much faster.
      String encoding = word.matches("\\p{ASCII}+") ? "" : "UTF8";
      all.add("positionCaseInsensitive" + encoding + "(title, {" + name + ":String}) > 0");
    }
    String title = all.toString();
    String requests = title;
    String commits = title;
    String deployments = NONE;
    Matcher hash = HASH.matcher(term);
    if (hash.matches()) {
      parameters.put("sha", hash.group(1).toLowerCase(Locale.ROOT));
      requests += " OR arrayExists(one -> startsWith(one, {sha:String}), commit_shas)";
      commits += " OR startsWith(sha, {sha:String})";
      // A report may name an abbreviated commit.
      deployments = "startsWith(sha, {sha:String}) OR startsWith({sha:String}, sha)";
    }
    if (term.matches("\\d{1,18}")) {
      requests += " OR number = toUInt64({word0:String})";
      deployments += " OR deployment_id = {word0:String}";
    }
    return new SearchQuery(text, false, requests, commits, title, title, deployments, parameters);
  }
}
