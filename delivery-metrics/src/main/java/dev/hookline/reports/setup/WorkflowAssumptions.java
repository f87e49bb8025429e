package dev.hookline.reports.setup;

import static dev.hookline.facts.catalog.CatalogDefaults.DEPLOYING_WORKFLOWS;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.setup.RuleAssumptions.Use;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists the workflows and jobs that count as deployments, and those that could. */
final class WorkflowAssumptions {

  /**
   * The share of a workflow's successful runs that must be on the default branch for a suggested
   * rule to be restricted to that branch. Below it, the workflow is assumed to be triggered by tags
   * or release branches.
   */
  private static final double MIN_SHARE_ON_DEFAULT_BRANCH = 0.2;

  /**
   * Counts the successful runs of each workflow, and of each job that the catalog names or whose
   * name suggests a deployment. Runs for pull requests are left out.
   */
  private static final String WORKFLOWS =
      """
      WITH runs AS (
        SELECT source, repo_id, run_id, attempt, workflow, branch, conclusion FROM workflow_runs FINAL
        WHERE org = {org:String} AND NOT startsWith(event, 'pull_request') AND workflow != ''
          AND updated_at >= {from:DateTime64(3, 'UTC')} AND updated_at < {to:DateTime64(3, 'UTC')}),
        branch = default_branch AND branch != '' OR default_branch = '' AND branch IN ('main', 'master') AS is_default
      SELECT repository, workflow, job, maxIf(branch, is_default) AS usual_branch,
             count() AS successes, countIf(is_default) AS on_default_branch
      FROM (
        SELECT source, repo_id, workflow, '' AS job, branch FROM runs WHERE conclusion = 'success'
        UNION ALL
        SELECT source, repo_id, workflow, job, branch FROM runs
        JOIN (SELECT DISTINCT source, repo_id, run_id, attempt, name AS job FROM workflow_jobs
              WHERE org = {org:String} AND conclusion = 'success' AND completed_at >= {from:DateTime64(3, 'UTC')}
                AND (multiSearchAny(lower(name), {texts:Array(String)}) OR has({jobs:Array(String)}, name))) AS jobs
        USING (source, repo_id, run_id, attempt)) AS successful
      JOIN (SELECT source, repo_id, name AS repository, default_branch, is_archived FROM repositories FINAL
            WHERE org = {org:String} ORDER BY version DESC, name DESC LIMIT 1 BY source, repo_id) AS named
      USING (source, repo_id)
      WHERE NOT is_archived
      GROUP BY repository, workflow, job
      ORDER BY multiSearchAny(lower(workflow), {texts:Array(String)}) OR job != '' DESC, successes DESC, repository, workflow, job
      LIMIT {limit:UInt32}
      """;

  private final AssumptionSource source;
  private final DeployedServices deployed;

  WorkflowAssumptions(AssumptionSource source, DeployedServices deployed) {
    this.source = source;
    this.deployed = deployed;
  }

  AssumptionList read() {
    List<String> countedJobs =
        source.catalog().deployments().stream().map(Catalog.Rule::job).distinct().toList();
    List<ResultRow> rows =
        source.rows(
            source
                .bind(WORKFLOWS)
                .bind("texts", DEPLOYING_WORKFLOWS.requiredTexts())
                .bind("jobs", countedJobs));
    RuleAssumptions assumptions = new RuleAssumptions(source, deployed);
    Map<List<String>, Patterns.Decision> hints = new HashMap<>();
    for (ResultRow row : rows) {
      List<String> names = List.of(row.text("workflow"), row.text("job"));
      add(
          row,
          hints.computeIfAbsent(names, unused -> hint(names.get(0), names.get(1))),
          assumptions);
    }
    return AssumptionList.of(
        "workflows",
        "Deploying workflows",
        "A workflow or job is a deployment only if the catalog names it."
            + " Tests, checks and runs for pull requests are not listed.",
        assumptions.toList(),
        rows);
  }

  /**
   * Returns whether the name of a workflow, or of its job if one is given, suggests a deployment.
   */
  static Patterns.Decision hint(String workflow, String job) {
    if (job.isEmpty()) {
      return DEPLOYING_WORKFLOWS.decide(List.of(workflow));
    }
    // The job's name must suggest a deployment. The workflow's name is checked too, because it may
    // name the target environment.
    boolean deploys =
        DEPLOYING_WORKFLOWS.matches(job) && DEPLOYING_WORKFLOWS.matches(workflow + " " + job);
    return new Patterns.Decision(deploys, DecidedBy.DEFAULT);
  }

  private void add(ResultRow row, Patterns.Decision hint, RuleAssumptions assumptions) {
    String repository = row.text("repository");
    String workflow = row.text("workflow");
    String job = row.text("job");
    String name = job.isEmpty() ? workflow : workflow + ", job " + job;
    Use use = new Use(name, "successful run", repository, row.number("successes"));
    Optional<Catalog.Rule> countingRule =
        assumptions.findRule(
            repository,
            rule ->
                rule.by() == Catalog.By.WORKFLOW
                    && rule.name().equals(workflow)
                    && rule.job().equals(job));
    if (countingRule.isPresent()) {
      assumptions.addCounted(use, countingRule.get());
      return;
    }
    boolean isOnDefaultBranch =
        row.number("on_default_branch") >= MIN_SHARE_ON_DEFAULT_BRANCH * use.count();
    boolean isLastResort =
        hint.decidedBy() == DecidedBy.NOBODY
            && isOnDefaultBranch
            && !deployed.deploying().contains(repository);
    if (hint.matches() || isLastResort) {
      ObjectNode rule = RuleAssumptions.rule("workflow", repository).put("name", workflow);
      if (!job.isEmpty()) {
        rule.put("job", job);
      }
      if (isOnDefaultBranch) {
        rule.put("branch", row.text("usual_branch"));
      }
      assumptions.addUncounted(use, hint.matches(), List.of(rule));
    }
  }
}
