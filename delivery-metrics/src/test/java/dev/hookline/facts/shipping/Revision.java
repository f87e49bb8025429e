package dev.hookline.facts.shipping;

import java.util.HashSet;
import java.util.Set;

/**
 * What a commit really contains.
 *
 * @param path the file that the commit changes
 * @param holds the shas of the commits whose work is in its files, including its own sha
 */
record Revision(String sha, String path, Set<String> holds) {

  /** Returns a commit on top of this commit. */
  Revision child(String childSha, String childPath) {
    return new Revision(childSha, childPath, Set.of(childSha)).holding(holds);
  }

  /** Returns the same commit with more work in its files, as after a merge or a cherry-pick. */
  Revision holding(Set<String> shas) {
    Set<String> union = new HashSet<>(holds);
    union.addAll(shas);
    return new Revision(sha, path, union);
  }
}
