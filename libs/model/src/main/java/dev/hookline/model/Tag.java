package dev.hookline.model;

import java.time.Instant;

/**
 * The newest state of a tag.
 *
 * @param name name, without refs/tags/
 * @param sha commit that it points to, also for an annotated tag
 * @param pushedAt when it was pushed
 */
public record Tag(Origin origin, long repoId, String name, String sha, Instant pushedAt)
    implements ModelObject {

  public Tag {
    name = Limits.id(name);
    sha = Limits.id(sha);
  }
}
