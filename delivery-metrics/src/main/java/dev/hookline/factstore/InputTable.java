package dev.hookline.factstore;

import dev.hookline.model.Account;
import dev.hookline.model.Commit;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.Incident;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import dev.hookline.model.Push;
import dev.hookline.model.Release;
import dev.hookline.model.Repository;
import dev.hookline.model.Review;
import dev.hookline.model.ServiceAlert;
import dev.hookline.model.Tag;
import dev.hookline.model.TeamChange;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.model.WorkflowTransition;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An object table from which facts are computed. Changes to its objects are tracked by id, so that
 * only the changed objects need to be read again.
 *
 * @param group the table to which the ids refer. For example, jobs are in the group {@code
 *     workflow_runs}, because a changed job is tracked by the id of its run.
 * @param idColumn a column of the sorting key, or an expression on it, so that all versions of an
 *     object have the same id
 */
record InputTable<T extends ModelObject>(
    Class<T> type, String name, String group, String idColumn, Function<T, ?> id) {

  static final String RUNS = "workflow_runs";
  static final String ISSUES = "issues";

  /**
   * The tables that a delivery scope reads for its repositories, apart from workflow runs and jobs.
   */
  static final List<InputTable<?>> DELIVERY =
      List.of(
          table(PullRequest.class, "number", PullRequest::number),
          table(PullRequestChange.class, "pull_request_id", PullRequestChange::pullRequestId),
          table(Review.class, "id", Review::id),
          table(Push.class, "event_id", push -> push.origin().eventId()),
          table(Commit.class, "event_id", commit -> commit.origin().eventId()),
          table(Tag.class, "name", Tag::name),
          table(DeploymentStatus.class, "deployment_id", DeploymentStatus::deploymentId),
          table(Release.class, "id", Release::id));

  /** The tables whose objects are shared by all scopes of an organisation. */
  static final List<InputTable<?>> SHARED =
      List.of(
          table(Account.class, "account_id", Account::accountId),
          table(Repository.class, "repo_id", Repository::repoId),
          table(TeamChange.class, "event_id", change -> change.origin().eventId()),
          table(Incident.class, "id", Incident::id),
          table(DeploymentReport.class, ReportSelection.CHANGED_ID, ReportSelection::changedId),
          table(ServiceAlert.class, "id", ServiceAlert::id),
          table(IncidentReport.class, "id", IncidentReport::id));

  private static final List<InputTable<?>> GROUPED =
      List.of(
          table(WorkflowRun.class, "run_id", WorkflowRun::runId),
          table(WorkflowJob.class, "run_id", WorkflowJob::runId).in(RUNS),
          table(WorkflowTransition.class, "run_id", WorkflowTransition::runId).in(RUNS),
          table(Issue.class, "id", Issue::id),
          table(IssueTransition.class, "issue_id", IssueTransition::issueId).in(ISSUES));

  static final List<InputTable<?>> ALL =
      Stream.of(DELIVERY, SHARED, GROUPED).flatMap(List::stream).toList();

  static InputTable<?> of(Class<?> type) {
    return ALL.stream().filter(table -> table.type == type).findFirst().orElseThrow();
  }

  static InputTable<?> named(String name) {
    return ALL.stream().filter(table -> table.name.equals(name)).findFirst().orElseThrow();
  }

  private static <T extends ModelObject> InputTable<T> table(
      Class<T> type, String idColumn, Function<T, ?> id) {
    String name = ObjectTypes.of(type).table();
    return new InputTable<>(type, name, name, idColumn, id);
  }

  private InputTable<T> in(String otherGroup) {
    return new InputTable<>(type, name, otherGroup, idColumn, id);
  }

  List<String> columns() {
    return ObjectType.columnsOf(type).stream().map(ObjectType.Column::name).toList();
  }

  /** Returns the id of an object, as ClickHouse prints it. */
  String idOf(ModelObject object) {
    Object value = id.apply(type.cast(object));
    return value instanceof Long number ? Long.toUnsignedString(number) : value.toString();
  }
}
