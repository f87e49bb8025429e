package dev.hookline.model;

/** An object of a repository, or of a project of an issue tracker. */
public interface RepositoryObject extends ModelObject {

  /** Returns the provider's id of the repository or project. */
  long repoId();
}
