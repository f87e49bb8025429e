package dev.hookline.model;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The registry of object types. To add a type, write its record, list it here, and add a migration
 * that creates its table.
 */
public final class ObjectTypes {

  private static final List<ObjectType> ALL =
      List.of(
          new ObjectType(Account.class, "accounts"),
          new ObjectType(Repository.class, "repositories"),
          new ObjectType(TeamChange.class, "team_changes"),
          new ObjectType(PullRequest.class, "pull_requests"),
          new ObjectType(PullRequestChange.class, "pull_request_changes"),
          new ObjectType(Review.class, "reviews"),
          new ObjectType(Push.class, "pushes"),
          new ObjectType(Commit.class, "commits"),
          new ObjectType(Tag.class, "tags"),
          new ObjectType(DeploymentStatus.class, "deployment_statuses"),
          new ObjectType(Release.class, "releases"),
          new ObjectType(WorkflowRun.class, "workflow_runs"),
          new ObjectType(WorkflowJob.class, "workflow_jobs"),
          new ObjectType(WorkflowTransition.class, "workflow_transitions"),
          new ObjectType(Issue.class, "issues"),
          new ObjectType(IssueTransition.class, "issue_transitions"),
          new ObjectType(PartChange.class, "part_changes"),
          new ObjectType(Incident.class, "service_incidents"),
          new ObjectType(DeploymentReport.class, "deployment_reports"),
          new ObjectType(IncidentReport.class, "incident_reports"),
          new ObjectType(ServiceAlert.class, "service_alerts"));

  private static final Map<Class<?>, ObjectType> BY_CLASS =
      ALL.stream().collect(Collectors.toUnmodifiableMap(ObjectType::type, type -> type));

  private ObjectTypes() {}

  /** Returns all types, in a fixed order. */
  public static List<ObjectType> all() {
    return ALL;
  }

  public static ObjectType of(ModelObject object) {
    return of(object.getClass());
  }

  public static ObjectType of(Class<? extends ModelObject> record) {
    ObjectType type = BY_CLASS.get(record);
    if (type == null) {
      throw new IllegalArgumentException(record + " is not listed in ObjectTypes");
    }
    return type;
  }
}
