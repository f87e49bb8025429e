package dev.hookline.factstore;

import dev.hookline.facts.row.AgentFact;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.IncidentFact;
import dev.hookline.facts.row.IssueFact;
import dev.hookline.facts.row.IssueTransitionFact;
import dev.hookline.facts.row.PullRequestFact;
import dev.hookline.facts.row.ReviewFact;
import dev.hookline.facts.row.ServiceFact;
import dev.hookline.facts.row.SharedChangeFact;
import dev.hookline.facts.row.TeamFact;
import dev.hookline.facts.row.WorkflowJobFact;
import dev.hookline.facts.row.WorkflowRunFact;
import dev.hookline.model.ObjectType;
import dev.hookline.schema.objects.RowBinary;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The schema of a fact table, whose columns are derived from the record type of its rows. */
record FactTable(
    Class<? extends Fact> type, String name, List<ObjectType.Column> columns, Set<String> key) {

  static final List<FactTable> ALL =
      List.of(
          table(ChangeFact.class, "changes", "source", "repo_id", "id"),
          table(SharedChangeFact.class, "shared_changes", "source", "repo_id", "id", "service"),
          table(PullRequestFact.class, "pull_requests", "source", "repo_id", "number"),
          table(DeploymentFact.class, "deployments", "source", "deployment_id", "service"),
          table(IncidentFact.class, "incidents", "source", "incident_id"),
          table(ReviewFact.class, "reviews", "source", "repo_id", "id"),
          table(ServiceFact.class, "services", "service", "source", "repo_id"),
          table(IssueFact.class, "issues", "id"),
          table(IssueTransitionFact.class, "issue_transitions", "id", "at", "field"),
          table(WorkflowRunFact.class, "workflow_runs", "run_id", "attempt"),
          table(AgentFact.class, "agents", "source", "account_id"),
          table(WorkflowJobFact.class, "workflow_jobs", "run_id", "job_id", "attempt"),
          table(TeamFact.class, "teams", "team", "person", "member_from"));

  private static final Map<Class<?>, FactTable> BY_TYPE =
      ALL.stream().collect(Collectors.toMap(FactTable::type, table -> table));

  static FactTable of(Fact fact) {
    return BY_TYPE.get(fact.getClass());
  }

  private static FactTable table(Class<? extends Fact> type, String name, String... key) {
    return new FactTable(type, "fact_" + name, ObjectType.columnsOf(type), Set.of(key));
  }

  String columnNames() {
    return columns.stream().map(ObjectType.Column::name).collect(Collectors.joining(", "));
  }

  /**
   * Returns the fact columns of a tombstone row in RowBinary. They are null, zero or empty, except
   * {@code org}.
   */
  byte[] tombstone(String org) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (ObjectType.Column column : columns) {
      write(column, column.name().equals("org") ? org : empty(column), out);
    }
    return out.toByteArray();
  }

  private static @Nullable Object empty(ObjectType.Column column) {
    if (column.nullable()) {
      return null;
    } else if (column.type() == long.class || column.type() == Instant.class) {
      return 0L;
    }
    // false is encoded as a zero byte, which RowBinary also reads as an empty string or array.
    return false;
  }

  void write(ObjectType.Column column, @Nullable Object value, ByteArrayOutputStream out) {
    if (column.nullable()) {
      RowBinary.write(value == null, out);
    } else if (value == null) {
      throw new IllegalArgumentException(name + "." + column.name() + " must not be null");
    }
    if (value != null) {
      RowBinary.write(value, out);
    }
  }
}
