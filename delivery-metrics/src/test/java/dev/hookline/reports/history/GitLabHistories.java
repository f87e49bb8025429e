package dev.hookline.reports.history;

/** Test histories with GitLab's merge requests, pipelines, deployments and issues. */
final class GitLabHistories {

  private GitLabHistories() {}

  static void addTo(Histories histories) {
    histories.add("a merge request has all parts of the lead time", GitLabHistories::leadTime);
    histories.add("an edit does not move the end of a merge request", GitLabHistories::closed);
    histories.add("a pipeline has its last result", GitLabHistories::pipelines);
    histories.add(
        "a GitLab incident fails only GitLab's deployment of the named id",
        GitLabHistories::incident);
  }

  private static void leadTime(GoldenHistory h) {
    GitLabProject api = new GitLabProject(h);
    api.push("1 08:00", "main", "a1", "1 07:00");
    api.push("2 08:30", "cart", "b1", "2 08:00");
    api.push("2 08:40", "cart", "a1", "1 07:00");
    api.mergeRequest("2 09:00", "open", "opened", "{}");
    api.mergeRequest("2 10:00", "update", "opened", "{'draft':{'previous':true,'current':false}}");
    api.note("2 10:10", 1, GitLabProject.BOT);
    api.note("2 10:20", 2, GitLabProject.AUTHOR);
    api.note("2 11:00", 3, GitLabProject.REVIEWER);
    api.approve("2 12:00", "approval");
    api.approve("2 12:01", "approved");
    api.mergeRequest("2 13:00", "merge", "merged", "{}");
    api.push("2 13:00", "main", "b1", "2 08:00");
    api.deployment("2 13:30", 1, "success", "a1");
    api.deployment("2 13:40", 2, "failed", "b1");
    api.deployment("2 13:55", 3, "running", "b1");
    api.deployment("2 14:00", 3, "success", "b1");
    api.mergeRequest("3 09:00", "update", "merged", "{}");
    h.expect(
        "SELECT author_login, first_commit_at, ready_at, first_review_at, approved_at, reviews,"
            + " merged_at, deployed_at, link_method, lead_seconds, additions FROM v_pull_requests",
        "ada 2 08:00 2 10:00 2 11:00 2 12:00 1 2 13:00 2 14:00 commit 21600 -");
    h.expect(
        "SELECT created_at, state, counted FROM v_deployments ORDER BY 1",
        "2 13:30 success true",
        "2 13:40 failure false",
        "2 13:55 success true");
  }

  private static void closed(GoldenHistory h) {
    GitLabProject api = new GitLabProject(h);
    api.mergeRequest("2 09:00", "open", "opened", "{}");
    api.mergeRequest("2 10:00", "close", "closed", "{}");
    api.mergeRequest("2 11:00", "update", "closed", "{}");
    h.expect(
        "SELECT state, created_at, closed_at, merged_at FROM v_pull_requests",
        "closed 2 09:00 2 10:00 -");
  }

  private static void pipelines(GoldenHistory h) {
    GitLabProject api = new GitLabProject(h);
    api.pipeline("2 09:01", 1, "running");
    api.pipeline("2 09:05", 1, "failed");
    api.pipeline("2 09:10", 1, "success");
    api.pipeline("2 09:05", 2, "failed");
    api.pipeline("2 09:01", 3, "running");
    h.expect(
        "SELECT workflow, event, conclusion, run_seconds FROM v_workflow_runs ORDER BY run_id, attempt",
        "pipeline pull_request failure 300",
        "pipeline pull_request success 300",
        "pipeline pull_request failure 300",
        "pipeline pull_request - -");
  }

  private static void incident(GoldenHistory h) {
    GitLabProject api = new GitLabProject(h);
    long id = h.deploy("2 10:00", h.push("2 09:00")).id();
    api.deployment("2 11:00", id, "success", "a1");
    api.deployment("2 12:00", id + 1, "success", "b1");
    api.incident("3 09:00", "open", "opened", "");
    api.incident("3 10:00", "close", "closed", "");
    api.incident("3 11:00", "reopen", "opened", "");
    api.incident("3 12:00", "close", "closed", "");
    api.incident("3 13:00", "update", "closed", "deployment: " + id);
    h.expect(
        "SELECT issue_key, labels, assignee_id, due_at, resolved_at, reopen_count FROM v_issues",
        "group/api#5 ['api'] 2 9 00:00 3 12:00 1");
    h.expect(
        "SELECT source, failed, recovered_at FROM v_deployments ORDER BY created_at",
        "github false -",
        "gitlab true 3 12:00",
        "gitlab false -");
  }
}
