package dev.hookline.tables.typed;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.tables.typed.InventedEvents.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.Bodies;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.TableComparison;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the queries of the two pages with questions as the analyst, on the shipped models. */
class QuestionsIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @TempDir private static Path folder;
  private static MigratedDatabase database;
  private static OrdersTable tables;
  private static List<InventedJira> sites;
  private static List<InventedGitHub> organisations;

  @BeforeAll
  static void sendFourWeeks() throws IOException {
    Random random = new Random(Long.getLong("questions.seed", 1));
    InventedEvents events = new InventedEvents();
    sites =
        List.of(
            new InventedJira("acme", /* isCloud= */ true, events, random),
            new InventedJira("globex", /* isCloud= */ false, events, random));
    organisations =
        List.of(
            new InventedGitHub("acme", events, random),
            new InventedGitHub("globex", events, random));
    addIssueFromBeforeTheConnection(events);
    addProtections(events);
    addRenamings(events);
    addJobsOfOneName(events);
    database = MigratedDatabase.empty(STACK.clickHouse());
    events.store(database.events(), random);
    for (String name :
        List.of(
            "github.workflow_job",
            "github.dependabot_alert",
            "github.repository_ruleset",
            "github.branch_protection_rule",
            "jira.issue",
            "jira.change",
            "jira.sprint",
            "jira.worklog")) {
      Model model = Models.named(name).orElseThrow();
      assertThat(model.isDefault()).isEqualTo(!name.endsWith("alert"));
      Files.writeString(folder.resolve(model.table() + ".yaml"), "model: " + name);
    }
    tables = new OrdersTable(database.writer(), folder);
    tables.apply();
    tables.catchUp(tables.newUpdater());
  }

  private static void addIssueFromBeforeTheConnection(InventedEvents events) {
    ObjectNode fields =
        object(
            "created",
            at(0).toString(),
            "customfield_1",
            List.of(object("id", 1, "state", "active")),
            "status",
            object("name", "Review", "statusCategory", object("key", "indeterminate")));
    ObjectNode item = object("field", "status", "fromString", "To Do", "toString", "Review");
    for (ObjectNode body :
        List.of(
            object(
                "webhookEvent",
                "jira:issue_updated",
                "issue",
                object("id", "1", "key", "OLD-1", "fields", fields),
                "changelog",
                object("id", "1", "items", List.of(item))),
            object(
                "webhookEvent",
                "sprint_updated",
                "sprint",
                object("id", 1, "name", "Old", "state", "active", "startDate", at(1).toString())),
            object(
                "webhookEvent",
                "worklog_created",
                "worklog",
                object("id", "1", "issueId", "2", "timeSpentSeconds", 1800)))) {
      events.add(
          "jira",
          "late",
          body.path("webhookEvent").asText(),
          at(600),
          body.put("timestamp", at(600).toEpochMilli()));
    }
  }

  /**
   * Epic 1 moves to another project and epic 2 is deleted, without events for their issues 3 and 4.
   * Issue 3 is done in a sprint, its status is renamed, and it becomes a subtask of issue 5.
   */
  private static void addRenamings(InventedEvents events) throws IOException {
    String issue =
        """
        'issue': {'id': '%d', 'key': '%s', 'fields': {'created': '2026-02-16T01:00:00Z', 'issuetype': {'name': '%s', 'subtask': %s},
          'customfield_1': [%s], 'parent': %s, 'status': {'id': '9', 'name': '%s', 'statusCategory': {'key': 'done'}}}}""";
    String inSprint = "{'id': 1, 'state': 'closed'}";
    String parent = "{'id': '%d', 'key': 'A-%<d'}";
    for (int id : List.of(1, 2)) {
      edge(
          events,
          1,
          "jira:issue_created",
          issue.formatted(id, "A-" + id, "Epic", false, "", null, "Done"));
      edge(
          events,
          1,
          "jira:issue_created",
          issue.formatted(
              id + 2,
              "A-" + (id + 2),
              "Story",
              false,
              id == 1 ? inSprint : "",
              parent.formatted(id),
              "Done"));
      edge(
          events,
          2,
          "worklog_created",
          "'worklog': {'id': '%d', 'issueId': '%d', 'timeSpentSeconds': 3600}"
              .formatted(id, id + 2));
      edge(
          events,
          9,
          "sprint_closed",
          "'sprint': {'id': %d, 'name': 'S%<d', 'state': 'closed', 'createdDate': '%s', 'startDate': '%<s', 'completeDate': '%s'}"
              .formatted(id, at(3), at(9)));
    }
    edge(
        events,
        1,
        "jira:issue_created",
        issue.formatted(5, "A-5", "Story", false, "", parent.formatted(1), "Done"));
    edge(
        events,
        72,
        "jira:issue_updated",
        issue.formatted(4, "A-4", "Story", false, "", parent.formatted(2), "Done")
            + ", 'changelog': {'id': '1', 'items': [{'field': 'status', 'from': '8', 'fromString': 'New', 'to': '9', 'toString': 'Done'}]}");
    edge(
        events,
        80,
        "jira:issue_deleted",
        issue.formatted(2, "A-2", "Epic", false, "", null, "Done"));
    edge(
        events,
        90,
        "jira:issue_updated",
        issue.formatted(1, "B-7", "Epic", false, "", null, "Shipped"));
    edge(
        events,
        91,
        "jira:issue_updated",
        issue.formatted(3, "A-3", "Sub-task", true, inSprint, parent.formatted(5), "Shipped"));
  }

  private static void edge(InventedEvents events, int hour, String type, String members)
      throws IOException {
    ObjectNode body =
        (ObjectNode) new ObjectMapper().readTree("{" + members.replace('\'', '"') + "}");
    events.add(
        "jira",
        "edge",
        type,
        at(hour),
        body.put("webhookEvent", type).put("timestamp", at(hour).toEpochMilli()));
  }

  /** One of them fails in both attempts, so the run is not flaky. */
  private static void addJobsOfOneName(InventedEvents events) {
    for (int id = 0; id < 4; id++) {
      ObjectNode job =
          object(
              "id",
              id + 1,
              "run_id",
              1,
              "run_attempt",
              1 + id / 2,
              "name",
              "test",
              "workflow_name",
              "CI",
              "conclusion",
              id % 2 == 0 ? "success" : "failure");
      events.add(
          "github",
          "edge",
          "workflow_job",
          at(1),
          object(
              "action",
              "completed",
              "workflow_job",
              job,
              "repository",
              object("id", 1, "full_name", "edge/shop")));
    }
  }

  private static void addProtections(InventedEvents events) {
    ObjectNode edit =
        Bodies.githubExamples().stream()
            .filter(example -> example.eventType().equals("branch_protection_rule"))
            .findFirst()
            .orElseThrow()
            .body()
            .deepCopy();
    events.add("github", "acme", "branch_protection_rule", at(1), edit);
    for (String target : List.of("branch", "tag")) {
      ObjectNode ruleset =
          object(
              "id",
              target.length(),
              "name",
              "Main",
              "target",
              target,
              "enforcement",
              "disabled",
              "updated_at",
              at(2).toString(),
              "rules",
              List.of(
                  object("type", "deletion"),
                  object(
                      "type",
                      "pull_request",
                      "parameters",
                      object("required_approving_review_count", 0))),
              "conditions",
              object("ref_name", object("include", List.of("~ALL"), "exclude", List.of("main"))));
      events.add(
          "github",
          "acme",
          "repository_ruleset",
          at(2),
          edit.deepCopy().set("repository_ruleset", ruleset));
    }
    events.add(
        "github",
        "acme",
        "branch_protection_rule",
        at(20),
        edit.deepCopy().put("action", "deleted"));
    events.add(
        "github",
        "globex",
        "branch_protection_configuration",
        at(40),
        edit.deepCopy().put("action", "disabled"));
  }

  @Test
  void ciMinutes() throws IOException {
    assertThat(ask("github", "CI minutes"))
        .containsExactlyInAnyOrderElementsOf(of(organisations, InventedGitHub::minutes));
  }

  @Test
  void flakyJobs() throws IOException {
    assertThat(ask("github", "The flakiest"))
        .containsExactlyInAnyOrderElementsOf(of(organisations, InventedGitHub::flakyJobs));
  }

  @Test
  void openAlerts() throws IOException {
    assertThat(ask("github", "Open Dependabot"))
        .containsExactlyInAnyOrderElementsOf(of(organisations, InventedGitHub::openAlerts));
  }

  @Test
  void changesOfProtections() throws IOException {
    String who = " Codertocat octo-org/octo-repo ";
    String rule = " production approvals: 1, force pushes: off, includes admins: false";
    assertThat(ask("github", "Who changed"))
        .map(
            row ->
                row.replaceFirst(
                    " 2026-02-1[678] [0-9:.]+(?=.*(deleted|configuration))", " RECEIPT"))
        .containsExactly(
            "acme 2021-08-19 16:16:32.000" + who + "branch_protection_rule edited" + rule,
            "acme 2026-02-16 02:00:00.000"
                + who
                + "repository_ruleset edited ~ALL except main Main, disabled: deletion, pull_request (approvals: 0)",
            "acme RECEIPT" + who + "branch_protection_rule deleted" + rule,
            "globex RECEIPT" + who + "branch_protection_configuration disabled NULL NULL");
  }

  @Test
  void timeInStatus() throws IOException {
    assertThat(ask("jira", "Time in each"))
        .containsExactlyInAnyOrderElementsOf(
            of(
                sites,
                InventedJira::timeInStatus,
                "late OLD-1 Review NULL NULL 72",
                "edge B-7 Shipped 671 0 671",
                "edge A-3 Shipped 671 0 671",
                "edge A-4 New 71 0 0",
                "edge A-4 Shipped 600 0 600",
                "edge A-5 Shipped 671 0 671"));
  }

  @Test
  void hoursByEpic() throws IOException {
    assertThat(ask("jira", "Hours logged"))
        .containsExactlyInAnyOrderElementsOf(
            of(sites, InventedJira::hoursByEpic, "late NULL 0.5", "edge B-7 1", "edge no epic 1"));
  }

  @Test
  void aSprintsPointsAreUnknownUntilItsSiteHasTheirColumn() throws IOException {
    String[] old = {
      "late Old NULL NULL NULL NULL NULL", "edge S1 1 1 1 NULL NULL", "edge S2 0 0 0 0 0"
    };
    assertThat(ask("jira", "A sprint's"))
        .containsExactlyInAnyOrderElementsOf(of(sites, site -> site.sprints(false), old));

    Path file = folder.resolve("jira_issues.yaml");
    String columns = "model: jira.issue\ncolumns:\n  " + ask("jira", "Story points").getFirst();
    Files.writeString(
        file,
        columns
            + "\n  story_points_globex: {path: issue.fields.customfield_10106, type: Float64, orgs: globex}");
    tables.apply();
    tables.catchUp(tables.newUpdater());
    assertThat(ask("jira", "A sprint's"))
        .containsExactlyInAnyOrderElementsOf(of(sites, site -> site.sprints(true), old));
  }

  @Test
  void theTablesHaveNoPrivateTextAndPassTheAudit() {
    TableComparison.Scope all =
        new TableComparison.Scope(Instant.now(), Optional.empty(), List.of());
    for (TypedTable table : TypedTables.list(database.writer())) {
      assertThat(tables.run("SELECT * FROM " + table.storedName()))
          .isNotEmpty()
          .noneMatch(row -> row.contains("Secret"));
      assertThat(tables.run("SELECT unfit FROM %s WHERE unfit != ''".formatted(table.storedName())))
          .isEmpty();
      assertThat(new TypedTableAuditor(database.writer(), table, all).compareRows().examples())
          .isEmpty();
    }
    assertThat(tables.auditAggregates()).isEmpty();
  }

  private static <T> List<String> of(
      List<T> senders, Function<T, List<String>> answer, String... more) {
    return Stream.concat(senders.stream().map(answer).flatMap(List::stream), Stream.of(more))
        .toList();
  }

  private static List<String> ask(String sender, String heading) throws IOException {
    String page =
        Files.readString(Checkout.root().resolve("docs/read/" + sender + "-questions.md"));
    String query =
        page.split("# " + heading, 2)[1]
            .split("```sql\n", 2)[1]
            .split("```", 2)[0]
            .replace("hookline_own.", database.name() + "_own.")
            .replace("now()", "toDateTime(%d)".formatted(InventedEvents.NOW.getEpochSecond()));
    return MigratedDatabase.rows(database.analyst(), Sql.of(query));
  }
}
