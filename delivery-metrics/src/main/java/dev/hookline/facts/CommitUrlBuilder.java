package dev.hookline.facts;

import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.PullRequestHistory;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the web URLs of a repository's commits. The repository's base URL is taken from a pull
 * request's URL, so it is unknown until there is a pull request.
 */
final class CommitUrlBuilder {
  private static final Pattern REQUEST_PAGE =
      Pattern.compile("(https?://.+)/(?:pulls?|merge_requests)/\\d+");

  private final Supplier<String> address;

  CommitUrlBuilder(History history) {
    this.address = history.flow().watch(() -> addressOf(history.requests().byNumber()));
  }

  /** Returns the URL of a commit's page; empty if the repository's base URL is unknown. */
  String urlOf(String sha) {
    return address.get().isEmpty() ? "" : address.get() + "/commit/" + sha;
  }

  /**
   * Extracts the repository's base URL from the newest pull request, since older pull requests may
   * date from before a rename.
   */
  private static String addressOf(List<PullRequestHistory> requests) {
    String url = requests.isEmpty() ? "" : requests.get(requests.size() - 1).latest().url();
    Matcher page = REQUEST_PAGE.matcher(url);
    return page.matches() ? page.group(1) : "";
  }
}
