package dev.hookline.reports.search;

import static dev.hookline.reports.search.SearchTarget.DEPLOYMENTS;
import static dev.hookline.reports.search.SearchTarget.DIRECT_COMMITS;
import static dev.hookline.reports.search.SearchTarget.INCIDENTS;
import static dev.hookline.reports.search.SearchTarget.ISSUES;
import static dev.hookline.reports.search.SearchTarget.PULL_REQUESTS;

import dev.hookline.panels.ParameterException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A search text, parsed into an SQL condition for each kind of object that can match. The
 * conditions are fixed SQL: the text reaches ClickHouse only through the parameters.
 */
record SearchQuery(
    String text, Map<SearchTarget, String> conditions, Map<String, String> parameters) {

  static final String HAS_KEY = "issue_key = {key:String}";

  // Each of these conditions starts with a cheap test, so that most rows skip the expensive one.
  private static final String KEY_IN_TITLE =
      "positionCaseInsensitive(title, {key:String}) > 0 AND match(title, {word:String})";
  private static final String HAS_NUMBER =
      "number = toUInt64OrZero({digits:String}) AND "
          + isReference("concat(repo_name, {number:String})");
  private static final String ISSUE_HAS_NUMBER =
      "endsWith(issue_key, {number:String}) AND " + isReference("issue_key");
  private static final String LINKS_NUMBER =
      "arrayExists(linked -> endsWith(linked, {number:String}) AND %s, issue_keys)"
          .formatted(isReference("linked"));

  /** The maximum length of a search text, which is that of {@code org:source:eventId}. */
  private static final int MAX_LENGTH = 353;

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
          "https?://[^/ ]+/([\\w./-]+?)(?:/-)?/(pulls?|merge_requests|issues|work_items|commit)/"
              + "([0-9a-f]+)(?:[/?#.].*)?");

  /**
   * Returns an SQL condition that compares {@code expression} with the searched pull request or
   * issue reference, such as {@code shop#12}. A search by a repository's former name also matches
   * its current name.
   */
  private static String isReference(String expression) {
    return "(endsWith(lower(concat('/', %1$s)), {name:String}) OR has({renamed:Array(String)}, %1$s))"
        .formatted(expression);
  }

  /**
   * Parses what a person typed or pasted.
   *
   * @throws ParameterException if it is empty or too long
   */
  static SearchQuery parse(String input) {
    String text = SPACE.matcher(input).replaceAll(" ").strip();
    if (text.isEmpty() || text.length() > MAX_LENGTH) {
      throw new ParameterException(
          "q must have 1 to %d characters, not %d; give a service, a team, an issue key, a pull request, a commit, an id or words of a title"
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
        boolean isPullRequest = url.group(2).matches("pulls?|merge_requests");
        return ofNumber(text, url.group(1), url.group(3), isPullRequest, !isPullRequest);
      }
      term = url.group(3);
    }
    Matcher number = NUMBER.matcher(term);
    if (number.matches()) {
      return ofNumber(text, number.group(1), number.group(3), true, number.group(2).equals("#"));
    }
    return KEY.matcher(term).matches() ? ofKey(text, term) : ofWords(text, term);
  }

  /** Returns the searched issue key, such as SHOP-12; null if the text is not a key. */
  @Nullable String issueKey() {
    return parameters.get("key");
  }

  /**
   * Returns whether the search text could be an event id or a delivery id, because it contains no
   * space.
   */
  boolean mayBeId() {
    return !text.contains(" ");
  }

  /**
   * Returns whether the search text is probably an event id or a delivery id, because it has at
   * least 20 characters but not the 40 of a commit SHA.
   */
  boolean isOnlyAnId() {
    return text.length() >= 20 && text.length() != 40;
  }

  /**
   * Returns whether the text is a repository followed by a pull request or issue number, such as
   * {@code shop#12}.
   */
  boolean namesRepository() {
    return parameters.getOrDefault("name", "").startsWith("/");
  }

  /** Returns whether the text is the number of a pull request or an issue, such as {@code #12}. */
  boolean isNumber() {
    return parameters.containsKey("number");
  }

  /**
   * Creates the query for an issue key. In a title, the key must be a whole word, so SHOP-12 does
   * not match SHOP-123.
   */
  private static SearchQuery ofKey(String text, String key) {
    String upperKey = key.toUpperCase(Locale.ROOT);
    String word = "(?i)(^|[^a-z0-9])" + upperKey + "($|[^a-z0-9])";
    return new SearchQuery(text, new HashMap<>(), Map.of("key", upperKey, "word", word))
        .or("has(issue_keys, {key:String})", PULL_REQUESTS, DIRECT_COMMITS)
        .or(HAS_KEY, ISSUES, INCIDENTS)
        .or(KEY_IN_TITLE, PULL_REQUESTS, DIRECT_COMMITS, ISSUES, INCIDENTS);
  }

  /**
   * Creates the query for the number of a pull request or an issue. The repository may lack its
   * owner, or be empty to match any repository.
   */
  private static SearchQuery ofNumber(
      String text, String repository, String number, boolean isPullRequest, boolean isIssue) {
    String name =
        (repository.isEmpty() ? "" : "/" + repository.toLowerCase(Locale.ROOT)) + "#" + number;
    SearchQuery query =
        new SearchQuery(
            text, new HashMap<>(), Map.of("digits", number, "number", "#" + number, "name", name));
    if (isPullRequest) {
      query.or(HAS_NUMBER, PULL_REQUESTS);
    }
    if (isIssue) {
      query.or(LINKS_NUMBER, PULL_REQUESTS, DIRECT_COMMITS).or(ISSUE_HAS_NUMBER, ISSUES, INCIDENTS);
    }
    return query;
  }

  /**
   * Creates the query for titles that contain all the words. A single word may also match a commit
   * SHA, a pull request's number or a deployment id.
   */
  private static SearchQuery ofWords(String text, String term) {
    SearchQuery query = new SearchQuery(text, new HashMap<>(), new HashMap<>());
    StringJoiner hasAllWords = new StringJoiner(" AND ");
    for (String word : List.of(term.split(" "))) {
      String name = "word" + query.parameters.size();
      query.parameters.put(name, word);
      // The function for ASCII is much faster.
      String function =
          word.matches("\\p{ASCII}+") ? "positionCaseInsensitive" : "positionCaseInsensitiveUTF8";
      hasAllWords.add("%s(title, {%s:String}) > 0".formatted(function, name));
    }
    query.or(hasAllWords.toString(), PULL_REQUESTS, DIRECT_COMMITS, ISSUES, INCIDENTS);
    Matcher hash = HASH.matcher(term);
    if (hash.matches()) {
      query.parameters.put("sha", hash.group(1).toLowerCase(Locale.ROOT));
      query.or(
          "arrayExists(commit -> startsWith(commit, {sha:String}), commit_shas)", PULL_REQUESTS);
      query.or("startsWith(sha, {sha:String})", DIRECT_COMMITS, DEPLOYMENTS);
      // A reported deployment may have an abbreviated SHA.
      query.or("startsWith({sha:String}, sha)", DEPLOYMENTS);
    }
    if (term.matches("\\d{1,18}")) {
      query.or("number = toUInt64({word0:String})", PULL_REQUESTS);
      query.or("deployment_id = {word0:String}", DEPLOYMENTS);
    }
    return query;
  }

  /** Adds a condition, joined by OR, for the given kinds of objects, and returns this query. */
  private SearchQuery or(String condition, SearchTarget... targets) {
    for (SearchTarget target : targets) {
      conditions.merge(target, condition, (earlier, added) -> earlier + " OR " + added);
    }
    return this;
  }
}
