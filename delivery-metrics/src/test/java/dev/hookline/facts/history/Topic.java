package dev.hookline.facts.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.jgit.revwalk.RevCommit;
import org.jspecify.annotations.Nullable;

/** A pull request and its branch. */
final class Topic {

  final long number;
  final boolean isFork;
  final Instant createdAt;
  final RevCommit start;

  /** The commits that its author wrote or picked, which a rebase copies. */
  final List<RevCommit> own = new ArrayList<>();

  /** The commits that its merge added to the first-parent line of its base. */
  final List<RevCommit> landed = new ArrayList<>();

  String branch;
  String base;
  RevCommit head;
  @Nullable RevCommit mergeCommit;

  /** Whether its branch has other pull requests that its base lacks. */
  boolean carriesOthers;

  /** Whether its branch was deployed before the merge. */
  boolean isHotfix;

  /** Whether its merge copied each of its commits to its base. */
  boolean isRebasedOnMerge;

  Topic(long number, boolean isFork, Instant createdAt, String base, RevCommit head) {
    this.number = number;
    this.isFork = isFork;
    this.createdAt = createdAt;
    this.branch = "topic-" + number;
    this.base = base;
    this.start = head;
    this.head = head;
  }

  String title() {
    return "Change " + number;
  }
}
