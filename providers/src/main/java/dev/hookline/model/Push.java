package dev.hookline.model;

import java.time.Instant;

/**
 * A push to a branch or tag.
 *
 * @param ref name of the branch or tag, without {@code refs/heads/} or {@code refs/tags/}
 * @param isTag whether the ref is a tag
 * @param onDefaultBranch whether the ref is the default branch
 * @param pushedAt when it was pushed; the time of receipt if the provider sends none
 * @param beforeSha where the ref pointed before; empty if it is new or unknown
 * @param afterSha where the ref points now; empty if it was deleted or is unknown
 * @param created whether the push created the ref
 * @param deleted whether the push deleted the ref
 * @param forced whether the provider reports a force push
 * @param unprotected whether the provider reports that the ref is not protected
 * @param pusherId account that pushed
 * @param pusherIsBot whether the provider calls that account a bot
 * @param commitCount number of pushed commits; exceeds the stored commits if the list was truncated
 */
public record Push(
    Origin origin,
    long repoId,
    String ref,
    boolean isTag,
    boolean onDefaultBranch,
    Instant pushedAt,
    String beforeSha,
    String afterSha,
    boolean created,
    boolean deleted,
    boolean forced,
    boolean unprotected,
    String pusherId,
    boolean pusherIsBot,
    long commitCount)
    implements RepositoryObject {
  /**
   * The prefix of the event id for fetched commits. If a push webhook does not list all its
   * commits, the worker fetches them and stores them under this prefix plus the push's event id.
   */
  public static final String FETCHED_COMMITS_PREFIX = "import:commits:";

  public Push {
    ref = Limits.id(ref);
    beforeSha = Limits.id(beforeSha);
    afterSha = Limits.id(afterSha);
    pusherId = Limits.id(pusherId);
  }
}
