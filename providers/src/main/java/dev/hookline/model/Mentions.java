package dev.hookline.model;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The commits, pull requests and issues that a commit message, or a pull request's title and
 * description, refers to. The text itself is not stored. Each list has distinct entries in the
 * order of the text.
 *
 * @param cherryPickedFrom commits named by the trailer {@code cherry picked from commit}
 * @param revertedCommits commits named by {@code This reverts commit}
 * @param revertedPullRequests reverted pull requests: {@code owner/repo#123} from GitHub's {@code
 *     Reverts owner/repo#123}, or {@code #123} from GitLab's {@code This reverts merge request
 *     !123}
 * @param revertedTitle the title of the reverted change, if the first line is {@code Revert
 *     "TITLE"} or {@code revert: TITLE}; otherwise empty
 * @param pullRequestNumbers pull request numbers in the first line, such as {@code 123} for {@code
 *     (#123)}
 * @param issueKeys words that look like an issue key, such as {@code SHOP-12}
 * @param closedIssues issues after a closing keyword such as {@code Fixes}, as {@code
 *     owner/repo#123}, or as {@code #123} within the same repository
 * @param assistant the AI assistant that a trailer names, such as {@code Claude}; may be empty
 * @param hashes words that look like a commit hash
 */
public record Mentions(
    List<String> cherryPickedFrom,
    List<String> revertedCommits,
    List<String> revertedPullRequests,
    String revertedTitle,
    List<String> pullRequestNumbers,
    List<String> issueKeys,
    List<String> closedIssues,
    String assistant,
    List<String> hashes) {
  /** The maximum number of entries of each list. */
  public static final int MAX_ENTRIES = 16;

  /** The mentions of a text that refers to nothing. */
  public static final Mentions NONE =
      new Mentions(
          List.of(), List.of(), List.of(), "", List.of(), List.of(), List.of(), "", List.of());

  private static final int MAX_ENTRY_LENGTH = 160;

  // Every repetition is bounded or anchored, so that matching takes linear time.
  private static final Pattern CHERRY_PICK =
      Pattern.compile("cherry picked from commit ([0-9a-f]{7,64})");
  private static final Pattern REVERTED_COMMIT =
      Pattern.compile("This reverts commit ([0-9a-f]{7,64})");
  private static final Pattern REVERTED_PULL_REQUEST =
      Pattern.compile("Reverts ([\\w./-]{1,140}+#\\d{1,18})");
  private static final Pattern REVERTED_NUMBER =
      Pattern.compile("This reverts merge request !(\\d{1,18})");
  private static final Pattern REVERTED_TITLE = Pattern.compile("^Revert \"(.*)\"");
  private static final Pattern CONVENTIONAL_REVERT =
      Pattern.compile("^(?i:revert)(?:\\([^)]{0,80}\\))?!?: \"?(.+?)\"?(?: \\(#\\d{1,18}\\))?$");
  private static final Pattern NUMBER = Pattern.compile("\\(#(\\d{1,18})\\)");
  private static final Pattern ISSUE_KEY =
      Pattern.compile("([A-Z](?<![A-Za-z0-9].)[A-Z0-9_]{1,19}+-[1-9]\\d{0,9}+)(?![A-Za-z0-9])");
  private static final Pattern HASH =
      Pattern.compile("([0-9a-f](?<![0-9a-f].)[0-9a-f]{6,63}+)(?![0-9a-f])");
  private static final Pattern DEPLOYMENT =
      Pattern.compile("(?i)\\bdeployment: ?((?=[\\w.-]{0,254}\\d)\\w(?:[\\w.-]{0,253}\\w)?)");

  public Mentions {
    cherryPickedFrom = limit(cherryPickedFrom);
    revertedCommits = limit(revertedCommits);
    revertedPullRequests = limit(revertedPullRequests);
    revertedTitle = Limits.text(revertedTitle);
    pullRequestNumbers = limit(pullRequestNumbers);
    issueKeys = limit(issueKeys);
    closedIssues = limit(closedIssues);
    assistant = Limits.text(assistant);
    hashes = limit(hashes);
  }

  /** Finds the mentions in a commit message, or in a pull request's title and description. */
  public static Mentions parse(String message) {
    String subject = subject(message);
    String visible = withoutComments(message);
    return new Mentions(
        find(CHERRY_PICK, message),
        find(REVERTED_COMMIT, message),
        Stream.concat(
                find(REVERTED_PULL_REQUEST, message).stream(),
                find(REVERTED_NUMBER, message).stream().map(number -> "#" + number))
            .toList(),
        findFirst(subject.startsWith("Revert \"") ? REVERTED_TITLE : CONVENTIONAL_REVERT, subject),
        find(NUMBER, subject),
        findIssueKeys(visible),
        ClosingKeywords.find(visible),
        Assistants.find(visible),
        findHashes(message));
  }

  /** Returns the first line of a message. */
  public static String subject(String message) {
    return message.lines().findFirst().orElse("");
  }

  /**
   * Returns the first {@link #MAX_ENTRIES} distinct words of a text that look like an issue key,
   * such as {@code SHOP-12}.
   */
  public static List<String> findIssueKeys(String text) {
    return find(ISSUE_KEY, text);
  }

  /**
   * Returns the first {@link #MAX_ENTRIES} distinct strings in a text that look like a commit hash:
   * 7 to 64 lower-case hex digits.
   */
  public static List<String> findHashes(String text) {
    return find(HASH, text);
  }

  /**
   * Returns the deployment id that a text gives in the form {@code deployment: 123}; empty if there
   * is none. The id must contain a digit, so that {@code deployment: failed} does not match.
   */
  public static String findDeployment(String text) {
    return findFirst(DEPLOYMENT, text);
  }

  /** Removes HTML comments, because pull request templates put example references into them. */
  private static String withoutComments(String text) {
    StringBuilder visible = new StringBuilder();
    int copied = 0;
    for (int start = text.indexOf("<!--"); start >= 0; start = text.indexOf("<!--", copied)) {
      int end = text.indexOf("-->", start);
      if (end < 0) {
        break;
      }
      visible.append(text, copied, start).append(' ');
      copied = end + "-->".length();
    }
    return copied == 0 ? text : visible.append(text, copied, text.length()).toString();
  }

  private static String findFirst(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? matcher.group(1) : "";
  }

  private static List<String> find(Pattern pattern, String text) {
    Set<String> matches = new LinkedHashSet<>();
    Matcher matcher = pattern.matcher(text);
    while (matches.size() < MAX_ENTRIES && matcher.find()) {
      matches.add(matcher.group(1).strip());
    }
    return List.copyOf(matches);
  }

  private static List<String> limit(List<String> entries) {
    return Limits.list(entries, MAX_ENTRIES, MAX_ENTRY_LENGTH);
  }
}
