package dev.hookline.model;

import java.time.Instant;

/**
 * A git tag and the commit that it points to. A tag that was moved has one object for each commit
 * that it has pointed to, and the newest object is the current one.
 *
 * @param name name, without {@code refs/tags/}
 * @param sha the tagged commit; for an annotated tag, this is not the hash of the tag object
 * @param pushedAt when the tag was first pushed to this commit
 * @param isUndated whether the time of the tag is unknown, so that {@code pushedAt} is that of its
 *     commit
 */
public record Tag(
    Origin origin, long repoId, String name, String sha, Instant pushedAt, boolean isUndated)
    implements RepositoryObject {
  public Tag {
    name = Limits.id(name);
    sha = Limits.id(sha);
  }

  /** Creates a tag whose time is known. */
  public Tag(Origin origin, long repoId, String name, String sha, Instant pushedAt) {
    this(origin, repoId, name, sha, pushedAt, /* isUndated= */ false);
  }
}
