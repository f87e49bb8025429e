package dev.hookline.importer.git;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.jgit.errors.LargeObjectException;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevObject;
import org.eclipse.jgit.revwalk.RevTag;
import org.eclipse.jgit.revwalk.RevWalk;

/**
 * A git tag that points to a commit.
 *
 * @param at for an annotated tag, the tagger's time, but no earlier than the commit time; for a
 *     lightweight tag, the commit time
 */
record GitTag(String name, ObjectId commit, Instant at, boolean isAnnotated) {

  /** Returns the tags of commits, oldest first. Tags of trees and blobs are left out. */
  static List<GitTag> all(Repository repository, CommitReader commits, Consumer<String> warnings)
      throws IOException {
    List<GitTag> tags = new ArrayList<>();
    try (RevWalk walk = new RevWalk(repository)) {
      for (Ref ref : repository.getRefDatabase().getRefsByPrefix(Constants.R_TAGS)) {
        String name = ref.getName().substring(Constants.R_TAGS.length());
        try {
          RevObject object = walk.parseAny(ref.getObjectId());
          if (walk.peel(object) instanceof RevCommit commit) {
            Instant committedAt = commits.committedAt(commit.copy());
            Optional<Instant> taggedAt =
                object instanceof RevTag tag ? commits.time(tag::getTaggerIdent) : Optional.empty();
            Instant at = taggedAt.filter(committedAt::isBefore).orElse(committedAt);
            tags.add(new GitTag(name, commit.copy(), at, taggedAt.isPresent()));
          }
        } catch (MissingObjectException | LargeObjectException e) {
          warnings.accept("skipped the tag " + name + ": " + e.getMessage());
        }
      }
    }
    tags.sort(Comparator.comparing(GitTag::at).thenComparing(GitTag::name));
    return tags;
  }
}
