package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.deletion.Selection;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.model.Account;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.FluxReportIds;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.ObjectTypes;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import dev.hookline.model.Tag;
import dev.hookline.model.WorkflowRun;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.provider.Bodies;
import dev.hookline.schema.EventLoader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FactStoreIT extends FactStoreFixture {

  @Test
  void theTablesFitTheRecordsAndKeepBlockNumbers() {
    for (FactTable table : FactTable.ALL) {
      String columns = table.columnNames() + ", scope, row_id, version, writer, is_deleted";
      assertThat(
              run(
                  "SELECT name FROM system.columns WHERE database = currentDatabase() AND table = '%s'"
                      .formatted(table.name())))
          .containsExactlyInAnyOrder(columns.split(", ", -1));
    }
    assertThat(
            run(
                "SELECT name FROM system.tables WHERE database = currentDatabase()"
                    + " AND engine_full LIKE '%enable_block_number_column = 1%'"))
        .containsAll(ObjectTypes.all().stream().map(type -> type.table()).toList());
    assertThat(ObjectTypes.all().stream().map(type -> type.table()))
        .filteredOn(table -> InputTable.ALL.stream().noneMatch(input -> input.name().equals(table)))
        .as("only the views of objects read it")
        .containsExactly("part_changes");
  }

  @Test
  void aCloneJoinsItsProvidersRepositoryAndStaysThereAfterARename() {
    Origin git = new Origin("acme", "git", "import", 1);
    String deployments = "SELECT repo_id, repo_name, deployment_id FROM fact_deployments FINAL";
    insert(new Repository(git, 90, "acme/lib", "main"), new Tag(git, 90, "v1", "abc1234", TIME));
    store.update();
    assertThat(run(deployments)).containsExactly("90\tacme/lib\tv1");

    insert(repository("acme/lib"), repository("acme/sdk"));
    assertThat(store.catchUp()).isEmpty();

    assertThat(run(deployments)).containsExactly("7\tacme/sdk\tv1");
    assertCurrent();
  }

  @Test
  void theWorkflowThatDeploysIsReadForARepositoryThatTheCatalogKnowsByAFormerName() {
    catalog(
        """
        {"deployments": [{"by": "workflow", "name": "Ship", "repository": "acme/shop"}]}""");
    insert(repository("acme/store"));
    store.update();
    insert(
        new WorkflowRun(
            origin(),
            7,
            40,
            1,
            "Ship",
            0,
            "",
            "push",
            "main",
            "a".repeat(40),
            "completed",
            "success",
            TIME,
            TIME,
            null,
            null,
            "",
            0));
    store.update();

    assertThat(run("SELECT repo_name, deployment_id FROM fact_deployments FINAL"))
        .containsExactly("acme/store\t40");
    assertCurrent();
  }

  @Test
  void aCorrectionEndsWhenAnotherScopeGetsADeploymentWithItsId() {
    String failed = "SELECT repo_id FROM fact_deployments FINAL WHERE failed";
    catalog(
        """
        {"deployments": [{"by": "tag"}],
         "corrections": [{"deployment": "v1", "failed": "true", "why": "A flag"}]}""");
    insert(new Tag(origin(), 7, "v1", "abc1234", TIME));
    store.update();
    assertThat(run(failed)).containsExactly("7");

    insert(new Tag(origin(), 8, "v1", "def1234", TIME));
    assertThat(store.catchUp()).isEmpty();

    assertThat(run(failed)).isEmpty();
    assertCurrent();
  }

  @Test
  void aNewWordForDroppedWorkAppliesToStoredIssues() {
    run(
        """
        INSERT INTO issues (org, source, id, repo_id, issue_key, category, resolution)
        VALUES ('acme', 'jira', 2, 9, 'WEB-1', 'done', 'Not Required')""");
    store.update();
    catalog("{\"issues\": {\"dropped\": [\"Not Required\"]}}");
    assertThat(store.catchUp()).isEmpty();

    assertThat(run("SELECT why_not FROM fact_issues FINAL WHERE id = 2"))
        .containsExactly("closed as not planned");
  }

  @Test
  void publishedExamplesGiveFactsThatAreWrittenOnce() {
    EventLoader rows = new EventLoader(writer);
    for (Bodies.Example example : Bodies.githubExamples()) {
      EventIdentity identity = new EventIdentity("examples", "github", "e" + ++version);
      rows.addObjects(
          Bodies.normalize(identity, example.eventType(), example.bytes(), TIME).objects());
    }
    rows.flush();
    assertThat(store.catchUp()).isEmpty();
    String count = "SELECT count() FROM %s FINAL";
    for (String table : List.of("pull_requests", "workflow_runs")) {
      assertThat(run(count.formatted("fact_" + table)))
          .as(table)
          .isEqualTo(run(count.formatted(table)))
          .doesNotContain("0");
    }
    assertThat(run(count.formatted("fact_issues")))
        .isEqualTo(run(count.formatted("issues") + " WHERE NOT deleted"));
    assertCurrent();
  }

  @Test
  void onlyAChangedScopeIsComputedEvenAfterAMerge() {
    store.update();
    assertThat(steps).isSubsetOf("insert");
    insert(issue(2, 8, "other"));
    store.update();
    steps.clear();
    insert(repository("acme/shop"), issue(3, 8, "third"));
    run("OPTIMIZE TABLE issues FINAL");
    String before = run("SELECT toString(now64(3, 'UTC'))").get(0);
    store.update();

    assertThat(steps).containsOnly("issues/github/8", "insert");
    assertThat(run("SELECT uniqExact(version) FROM fact_issues FINAL"))
        .as("issue 2 was not written again")
        .containsExactly("3");
    assertThat(run("SELECT max(current_at) >= '%s' FROM fact_progress".formatted(before)))
        .containsExactly("1");
  }

  @Test
  void anIssueThatMovesLeavesItsProjectAndKeepsItsHistory() {
    insert(issue(1, 8, "moved"));
    store.update();
    insert(new IssueTransition(origin(), 7, 1, TIME, "status", "open", "closed", "", "", "done"));
    store.update();

    assertThat(run(TITLES)).containsExactly("moved");
    assertThat(run("SELECT scope FROM fact_issue_transitions FINAL"))
        .containsExactly("issues/github/8");
    assertCurrent();
  }

  @Test
  void aCatalogANameAndAnAccountChangeOlderFacts() {
    insert(deployment("blue"), new Account(origin(), "5", "ann", "human"));
    store.update();
    String deployments = "SELECT repo_name, is_production FROM fact_deployments FINAL";
    assertThat(run(deployments)).containsExactly("acme/shop\tfalse");

    catalog("{\"production\": [\"blue\"], \"teams\": {\"web\": [\"github:bob\"]}}");
    store.update();
    assertThat(run(deployments)).containsExactly("acme/shop\ttrue");

    insert(repository("acme/store"), new Account(origin(), "5", "bob", "human"));
    store.update();
    assertThat(run(deployments)).containsExactly("acme/store\ttrue");
    assertThat(run("SELECT team, person FROM fact_teams FINAL")).containsExactly("web\tgithub:5");
    assertCurrent();
  }

  @Test
  void incidentsAndWorkflowsReachTheirDeliveryScope() {
    catalog("{\"deployments\": [{\"by\": \"workflow\", \"name\": \"ship\"}]}");
    store.update();
    Instant end = TIME.minusSeconds(60);
    insert(
        new WorkflowRun(
            origin(),
            7,
            3,
            1,
            "ship",
            0,
            "",
            "push",
            "main",
            "a".repeat(40),
            "completed",
            "success",
            end,
            end,
            null,
            null,
            "",
            0));
    store.update();
    String deployments = "SELECT deployment_id, incidents FROM fact_deployments FINAL";
    assertThat(run(deployments)).containsExactly("3\t0");

    insert(issue(1, 7, "down", "Incident"));
    store.update();
    assertThat(run(deployments)).containsExactly("3\t1");

    insert(issue(1, 7, "no outage after all"));
    store.update();
    assertThat(run(deployments)).containsExactly("3\t0");
    assertCurrent();
  }

  @Test
  void deletedObjectsLoseTheirFacts() {
    insert(issue(2, 8, "other"));
    store.update();
    run("ALTER TABLE issues DELETE WHERE id = 1 SETTINGS mutations_sync = 2");
    store.update();

    assertThat(run(TITLES)).containsExactly("other");
    run("TRUNCATE TABLE issues");
    insert(issue(3, 9, "third"));
    store.update();
    assertThat(run(TITLES)).containsExactly("third");
  }

  @Test
  void aDeletedOrganisationLeavesNoFactsAndNoProgress() {
    Sweeper sweeper = new Sweeper(writer, ErasureConfig.NONE, OutboxConfig.NONE);
    run("INSERT INTO events_by_hour (org, source) VALUES ('acme', 'github')");
    sweeper.deletions().delete(sweeper.deletions().preview(Selection.of("acme"), () -> {}));

    sweeper.sweep(step -> store.update());
    store.update();
    sweeper.sweep(step -> {});
    store.update();

    assertThat(run(TITLES)).isEmpty();
    assertThat(run("SELECT org FROM fact_progress WHERE org != ''")).isEmpty();
  }

  @Test
  void reportsOfTheApiGiveFactsUntilTheyAreVoid() {
    insert(report("success"));
    store.update();
    insert(
        new IncidentReport(
            apiOrigin(), "i1", "billing", "down", "", TIME.plusSeconds(60), null, "", false, ""));
    store.update();
    assertThat(run("SELECT service, repo_id, method, counted, failure FROM v_deployments"))
        .containsExactly("billing\t0\tapi\ttrue\tincident");
    assertThat(run("SELECT incident_id, deployment_id FROM v_incidents")).containsExactly("i1\td1");

    insert(report("void"));
    store.update();
    assertThat(run("SELECT deployment_id FROM v_deployments WHERE counted")).isEmpty();
    assertThat(run("SELECT counted FROM v_incidents")).containsExactly("false");
    assertCurrent();
  }

  @Test
  void anIssueRecomputesTheChangesOfARepositoryWithCommits() {
    run(
        """
        INSERT INTO pushes (org, source, repo_id, event_id, ref, on_default_branch, after_sha)
        VALUES ('acme', 'github', 7, 'p', 'main', true, 'a')""");
    run(
        """
        INSERT INTO commits (org, source, repo_id, event_id, sha, pull_request_numbers)
        VALUES ('acme', 'github', 7, 'p', 'a', ['5'])""");
    store.update();
    assertThat(run("SELECT why_not FROM v_changes")).containsExactly("pull request not seen");

    insert(issue(5, 7, "named"));
    store.update();

    assertThat(run("SELECT why_not FROM v_changes")).containsExactly("not deployed yet");
  }

  @Test
  void smallScopesStayFreshWhileALargeOneIsComputed() {
    String progress = "SELECT max(current_at) > '%s' FROM fact_progress";
    FactStore[] both = new FactStore[1];
    both[0] =
        store(
            step -> {
              if (step.equals("issues/github/9")) {
                insert(issue(1, 7, "meanwhile"));
                both[0].update();
                steps.addAll(run(TITLES));
              }
            });
    both[0].update();
    // Deleted issues are read, but give no rows to write.
    issues("9", Backlog.MAX_BATCH_OBJECTS, true);
    insert(issue(2, 9, "large"));
    String inserted = run("SELECT toString(now64(3, 'UTC'))").get(0);
    both[0].update();
    assertThat(run(TITLES)).containsExactly("first");
    both[0].updateLarge();

    assertThat(steps).containsExactly("meanwhile");
    assertThat(run(TITLES)).containsExactly("meanwhile", "large");
    assertThat(run(progress.formatted(inserted)))
        .as("published before it was done")
        .containsExactly("0");
  }

  @Test
  void aNewObjectGoesAheadOfTheComparisonAfterAStart() {
    issues("100 + number", 600, false);
    store(
            step -> {
              if (steps.isEmpty()) {
                insert(issue(2, 8, "new"));
              }
              steps.add(step);
            })
        .update();

    steps.removeIf("insert"::equals);
    assertThat(steps).hasSizeGreaterThan(600);
    assertThat(steps.indexOf("issues/github/8")).as("right after the first batch").isEqualTo(200);
  }

  @Test
  void anOrganisationTakesTurnsWithABusyOneAndHasItsOwnProgress() {
    issues("100 + number", 600, false);
    String progress = "SELECT org FROM fact_progress FINAL WHERE current_at > '2026-01-01'";
    List<String> currentMeanwhile = new ArrayList<>();
    run("TRUNCATE TABLE fact_progress");
    run("INSERT INTO issues (org, source, repo_id, id) VALUES ('quiet', 'jira', 1, 1)");

    store(
            step -> {
              if (step.startsWith("issues/") && steps.add(step) && steps.size() == 400) {
                currentMeanwhile.addAll(run(progress));
              }
            })
        .update();

    assertThat(steps.indexOf("issues/jira/1")).isBetween(0, 200);
    assertThat(currentMeanwhile).containsExactly("quiet");
    assertThat(run(progress)).containsExactlyInAnyOrder("", "acme", "quiet");
  }

  @Test
  void aSweepOfAnErasureChangesOnlyTheScopesOfItsRows() {
    insert(issue(2, 8, "by ann"));
    store.update();
    String block = run("SELECT _block_number FROM issues WHERE id = 2").get(0);
    steps.clear();

    run(
        """
        ALTER TABLE issues UPDATE title = 'by somebody'
        WHERE id = 2 AND 'erasure changed rows from block %s' != '' SETTINGS mutations_sync = 2"""
            .formatted(block));
    store.update();

    assertThat(run(TITLES)).containsExactly("first", "by somebody");
    assertThat(steps).containsOnly("issues/github/8", "insert");
  }

  @Test
  void repeatsOfFluxCostNoComputationUntilALateEventMakesOneARollback() {
    insert(reconciled(0, "aaaaaaa"));
    assertThat(store.catchUp()).isEmpty();
    steps.clear();
    insert(reconciled(20, "aaaaaaa"), reconciled(30, "aaaaaaa"));
    store.update();
    assertThat(steps).isEmpty();

    insert(reconciled(10, "bbbbbbb"), report("success"));
    assertThat(store.catchUp()).isEmpty();

    assertThat(
            run(
                "SELECT method, sha, is_rollback FROM fact_deployments FINAL ORDER BY method, created_at"))
        .containsExactly(
            "api\t\\N\tfalse",
            "flux\taaaaaaa\tfalse",
            "flux\tbbbbbbb\tfalse",
            "flux\taaaaaaa\ttrue");
    assertCurrent();
  }

  private DeploymentReport reconciled(int second, String commit) {
    Instant at = TIME.plusSeconds(second);
    Origin origin = new Origin("acme", "flux", "e" + ++version, version);
    String id = FluxReportIds.id("0123456789ab", at);
    return new DeploymentReport(
        origin, id, "cart", "", commit, "prod", "success", at, "", "", Instant.EPOCH);
  }

  private Origin apiOrigin() {
    return new Origin("acme", "api", "e" + ++version, version);
  }

  private DeploymentReport report(String status) {
    return new DeploymentReport(
        apiOrigin(), "d1", "billing", "", "", "production", status, TIME, "", "", Instant.EPOCH);
  }
}
