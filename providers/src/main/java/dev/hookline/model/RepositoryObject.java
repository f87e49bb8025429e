package dev.hookline.model;

/**
 * An object that belongs to a repository or to an issue tracker's project, such as a commit or an
 * issue.
 */
public interface RepositoryObject extends ModelObject {

  /** Returns the provider's id of the repository or project. */
  long repoId();
}
