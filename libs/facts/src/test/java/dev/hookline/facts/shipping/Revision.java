package dev.hookline.facts.shipping;

import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/**
 * A commit.
 *
 * @param path the file that it changes
 * @param holds the shas of the commits whose work is in its files, with its own
 */
record Revision(String sha, String message, String path, Instant authoredAt, Set<String> holds) {

  /** The same commit with more work in its files, as after a merge or a cherry-pick. */
  Revision holding(Set<String> more) {
    Set<String> all = new HashSet<>(holds);
    all.addAll(more);
    return new Revision(sha, message, path, authoredAt, all);
  }

  String subject() {
    return message.lines().findFirst().orElseThrow();
  }
}
