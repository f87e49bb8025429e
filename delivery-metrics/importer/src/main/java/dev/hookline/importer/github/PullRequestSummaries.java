package dev.hookline.importer.github;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What the events of review comments need of a repository's pull requests. The step that reads the
 * pull requests leaves it for the step that reads the comments, which saves a second reading.
 */
final class PullRequestSummaries {
  private final Map<String, ObjectNode> byNumber = new LinkedHashMap<>();
  private Instant completeSince = Instant.MAX;

  Map<String, ObjectNode> byNumber() {
    return byNumber;
  }

  /** Notes that it has every pull request that has changed since a time. */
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
