package dev.hookline.model;

/**
 * A repository, or a project of an issue tracker. Each name that it has had is an object.
 *
 * @param repoId the provider's id of the repository or project
 * @param name name; the current one has the highest version
 * @param defaultBranch default branch; empty if the newest event does not name it
 */
public record Repository(Origin origin, long repoId, String name, String defaultBranch)
    implements ModelObject {

  public Repository {
    name = Limits.text(name);
    defaultBranch = Limits.id(defaultBranch);
  }
}
