package dev.hookline.importer.github;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Caches the fields of a repository's pull requests that review comment events need. The step that
 * reads the pull requests fills it, so that the step for the comments need not read them again.
 */
final class PullRequestSummaries {
  private final Map<String, ObjectNode> byNumber = new LinkedHashMap<>();
  private Instant completeSince = Instant.MAX;

  Map<String, ObjectNode> byNumber() {
    return byNumber;
  }

  /** Records that the cache contains every pull request that has changed since the given time. */
  void markCompleteSince(Instant since) {
    completeSince = since;
  }

  boolean isCompleteSince(Instant since) {
    return !completeSince.isAfter(since);
  }

  void clear() {
    byNumber.clear();
    completeSince = Instant.MAX;
  }
}
