package dev.hookline.model;

import java.time.Instant;

/**
 * A published release.
 *
 * @param id the provider's id
 * @param tag tag of the released commit
 * @param ref branch or commit that the tag was made from; may be empty
 * @param sha released commit; empty if the event names only the tag
 * @param publishedAt when it was published, or promoted from a pre-release
 * @param url its page
 * @param isFirstEdit whether this is an extra row for the first edit at Gitea that shows a full
 *     release, and so may have published it at {@code publishedAt}
 */
public record Release(
    Origin origin,
    long repoId,
    long id,
    String tag,
    String ref,
    String sha,
    boolean isPrerelease,
    Instant createdAt,
    Instant publishedAt,
    String url,
    boolean isFirstEdit)
    implements RepositoryObject {
  public Release {
    tag = Limits.id(tag);
    ref = Limits.id(ref);
    sha = Limits.id(sha);
    url = Limits.url(url);
  }
}
