package dev.hookline.model;

/**
 * A repository, or a project of an issue tracker. A renamed repository has one object for each
 * name.
 *
 * @param repoId the provider's id of the repository or project
 * @param name a current or former name; the current name has the highest version
 * @param defaultBranch name of the default branch; empty if the newest event does not include it
 * @param isArchived whether it is archived or deleted
 */
public record Repository(
    Origin origin, long repoId, String name, String defaultBranch, boolean isArchived)
    implements RepositoryObject {
  public Repository {
    name = Limits.text(name);
    defaultBranch = Limits.id(defaultBranch);
  }

  /** Creates a repository that is not archived. */
  public Repository(Origin origin, long repoId, String name, String defaultBranch) {
    this(origin, repoId, name, defaultBranch, /* isArchived= */ false);
  }
}
