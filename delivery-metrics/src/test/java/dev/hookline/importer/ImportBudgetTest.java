package dev.hookline.importer;

import static dev.hookline.clients.JsonObjects.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.importer.fake.FakeHistoryServer;
import dev.hookline.importer.fake.GitLabProjects;
import dev.hookline.importer.fake.GitLabWebhooks;
import dev.hookline.importer.fake.RecordedApi;
import dev.hookline.importer.github.GitHubImport;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Counts the API requests of a large organisation's import, without storing anything. All
 * repositories are alike, so a few stand in for 200. delivery-metrics/docs/metric-limits.md has the
 * option for all 200.
 */
@Tag("bulk")
class ImportBudgetTest {
  private static final int REPOSITORIES = Integer.getInteger("import.repositories", 2);
  private static final int BUDGET_PER_HOUR = 5_000 * REPOSITORIES / 200;
  private static final Instant END = Instant.parse("2026-06-01T00:00:00Z");
  private static final JsonNode ADA =
      object("id", 1, "databaseId", 1, "login", "ada", "type", "User", "__typename", "User");
  private static final Catalog CATALOG =
      Catalog.of(
          Map.of(
              "deployments",
              List.of(
                  Map.of("by", "deployment_status"), Map.of("by", "workflow", "name", "Deploy"))));

  private final Map<String, JsonNode> current = new HashMap<>();
  private final Map<String, Integer> sent = new TreeMap<>();

  @Test
  void doraFitsIntoOneHourAndEverythingButTheJobsIntoFour() {
    ObjectNode listed = object();
    for (int id = 1; id <= REPOSITORIES; id++) {
      listed.set("acme/" + id, object("id", id, "pushed_at", END));
    }
    try (FakeHistoryServer server = new FakeHistoryServer(END.plus(Duration.ofDays(2)))) {
      RecordedApi api = new RecordedApi(server, object("repos", listed), this::repository);
      server.fault = api;
      ImportPlan plan =
          GitHubImport.plan(
              server.client(System.out::println), List.of(), Instant.EPOCH, /* jobs= */ false);
      List<ImportPlan.Step> dora =
          plan.steps().stream()
              .takeWhile(step -> !step.name().startsWith("review comments"))
              .toList();

      run(plan, dora, Instant.EPOCH, CATALOG);
      assertThat(cost("DORA", api)).isLessThan(BUDGET_PER_HOUR);
      assertThat(sent)
          .containsEntry("pull_request", 200 * REPOSITORIES)
          .containsEntry("deployment_status", 300 * REPOSITORIES)
          .containsEntry("workflow_run", 150 * REPOSITORIES);

      sent.remove("workflow_run");
      run(plan, plan.steps().subList(dora.size(), plan.steps().size()), Instant.EPOCH, CATALOG);
      assertThat(cost("all but the jobs", api)).isLessThan(4 * BUDGET_PER_HOUR);
      assertThat(sent)
          .containsEntry("workflow_run", 1_530 * REPOSITORIES)
          .containsEntry("issue_comment", 400 * REPOSITORIES);

      api.restRequests.set(0);
      api.graphQlPoints.set(0);
      run(plan, plan.steps(), END.plus(Duration.ofDays(1)), CATALOG);
      assertThat(cost("a repeated import", api)).isLessThan(BUDGET_PER_HOUR / 2);
    }
  }

