package dev.hookline.facts.scope;

import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.model.ModelObject;
import dev.hookline.model.RepositoryObject;

/** Identifies a repository, or a project of an issue tracker. */
public record RepositoryKey(String source, long repoId) {

  /**
   * Returns the repository of an object.
   *
   * @throws IllegalArgumentException if the object has no {@code repo_id}
   */
  public static RepositoryKey of(ModelObject object) {
    if (object instanceof RepositoryObject owned) {
      return new RepositoryKey(owned.origin().source(), owned.repoId());
    }
    throw new IllegalArgumentException(object.getClass().getSimpleName() + " has no repo_id");
  }

  /** Returns the form that {@link ServiceDirectory} uses, such as {@code github:12}. */
  public String text() {
    return ServiceDirectory.key(source, repoId);
  }
}
