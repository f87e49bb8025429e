package dev.hookline.model;

import java.time.Instant;
import java.util.List;

/**
 * A commit that is listed in a push to a branch. It has the same event id as the push, unless the
 * worker had to {@linkplain Push#FETCHED_COMMITS_PREFIX fetch} it.
 *
 * @param sha id of the commit
 * @param position position in the push, from 1 for the oldest
 * @param branch branch of the push
 * @param onDefaultBranch whether that is the default branch
 * @param pushedAt time of the push
 * @param isNew false if the provider says that the commit was already part of an earlier push
 * @param authoredAt when it was written; the time of the push if unknown
 * @param author login of the author, or else the name
 * @param authorIsBot whether the author is a bot
 * @param subject first line of the message
 * @param paths changed files. If there are too many, they are shortened to directories, which end
 *     in {@code /}; an empty entry is the repository's root
 * @param parents its parents in git; empty unless it was imported, because webhooks do not list
 *     parents
 * @param mentions what its message refers to
 */
public record Commit(
    Origin origin,
    long repoId,
    String sha,
    long position,
    String branch,
    boolean onDefaultBranch,
    Instant pushedAt,
    boolean isNew,
    Instant authoredAt,
    String author,
    boolean authorIsBot,
    String subject,
    List<String> paths,
    List<String> parents,
    Mentions mentions)
    implements RepositoryObject {
  public Commit {
    sha = Limits.id(sha);
    branch = Limits.id(branch);
    author = Limits.text(author);
    subject = Limits.text(subject);
    paths = ChangedPaths.limit(paths);
    parents = Limits.list(parents);
  }
}
