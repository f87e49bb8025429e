package dev.hookline.provider.github;

import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.ParsedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Maps each event type to the class that reads its objects. */
public final class GitHubObjects {

  private record Reader(List<String> paths, Function<ParsedEvent, List<ModelObject>> objects) {}

  private static final Reader NONE = new Reader(List.of(), event -> List.of());

  private GitHubObjects() {}

  /** Returns the payload paths that {@link #read} needs for an event type. */
  static List<String> paths(String eventType) {
    return reader(eventType).paths();
  }

  /**
   * Reads the objects of an event whose fields are in the format of the given GitHub event type.
   */
  public static List<ModelObject> read(String eventType, ParsedEvent event) {
    return reader(eventType).objects().apply(event);
  }

  private static Reader reader(String eventType) {
    return switch (eventType) {
      case "pull_request" -> new Reader(GitHubPullRequests.PATHS, GitHubPullRequests::read);
      case "pull_request_review", "pull_request_review_comment", "issue_comment" ->
          new Reader(GitHubReviews.PATHS, GitHubReviews::read);
      case "push" ->
          new Reader(GitHubPushes.PATHS, event -> GitHubPushes.read(event, /* commitCount= */ 0));
      case "deployment_status" ->
          new Reader(GitHubDeployments.PATHS, GitHubObjects::readDeploymentStatus);
      case "release" -> new Reader(GitHubReleases.PATHS, GitHubReleases::read);
      case "workflow_run" -> new Reader(GitHubWorkflows.RUN_PATHS, GitHubWorkflows::readRun);
      case "workflow_job" -> new Reader(GitHubWorkflows.JOB_PATHS, GitHubWorkflows::readJob);
      case "issues" -> new Reader(GitHubIssues.PATHS, GitHubIssues::read);
      case "membership", "team", "organization" -> new Reader(GitHubTeams.PATHS, GitHubTeams::read);
      case GitHubCommitParents.EVENT_TYPE -> new Reader(List.of(), GitHubCommitParents::read);
      default -> NONE;
    };
  }

  private static List<ModelObject> readDeploymentStatus(ParsedEvent event) {
    List<ModelObject> objects = new ArrayList<>();
    for (DeploymentStatus status : GitHubDeployments.read(event)) {
      objects.add(status);
      GitHubWorkflows.readApproval(status).ifPresent(objects::add);
    }
    return objects;
  }
}
