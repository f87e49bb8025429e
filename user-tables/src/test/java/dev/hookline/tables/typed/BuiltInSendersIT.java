package dev.hookline.tables.typed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.Bodies.Example;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.TableComparison;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Typed tables and drafts for the built-in senders, whose events have actions and known keys. */
class BuiltInSendersIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<Example> GITHUB = Bodies.githubExamples();

  /** The column named action must not be taken for the event's action. */
  private static final String JOBS =
      """
      source: github
      key: [id]
      columns:
        id: {path: workflow_job.id, type: UInt64}
        status: {path: workflow_job.status, type: String}
        action: {path: workflow_job.name, type: String}
      """;

  private OrdersTable shop;
  private int events;

  @BeforeEach
  void create(@TempDir Path folder) {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
  }

  @Test
  void anActionSelectsEventsBreaksTiesAndDeletes() throws IOException {
    storeJob(1, "completed");
    storeJob(1, "in_progress");
    storeJob(2, "queued");
    storeJob(3, "waiting");
    storeJob(3, "completed");

    shop.apply(
        JOBS
            + "types: [workflow_job.in_progress, workflow_job.completed]\n"
            + "deletedBy: [workflow_job.waiting]");
    assertThat(shop.read("id")).containsExactly("1", "1", "3", "3");
    assertThat(shop.current("id, status")).containsExactly("1 completed");
    assertAuditPasses();

    shop.apply(JOBS + "types: [workflow_job.waiting, workflow_job]");
    assertThat(shop.current("id, status"))
        .containsExactly("1 in_progress", "2 queued", "3 completed");

    shop.apply(JOBS + "types: [workflow_job.completed]");
    assertAuditPasses();
    shop.expirePayloads();
    shop.run("TRUNCATE TABLE typed_orders");
    assertThat(new LostRowFinder(shop.writer(), table()).countAll()).isEqualTo(2);
  }

  @Test
  void rowsFromBeforeActionsGetThemFromTheirPayloadsOrTheChangeIsRefused() throws IOException {
    storeJob(1, "completed");
    storeJob(1, "in_progress");
    String plain = JOBS + "types: [workflow_job]";
    String staged = JOBS + "types: [workflow_job, workflow_job.completed]";
    shop.apply(plain);
    shop.run("ALTER TABLE typed_orders DROP COLUMN IF EXISTS action");

    assertThat(TypedTables.comment(table())).doesNotContain("byAction");
    assertThat(shop.apply(plain)).isEmpty();
    shop.apply(staged);
    assertThat(shop.current("status")).containsExactly("completed");

    shop.apply(plain);
    shop.run("ALTER TABLE typed_orders DROP COLUMN action");
    shop.expirePayloads();
    assertThat(shop.apply(staged)).contains("2 rows", "write another file");
    assertThat(shop.read("status")).containsExactly("completed", "in_progress");
  }

  /** Drafts from one of octokit's examples, and then adds the others. */
  @ParameterizedTest
  @CsvSource({
    "pull_request, /pull_request/id",
    "issues, /issue/id",
    "issue_comment, /comment/id",
    "pull_request_review, /review/id",
    "pull_request_review_comment, /comment/id",
    "release, /release/id",
    "workflow_run, /workflow_run/id",
    "workflow_job, /workflow_job/id",
    "check_run, /check_run/id",
    "check_suite, /check_suite/id",
    "deployment, /deployment/id",
    "deployment_status, /deployment_status/id",
    "status, /id",
    "discussion, /discussion/id",
    "discussion_comment, /comment/id",
    "commit_comment, /comment/id",
    "milestone, /milestone/id",
    "label, /label/id",
    "repository, /repository/id",
    "branch_protection_rule, /rule/id",
    "projects_v2_item, /projects_v2_item/id"
  })
  @Thorough(except = {1, 2, 8, 13})
  void aGitHubDraftHasARowForEachObject(String type, String id) throws IOException {
    List<Example> examples =
        GITHUB.stream()
            .filter(example -> example.eventType().equals(type))
            .filter(example -> !example.body().path("action").asText().matches("deleted|transf.*"))
            .filter(example -> !type.equals("issues") || !isAboutAPullRequest(example))
            .toList();
    store("github", examples.get(0));
    String draft = draft("github", type);
    examples.stream().skip(1).forEach(example -> store("github", example));

    assertThat(shop.apply(draft)).contains("created migrated_own.orders_current");
    assertThat(shop.run("SELECT unfit FROM typed_orders WHERE unfit != ''")).isEmpty();
    assertThat(draft.lines()).hasSizeLessThan(55);
    assertThat(shop.current("id"))
        .containsExactlyInAnyOrderElementsOf(
            examples.stream().map(example -> example.body().at(id).asText()).distinct().toList());
    assertThat(shop.read("*").toString().replaceAll("Codertocat/", ""))
        .doesNotContain("Codertocat", "@", "https:", "Spelling error", "Update the README");
  }

  @Test
  void anIssueOutlivesItsCommentAndJoinsWithTheViews() throws IOException {
    store("github", example("issues", "opened"));
    String issues = draft("github", "issue");
    store("github", example("issue_comment", "deleted"));
    store("github", example("issue_comment", "created"));
    shop.apply(issues);

    assertThat(shop.current("state, repository_full_name, closed_at"))
        .containsExactly("open Codertocat/Hello-World NULL");
    assertThat(
            shop.run(
                "SELECT count() FROM migrated_own.orders_current JOIN v_events AS e ON repository_id = e.repo_id"))
        .containsExactly("3");
    assertThat(draft("github", "issue_comment")).contains("deletedBy: [issue_comment.deleted]");

    store("github", example("issues", "deleted"));
    follow();
    assertThat(shop.current("id")).isEmpty();
  }

  @Test
  void aDraftShowsAJobAsCompletedInAnyOrderOfDelivery() throws IOException {
    storeJob(1, "completed");
    shop.apply(draft("github", "workflow_job"));
    storeJob(1, "in_progress");
    storeJob(1, "queued");
    storeJob(2, "in_progress");
    storeJob(2, "queued");
    follow();

    assertThat(shop.current("id, status")).containsExactly("1 completed", "2 in_progress");
    DraftScope ends =
        DraftScope.ofTypes(
            shop.writer(), "github", List.of("workflow_job.completed", "workflow_job.queued"));
    assertThat(ends.hasEvents(shop.writer())).isTrue();
    assertThat(TypedTableDraft.of(shop.writer(), ends, List.of()))
        .contains("types: [workflow_job.queued, workflow_job.completed]\nkey: [id]");
  }

  /** Each event has an action, and the seconds of its object's times. The first event must win. */
  @ParameterizedTest
  @CsvSource({
    "pull_request, pull_request, closed closed_at=9 updated_at=10, auto_merge_enabled updated_at=10",
    "pull_request, pull_request, closed closed_at=9 updated_at=9, reopened updated_at=9",
    "issues, issue, closed closed_at=8 updated_at=10, labeled updated_at=9",
    "issues, issue, closed closed_at=9 updated_at=10, labeled updated_at=10",
    "issues, issue, closed closed_at=9 updated_at=9, reopened updated_at=9",
    "issues, issue, reopened updated_at=10, closed closed_at=9 updated_at=9",
    "milestone, milestone, closed closed_at=9 updated_at=10, edited updated_at=10",
    "discussion, discussion, answered answer_chosen_at=8 updated_at=10, edited updated_at=9",
    "pull_request_review, review, dismissed submitted_at=9, submitted submitted_at=9",
    "release, release, unpublished created_at=1, published published_at=9",
    "workflow_run, workflow_run, requested run_attempt=2 run_started_at=9, completed updated_at=9"
  })
  @Thorough(except = {1, 5, 11})
  void theNewestEventWinsWhicheverFieldDatesIt(
      String type, String object, String newer, String older) throws IOException {
    store("github", event(type, object, newer));
    store("github", event(type, object, older));
    String draft = draft("github", type);

    for (String file : List.of(draft, draft + "\npartial: true")) {
      shop.apply(file);
      assertThat(shop.current("action")).containsExactly(newer.split(" ", -1)[0]);
      assertAuditPasses();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "issues, issue, closed closed_at=9 updated_at=9, deleted updated_at=9",
    "milestone, milestone, closed closed_at=9 updated_at=9, deleted updated_at=9",
    "discussion, discussion, answered answer_chosen_at=10 updated_at=9, deleted updated_at=9",
    "release, release, published published_at=10 updated_at=9, deleted updated_at=9",
    "release, release, published published_at=9, deleted created_at=1"
  })
  @Thorough(except = {1, 5})
  void aDeletionWinsThoughItHasOnlyTheOldTimes(
      String type, String object, String change, String deletion) throws IOException {
    store("github", event(type, object, change));
    shop.apply(draft("github", type));
    store("github", event(type, object, deletion));
    follow();

    assertThat(shop.current("id")).isEmpty();
    assertAuditPasses();
  }

  @Test
  void aPullRequestIsNoIssue() throws IOException {
    store("github", example("issues", "opened"));
    GITHUB.stream()
        .filter(example -> example.eventType().equals("issues") && isAboutAPullRequest(example))
        .forEach(example -> store("github", example));
    shop.apply(draft("github", "issue"));

    assertThat(shop.current("number")).containsExactly("1");
    assertThat(
            TypedTableDraft.of(
                shop.writer(),
                DraftScope.ofTypes(shop.writer(), "github", List.of("issues.milestoned")),
                List.of()))
        .contains("types: [issues.milestoned]");
  }

  @ParameterizedTest
  @CsvSource({"issues, comments", "issues, milestone", "pull_request, comments"})
  void aDraftHasNoColumnThatOtherEventsChange(String type, String column) {
    store("github", example(type, "opened"));

    assertThat(draft("github", type)).doesNotContainPattern("path: \\S*" + column);
  }

  @Test
  void aStarBelongsToARepositoryAndAnAccount() throws IOException {
    Example other = example("star", "created");
    ((ObjectNode) other.body().get("sender")).put("id", 7);
    store("github", other);
    shop.apply(draft("github", "star"));
    store("github", example("star", "created"));
    store("github", example("star", "deleted"));
    follow();

    assertThat(shop.run("SELECT sender_id FROM migrated_own.orders_current")).containsExactly("7");
  }

  @Test
  void theGuidesTableForGitHubHasTheMilestones() throws IOException {
    GITHUB.stream()
        .filter(example -> example.eventType().equals("pull_request"))
        .forEach(example -> store("github", example));

    shop.apply(fileOfTheGuide("milestones"));

    assertThat(shop.read("milestone")).contains("v1.0");
    assertThat(shop.current("id")).contains("279147437").doesNotHaveDuplicates();
    assertThat(shop.run("SELECT unfit FROM typed_orders WHERE unfit != ''")).isEmpty();
  }

  @Test
  void theGuidesTableForJiraIsTheDemosAndHasPointsAndSprints() throws IOException {
    String file = fileOfTheGuide("issues");
    store("jira", jira("cloud_resolved"));
    store(
        "jira",
        "jira:issue_updated",
        """
        {'timestamp': 1772449000000, 'issue': {'id': '20001', 'fields': {'customfield_10016': 0.5, 'customfield_10020': [
          {'id': 1, 'name': 'A', 'state': 'closed', 'startDate': '2026-02-16T07:00:00.000Z'}, {'id': 2, 'name': 'B', 'state': 'future'}]}}}""");

    shop.apply(file);

    assertThat(shop.current("points, sprints, sprint_starts"))
        .containsExactly("0.5 ['A','B'] ['2026-02-16 07:00:00',NULL]");
    assertThat(shop.run("SELECT unfit FROM typed_orders WHERE unfit != ''")).isEmpty();
    assertThat(Checkout.root().resolve("conf/demo-tables/demo_issues.yaml"))
        .content()
        .endsWith(file);
  }

  private static String fileOfTheGuide(String name) throws IOException {
    String guide = Files.readString(Checkout.root().resolve("docs/read/typed-tables.md"));
    return guide.split("# conf/tables/" + name + ".yaml\n", 2)[1].split("```", 2)[0];
  }

  @Test
  void aConfidentialIssueOfGitLabHasNoTextsInAnyColumn() throws IOException {
    String issue = "{'id': 1, 'title': 'Hole', 'confidential': %s}";
    String update =
        "{'object_attributes': %s, 'labels': [{'title': 'Hole'}], 'changes': {'title': {'previous': 'Hole'}}}";
    store("gitlab", "issue", update.formatted(issue.formatted(true)));
    store("gitlab", "note", "{'issue': %s}".formatted(issue.formatted(true)));
    shop.apply(
        """
        source: gitlab
        columns:
          id: {path: [object_attributes.id, issue.id], type: UInt64}
          title: {path: [object_attributes.title, issue.title], type: String}
          labels: {path: "labels.*.title", type: String}
          changes: {path: changes, type: String}
        """);
    assertThat(shop.read("id")).containsExactly("1", "1");
    assertThat(shop.read("*, assumeNotNull(labels[1]), assumeNotNull(title)").toString())
        .doesNotContain("Hole");

    store("gitlab", "issue", update.formatted(issue.formatted(false)));
    follow();
    assertThat(shop.read("title, labels")).contains("Hole ['Hole']");
    assertAuditPasses();
  }

  @Test
  void theUpgradeBlanksTheTextsOfAJiraIssueWithASecurityLevel() throws IOException {
    String update =
        "{'issue': {'id': '1', 'fields': {'labels': ['Hole'], 'security': {'id': '7'}}}, 'changelog': {'items': [{'field': '%s', 'toString': '%s'}]}}";
    store("jira", "jira:issue_updated", update.formatted("summary", "Hole"));
    store("jira", "jira:issue_updated", update.formatted("status", "Done"));
    String file =
        """
        source: jira
        columns:
          labels: {path: "issue.fields.labels.*", type: String}
          changed_to: {path: "changelog.items.*.toString", type: String}
        """;
    shop.apply(file);
    String labels = table().shownColumn("labels").storedName();
    shop.run(
        "ALTER TABLE typed_orders UPDATE %s = ['Hole'] WHERE true SETTINGS mutations_sync = 1"
            .formatted(labels));
    String earlier = TypedTables.comment(table()).replaceFirst("\"rules\":\\d+", "\"rules\":2");
    shop.run("ALTER TABLE typed_orders MODIFY COMMENT " + Literals.of(earlier));

    shop.apply(file);
    follow();

    assertThat(shop.read("labels, changed_to"))
        .containsExactlyInAnyOrder("[NULL] [NULL]", "[NULL] ['Done']");
    assertAuditPasses();
  }

  @ParameterizedTest
  @CsvSource({"dependabot_alert, severity", "code_scanning_alert, rule_severity"})
  void theExamplesOfAnAlertFitItsModel(String type, String severity) throws IOException {
    GITHUB.stream()
        .filter(example -> example.eventType().equals(type))
        .forEach(example -> store("github", example));
    shop.apply("model: github." + type);

    assertThat(shop.read("repository_id, number, state, created_at, " + severity))
        .isNotEmpty()
        .noneMatch(row -> row.contains("NULL"));
    assertThat(shop.run("SELECT unfit FROM typed_orders WHERE unfit != ''")).isEmpty();
  }

  @Test
  void anIssueThatBecomesConfidentialLosesItsChangedLabelsButNotItsStatuses() throws IOException {
    String update =
        """
        {"timestamp": %d, "changelog": {"items": [{"field": "labels", "toString": "Hole"}, {"field": "status", "toString": "Done"}]},
         "issue": {"id": "1", "key": "A-1", "fields": {"created": "2026-03-02T08:00:00Z", "project": {"id": "1", "key": "A"}, "security": %s}}}""";
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    for (String level : List.of("null", "{\"id\": \"7\"}")) {
      Instant at = Instant.parse("2026-03-02T09:00:00Z").plusSeconds(++events);
      database
          .events()
          .add(
              new EventIdentity("acme", "jira", "e" + events),
              "jira:issue_updated",
              update.formatted(at.toEpochMilli(), level),
              at);
    }
    database.events().flush();
    shop.apply(TypedTableDraft.of(Models.named("jira.change").orElseThrow()));
    assertThat(shop.read("to_values, to_labels"))
        .containsExactly("['Done'] ['Hole']", "['Done'] [NULL]");

    new ConfidentialRowCleaner(shop.writer()).run(FeedPosition.read(shop.writer()));

    assertThat(shop.read("to_values, to_labels").toString())
        .contains("Done")
        .doesNotContain("Hole");
    assertAuditPasses();
    assertThat(shop.apply("model: jira.change")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          path: a, where: [{b: [c]}]        | give the path a *
          path: a.*, where: [{b: []}]       | paths with their values
          path: a.*, where: [{b.*: [c]}]    | without *
          path: a, orgs: [My Company]       | my-company
          path: issue.fields.customfield_*  | needs .* after
          """)
  void aSelectionThatCannotWorkIsRefused(String settings, String error) throws IOException {
    assertThat(shop.apply("source: jira\ncolumns:\n  a: {type: String, " + settings + "}"))
        .contains("columns.a", error);
  }

  @Test
  void aJiraIssueKeepsItsValuesAmongCommentsAndShortUpdates() throws IOException {
    store("jira", jira("cloud_resolved"));
    shop.apply(draft("jira", "issue"));
    store("jira", jira("cloud_comment_created"));
    String later = "{'timestamp': 1772449000000, 'issue': {'id': '20001', 'fields': {%s}}%s}";
    store("jira", "comment_deleted", later.formatted("", ", 'comment': {'id': '30001'}"));
    store("jira", "jira:issue_updated", later.formatted("'priority': {'name': 'High'}", ""));
    follow();

    assertThat(shop.current("id, key, status_name, priority_name, resolution_name, created"))
        .containsExactly("20001 GEAR-1 Open High Done 2026-03-02 08:00:00.123");
    assertThat(shop.read("*").toString()).doesNotContain("Ada", "squeaks");

    store("jira", "jira:issue_updated", later.formatted("'resolution': null", ""));
    follow();
    assertThat(shop.current("priority_name, resolution_name")).containsExactly("High NULL");

    store("jira", "jira:issue_deleted", later.formatted("", ""));
    follow();
    assertThat(shop.current("id")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "comment, comment_created, comment_deleted",
    "worklog, worklog_updated, worklog_deleted",
    "sprint, sprint_started, sprint_deleted",
    "version, jira:version_released, jira:version_deleted"
  })
  void aJiraDraftKnowsTheKeyAndTheDeletion(String object, String type, String deletion)
      throws IOException {
    String body = "{'timestamp': 1772445600000, 'issue': {'id': '9'}, '%s': {'id': '%d'}}";
    store("jira", type, body.formatted(object, 1));
    String draft = draft("jira", object);
    store("jira", deletion, body.formatted(object, 2));
    store("jira", type, body.formatted(object, 2));
    store("jira", type, body.formatted(object, 3));
    shop.apply(draft);

    assertThat(shop.current("id")).containsExactly("1", "3");
  }

  @Test
  void theKeyOfAnotherObjectIsTheProvidersOrNone() throws IOException {
    store("github", example("watch", "started"));
    store(
        "gitlab",
        "merge_request",
        """
        {'project': {'id': 1, 'a': 1, 'b': 1, 'c': 1, 'd': 1, 'e': 1},
         'object_attributes': {'id': 5, 'action': 'open', 'title': 'Call Ada'}}""");

    assertThat(draft("github", "watch")).contains("There is no key").doesNotContain("\nkey:");
    shop.apply(draft("gitlab", "merge_request"));
    assertThat(shop.current("id")).containsExactly("5");
    assertThat(shop.read("*").toString()).doesNotContain("Ada");
  }

  private void assertAuditPasses() {
    TableComparison.Scope all =
        new TableComparison.Scope(Instant.now(), Optional.empty(), List.of());
    assertThat(new TypedTableAuditor(shop.writer(), table(), all).compareRows().examples())
        .isEmpty();
    assertThat(shop.auditAggregates()).isEmpty();
  }

  private TypedTable table() {
    return TypedTables.list(shop.writer()).get(0);
  }

  private void follow() {
    shop.catchUp(shop.newUpdater());
  }

  private String draft(String source, String object) {
    return TypedTableDraft.of(
        shop.writer(), DraftScope.ofObject(shop.writer(), source, Optional.of(object)), List.of());
  }

  private static Example example(String type, String action) {
    return GITHUB.stream()
        .filter(example -> example.eventType().equals(type))
        .filter(example -> example.body().path("action").asText().equals(action))
        .map(example -> new Example(type, example.body().deepCopy()))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isAboutAPullRequest(Example example) {
    return example.body().path("issue").has("pull_request");
  }

  /** Makes an event from its action and its object's fields, such as "closed closed_at=9". */
  private static Example event(String type, String object, String description) {
    String[] words = description.split("[ =]", -1);
    Instant start = Instant.parse("2026-03-02T09:00:00Z");
    ObjectNode body = JSON.createObjectNode().put("action", words[0]);
    body.putObject("pull_request").put("updated_at", start.toString());
    ObjectNode fields = body.putObject(object).put("id", 1).put("run_attempt", 1);
    for (int i = 1; i < words.length; i += 2) {
      String value = words[i + 1];
      fields.put(
          words[i],
          words[i].endsWith("_at") ? start.plusSeconds(Long.parseLong(value)).toString() : value);
    }
    return new Example(type, body);
  }

  private static Example jira(String name) throws IOException {
    ObjectNode body = (ObjectNode) JSON.readTree(Bodies.own("jira/" + name));
    return new Example(body.path("webhookEvent").asText(), body);
  }

  /** All events of all jobs have the same time. */
  private void storeJob(int id, String action) throws IOException {
    String time = "'2026-03-02T09:00:00Z'";
    store(
        "github",
        "workflow_job",
        "{'action': '%s', 'workflow_job': {'id': %d, 'status': '%1$s', 'name': 'lint', 'created_at': %s, 'started_at': %<s, 'completed_at': %s}}"
            .formatted(action, id, time, action.equals("completed") ? time : "null"));
  }

  private void store(String source, String type, String body) throws IOException {
    store(source, new Example(type, JSON.readTree(body.replace('\'', '"'))));
  }

  /**
   * Stores an event with the action and the time that the job gives it, received after all others.
   */
  private void store(String source, Example example) {
    NormalizedEvent event = Bodies.normalize(source, example.eventType(), example.bytes());
    String insert =
        """
        INSERT INTO normalized_events (org, source, event_type, action, repo_id, event_id, payload_time, event_time, received_at, version, payload, ingest_block)
        SELECT 'acme', {source:String}, {type:String}, {action:String}, {repo:UInt64}, toString({number:UInt32}),
            {time:DateTime64(3, 'UTC')} AS time, time, toDateTime('2026-03-02 12:00:00') + {number:UInt32}, 1, {payload:String}, generateUUIDv7()""";
    shop.writer()
        .execute(
            Sql.of(insert)
                .bindAll(
                    Map.of(
                        "source", source,
                        "type", example.eventType(),
                        "action", event.subject().action(),
                        "repo", event.subject().repoId(),
                        "number", ++events,
                        "time", event.time().eventTime(),
                        "payload", example.body().toString())));
  }
}