  @Test
  void doraOfAGitLabGroupFitsIntoOneHour() {
    try (FakeHistoryServer server = new FakeHistoryServer(END.plus(Duration.ofDays(2)))) {
      GitLabProjects gitlab = new GitLabProjects(server);
      List<Webhook> history = new ArrayList<>();
      SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, history::add);
      for (int i = 0; i < REPOSITORIES; i++) {
        workOnProject(acme.repository("team/" + i), acme.user("ada"), acme.user("grace"));
        GitLabWebhooks.of(history).forEach(gitlab::apply);
        history.clear();
      }
      ImportPlan plan = gitlab.plan(/* jobs= */ false);

      run(
          plan,
          plan.steps().stream().takeWhile(step -> !step.name().startsWith("pipelines")).toList(),
          Instant.EPOCH,
          Catalog.DEFAULT);
      System.out.printf("DORA of %s projects: %s requests%n", REPOSITORIES, server.requests);
      assertThat(server.requests.getAndSet(0)).isLessThan(BUDGET_PER_HOUR);
      assertThat(sent)
          .containsEntry("merge_request", 300 * REPOSITORIES)
          .containsEntry("push", 200 * REPOSITORIES)
          .containsEntry("deployment", 150 * REPOSITORIES)
          .containsEntry("issue", 20 * REPOSITORIES);

      run(plan, plan.steps(), END.plus(Duration.ofDays(1)), Catalog.DEFAULT);
      System.out.printf("a repeated import: %s requests%n", server.requests);
      assertThat(server.requests.get()).isLessThan(BUDGET_PER_HOUR / 2);
    }
  }

  /** Makes 100 merge requests with 3 pushes each, 150 deployments and 10 incidents. */
  private static void workOnProject(SimulatedRepository project, User author, User reviewer) {
    for (int i = 0; i < 100; i++) {
      Instant at = END.minus(Duration.ofDays(100 - i));
      String branch = "topic-" + i;
      for (int push = 0; push < 3; push++) {
        project.push(author, at, branch, project.commit(author, at, "app.txt"));
      }
      SimulatedPullRequest request = project.pullRequest(author, at, branch);
      request.review(reviewer, at.plusSeconds(60), "approved");
      request.merge(author, at.plusSeconds(120), SimulatedPullRequest.MergeMethod.MERGE);
      Instant later = at.plusSeconds(180);
      project.deleteBranch(author, later, branch);
      project.deploy(later, "staging", project.head()).status(later, "success");
      if (i % 2 == 0) {
        project.deploy(later, "production", project.head()).status(later, "success");
      }
      if (i % 10 == 0) {
        project.issue(author, later, "Incident").close(author, later.plusSeconds(600));
      }
    }
  }

  private static int cost(String what, RecordedApi api) {
    System.out.printf(
        "%s of %s repositories: %s REST requests, %s GraphQL points%n",
        what, REPOSITORIES, api.restRequests, api.graphQlPoints);
    return Math.max(api.restRequests.get(), api.graphQlPoints.get());
  }

  private void run(
      ImportPlan plan, List<ImportPlan.Step> steps, Instant changedSince, Catalog catalog) {
    MissingEventSender events =
        new MissingEventSender(
            "acme",
            plan.keys(),
            TestImport.nothingStored(plan.keys()),
            END.plus(Duration.ofDays(2)),
            delivery -> sent.merge(delivery.eventType(), 1, Integer::sum),
            () -> {});
    List<String> skipped = new ArrayList<>();
    events.begin(new StepRun(catalog, changedSince, skipped::add));
    steps.forEach(step -> step.work().accept(events));
    assertThat(skipped).isEmpty();
  }

  /**
   * Generates the API lists of a repository, newest first. Only one repository is kept in memory.
   */
  private JsonNode repository(String name) {
    if (!current.containsKey(name)) {
      long repository = Long.parseLong(name.substring("acme/".length()));
      ObjectNode lists =
          object(
              "workflows",
              List.of(object("id", 1, "name", "Deploy"), object("id", 2, "name", "CI")));
      IntStream.range(0, 100).forEach(i -> addPullRequest(lists, repository, i));
      IntStream.range(0, 150)
          .forEach(i -> addDeployment(lists, name, repository * 10_000 + i, at(i, 150)));
      IntStream.range(0, 1_500).forEach(i -> addRun(lists, repository * 10_000 + i, at(i, 1_500)));
      IntStream.range(0, 10)
          .forEach(
              i ->
                  add(
                      lists,
                      "issues",
                      item(repository * 10_000 + 200 + i, at(i, 10))
                          .put("number", 200 + i)
                          .put("state", "open")
                          .setAll(
                              object(
                                  "labels",
                                  List.of(object("name", i == 0 ? "incident" : "bug"))))));
      current.clear();
      current.put(name, lists);
    }
    return current.get(name);
  }

  /** Adds a merged pull request with two commits, and four comments of each kind. */
  private static void addPullRequest(ObjectNode lists, long repository, int i) {
    long id = repository * 10_000 + i;
    Instant at = at(i, 100);
    add(
        lists,
        "pulls",
        object(
            "fullDatabaseId",
            id,
            "number",
            i + 1,
            "closed",
            true,
            "createdAt",
            at,
            "updatedAt",
            at,
            "closedAt",
            at,
            "mergedAt",
            at,
            "headRefName",
            "f" + i,
            "baseRefName",
            "main",
            "mergeCommit",
            object("oid", "c" + 3 * i),
            "author",
            ADA));
    add(
        lists,
        "activity",
        object("before", "c" + (3 * i + 3), "after", "c" + 3 * i, "timestamp", at));
    for (int commit = 3 * i; commit < 3 * i + 3; commit++) {
      add(
          lists,
          "commits",
          object(
              "sha",
              "c" + commit,
              "parents",
              List.of(object("sha", "c" + (commit + 1))),
              "commit",
              object("author", object("date", at))));
    }
    add(lists, "issues", item(id, at).put("number", i + 1).set("pull_request", object()));
    for (int comment = 0; comment < 4; comment++) {
      add(lists, "comments", item(4 * id + comment, at).put("issue_url", "/" + (i + 1)));
      add(
          lists,
          "review_comments",
          item(4 * id + comment, at).put("pull_request_url", "/" + (i + 1)));
    }
  }

  private static void addDeployment(ObjectNode lists, String name, long id, Instant at) {
    add(
        lists,
        "deployments",
        item(id, at)
            .put("node_id", name + ":" + id)
            .put("sha", "c0")
            .put("ref", "main")
            .put("environment", "production"));
    add(lists.withObjectProperty("statuses"), "" + id, item(2, at).put("state", "success"));
    add(lists.withObjectProperty("statuses"), "" + id, item(1, at).put("state", "in_progress"));
  }

  /** Adds a workflow run. Every tenth run deploys, and every fiftieth is a re-run of CI. */
  private static void addRun(ObjectNode lists, long id, Instant at) {
    ObjectNode run =
        item(id, at).put("status", "completed").put("workflow_id", id % 10 == 0 ? 1 : 2);
    add(lists, "runs", run);
    if (id % 50 == 1) {
      lists.withObjectProperty("attempts").set(id + "/1", run.deepCopy());
      run.put("run_attempt", 2);
    }
  }

  private static ObjectNode item(long id, Instant at) {
    return object("id", id, "created_at", at, "updated_at", at, "user", ADA);
  }

  private static Instant at(int index, int count) {
    return END.minusSeconds(Duration.ofDays(90).toSeconds() * index / count);
  }

  private static void add(ObjectNode lists, String name, JsonNode item) {
    lists.withArrayProperty(name).add(item);
  }
}
