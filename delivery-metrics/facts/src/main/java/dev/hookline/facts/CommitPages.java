package dev.hookline.facts;

import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.PullRequestHistory;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes the URLs of a repository's commits. Only a pull request tells the repository's address. */
final class CommitPages {
  private static final Pattern REQUEST_PAGE =
      Pattern.compile("(https?://.+)/(?:pulls?|merge_requests)/\\d+");

  private final Supplier<String> address;

  CommitPages(History history) {
    this.address = history.flow().watch(() -> addressOf(history.requests().byNumber()));
  }

  /** Returns an empty text if the address is not known. */
  String urlOf(String sha) {
    return address.get().isEmpty() ? "" : address.get() + "/commit/" + sha;
  }

  /** Takes the newest pull request, because the repository may have been renamed. */
  private static String addressOf(List<PullRequestHistory> requests) {
    String url = requests.isEmpty() ? "" : requests.get(requests.size() - 1).latest().url();
    Matcher page = REQUEST_PAGE.matcher(url);
    return page.matches() ? page.group(1) : "";
  }
}
