package dev.hookline.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest state of a pull request.
 *
 * @param number number within the repository
 * @param id the provider's id
 * @param authorId account that opened it; empty if the account was deleted
 * @param authorLogin login of that account; may be empty
 * @param authorIsBot whether the provider calls that account a bot
 * @param state {@code open}, {@code merged} or {@code closed}
 * @param createdAt when it was opened
 * @param closedAt when it was merged or closed
 * @param mergeCommitSha commit that brought it into its base branch; empty unless merged
 * @param headRepoId repository of its branch; differs from {@code repoId} for a fork
 * @param headRef its branch
 * @param headSha last commit of its branch
 * @param baseRef its target branch
 * @param baseSha commit of the target branch; empty if unknown
 * @param additions lines added, if known
 * @param deletions lines deleted, if known
 * @param changedFiles files changed, if known
 * @param url its page
 * @param mentions what its title and description refer to
 * @param labels names of its labels
 */
public record PullRequest(
    Origin origin,
    long repoId,
    long number,
    long id,
    String title,
    String authorId,
    String authorLogin,
    boolean authorIsBot,
    String state,
    boolean draft,
    Instant createdAt,
    @Nullable Instant mergedAt,
    @Nullable Instant closedAt,
    String mergeCommitSha,
    long headRepoId,
    String headRef,
    String headSha,
    String baseRef,
    String baseSha,
    @Nullable Long additions,
    @Nullable Long deletions,
    @Nullable Long changedFiles,
    String url,
    Mentions mentions,
    List<String> labels,
    Participants participants)
    implements RepositoryObject {
  public PullRequest {
    title = Limits.text(title);
    authorId = Limits.id(authorId);
    authorLogin = Limits.text(authorLogin);
    state = Limits.text(state);
    mergeCommitSha = Limits.id(mergeCommitSha);
    headRef = Limits.id(headRef);
    headSha = Limits.id(headSha);
    baseRef = Limits.id(baseRef);
    baseSha = Limits.id(baseSha);
    url = Limits.url(url);
    labels = Limits.list(labels);
  }
}
