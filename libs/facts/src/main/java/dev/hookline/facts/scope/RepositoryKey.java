package dev.hookline.facts.scope;

import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.model.Commit;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.ModelObject;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import dev.hookline.model.Push;
import dev.hookline.model.Release;
import dev.hookline.model.Repository;
import dev.hookline.model.Review;
import dev.hookline.model.Tag;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.model.WorkflowTransition;

/** Identifies a repository, or a project of an issue tracker. */
public record RepositoryKey(String source, long repoId) {

  /**
   * Returns the repository of an object.
   *
   * @throws IllegalArgumentException if the object has no {@code repo_id}
   */
  public static RepositoryKey of(ModelObject object) {
    return new RepositoryKey(object.origin().source(), repoIdOf(object));
  }

  /** Returns the form that {@link ServiceDirectory} uses, such as {@code github:12}. */
  public String text() {
    return ServiceDirectory.key(source, repoId);
  }

  private static long repoIdOf(ModelObject object) {
    if (object instanceof Commit commit) {
      return commit.repoId();
    } else if (object instanceof Push push) {
      return push.repoId();
    } else if (object instanceof PullRequestChange change) {
      return change.repoId();
    } else if (object instanceof PullRequest request) {
      return request.repoId();
    } else if (object instanceof Review review) {
      return review.repoId();
    } else if (object instanceof DeploymentStatus status) {
      return status.repoId();
    } else if (object instanceof WorkflowRun run) {
      return run.repoId();
    } else if (object instanceof WorkflowJob job) {
      return job.repoId();
    } else if (object instanceof WorkflowTransition transition) {
      return transition.repoId();
    } else if (object instanceof Release release) {
      return release.repoId();
    } else if (object instanceof Tag tag) {
      return tag.repoId();
    } else if (object instanceof Repository repository) {
      return repository.repoId();
    } else if (object instanceof Issue issue) {
      return issue.repoId();
    } else if (object instanceof IssueTransition transition) {
      return transition.repoId();
    }
    throw new IllegalArgumentException(object.getClass().getSimpleName() + " has no repo_id");
  }
}
