package dev.hookline.reports.history;

import static dev.hookline.reports.history.GoldenHistory.at;

import dev.hookline.simulator.organisation.JiraIssue;
import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.JiraProject.Parent;
import dev.hookline.simulator.organisation.JiraStatus;
import dev.hookline.simulator.organisation.SimulatedIssue;
import dev.hookline.simulator.organisation.SimulatedWorkflowRun;
import java.time.Instant;
import java.util.List;

/** Test histories with issues of GitHub and Jira, and with workflow runs. */
final class IssueHistories {

  private static final String ISSUES =
      "SELECT category, resolved_at, reopen_count, lead_seconds FROM v_issues ORDER BY created_at";

  private IssueHistories() {}

  static void addTo(Histories histories) {
    addIssues(histories);
    addCountedIssues(histories);
    addEffort(histories);
    addIncidents(histories);
    addRuns(histories);
  }

  private static void addIssues(Histories histories) {
    histories.add(
        "an issue that was reopened twice is resolved by its last end",
        h -> {
          SimulatedIssue issue = h.shop.issue(h.ada, at("2 09:00"), "Bug");
          for (int day = 3; day <= 4; day++) {
            issue.close(h.bob, at(day + " 09:00"));
            issue.reopen(h.ada, at(day + " 10:00"));
          }
          issue.close(h.bob, at("5 09:00"));
          JiraIssue story =
              h.company.jiraProject("SHOP").issue(h.ada, at("2 10:00"), "Story", "High");
          for (int day = 3; day <= 4; day++) {
            story.resolve(h.bob, at(day + " 10:00"));
            story.reopen(h.ada, at(day + " 11:00"));
          }
          story.resolve(h.bob, at("5 10:00"));
          h.expect(ISSUES, "done 5 09:00 2 259200", "done 5 10:00 2 259200");
          h.expect(
              "SELECT issue_key, project, type, priority, assignee_id FROM v_issues ORDER BY created_at",
              h.org() + "/shop#1 " + h.org() + "/shop Bug - -",
              "SHOP-1 SHOP Story High -");
        });
    histories.add(
        "an open issue has no resolution",
        h -> {
          SimulatedIssue issue = h.shop.issue(h.ada, at("2 09:00"), null);
          issue.close(h.bob, at("2 10:00"));
          issue.reopen(h.ada, at("2 11:00"));
          h.expect(ISSUES, "new - 1 -");
        });
    histories.add(
        "a Jira workflow without resolutions resolves by its status",
        h -> {
          JiraIssue story =
              h.company.jiraProject("SHOP").issue(h.ada, at("2 09:00"), "Story", "High");
          story.transition(h.ada, at("2 10:00"), JiraStatus.IN_PROGRESS);
          story.transition(h.ada, at("2 13:00"), JiraStatus.DONE);
          story.assign(h.ada, at("4 09:00"), h.bob);
          h.expect(ISSUES, "done 2 13:00 0 14400");
          h.expect("SELECT assignee_id FROM v_issues", h.bob.accountId());
          h.expect(
              "SELECT from_name, from_category, to_category, from_seconds FROM v_issue_transitions ORDER BY at",
              "To Do new indeterminate 3600",
              "In Progress indeterminate done 10800");
          h.expectPanel(
              "time-in-status", "status, median_seconds", "In Progress 10800", "To Do 3600");
          h.expectExplanation("time-in-status", "value, why_not = ''", "3600 1", "10800 1");
        });
    histories.add(
        "the stays of a ticket that is put back are added up",
        h -> {
          JiraIssue story =
              h.company.jiraProject("SHOP").issue(h.ada, at("2 09:00"), "Story", "High");
          story.transition(h.ada, at("2 10:00"), JiraStatus.IN_PROGRESS);
          story.transition(h.ada, at("2 11:00"), JiraStatus.TO_DO);
          story.transition(h.ada, at("2 15:00"), JiraStatus.IN_PROGRESS);
          story.transition(h.ada, at("2 17:00"), JiraStatus.DONE);
          h.expectPanel(
              "time-in-status", "status, median_seconds", "In Progress 10800", "To Do 18000");
          h.expectExplanation("time-in-status", "value, why_not = ''", "10800 1", "18000 1");
          h.expectExplanation("issue-cycle-time", "value, why_not = ''", "10800 1");
        });
  }

  private static void addCountedIssues(Histories histories) {
    histories.add(
        "what holds other issues, sub-tasks and dropped work do not count",
        h -> {
          JiraProject jira = h.company.jiraProject("SHOP");
          jira.issue(h.ada, at("2 09:00"), "Story", "High")
              .transition(h.ada, at("2 10:00"), JiraStatus.DONE);
          for (String type : List.of("Epic", "Sub-task")) {
            jira.issue(h.ada, at("2 09:00"), type, "High")
                .transition(h.ada, at("9 09:00"), JiraStatus.DONE);
          }
          finishOldIssue(h, 1, "'issuetype':{'name':'Theme','hierarchyLevel':2}");
          finishOldIssue(h, 2, "'resolution':{'name':'Duplicate'}");
          SimulatedIssue parent = h.shop.issue(h.ada, at("2 09:00"), "Feature");
          parent.close(h.bob, at("9 09:00"));
          String url = "\"html_url\":\"" + parent.url() + "\"";
          h.replace(url, url + ",\"sub_issues_summary\":{\"total\":2}");
          h.expectPanel("issue-summary", "max(created.4), max(resolved.4)", "1 1");
          h.expectExplanation("issues", "countIf(counted), countIf(why_not <> '')", "1 3");
          h.expectPanel("time-in-status", "status, median_seconds", "To Do 3600");
          h.expectExplanation("time-in-status", "countIf(counted)", "1");
        });
    histories.add(
        "a ticket from before the connection has no first stay, and covers no earlier period",
        h -> {
          finishOldIssue(h, 1, "'issuetype':{'name':'Story'}");
          h.expectPanel("issue-summary", "max(age), max(resolved.4)", "0 1");
          h.expectPanel("time-in-status", "count()", "0");
          h.expectExplanation("time-in-status", "value, why_not", "- start not seen");
        });
    histories.add(
        "open bugs sort by urgency, and a bug with sub-issues is one of them",
        h -> {
          JiraProject jira = h.company.jiraProject("SHOP");
          for (String priority :
              List.of("P2", "Low", "Medium", "Medium", "P1", "Highest", "High")) {
            jira.issue(h.ada, at("2 09:00"), "Bug", priority);
          }
          SimulatedIssue parent = h.shop.issue(h.ada, at("2 09:00"), "Bug");
          String url = "\"html_url\":\"" + parent.url() + "\"";
          h.replace(url, url + ",\"sub_issues_summary\":{\"total\":1}");
          h.expectPanel(
              "open-bugs",
              "groupArray(bug_priority)",
              "['Highest','High','Medium','Low','P1','P2','none']");
        });
  }

  private static void finishOldIssue(GoldenHistory h, int number, String fields) {
    h.receive(
        "jira",
        "jira:issue_updated",
        "2 09:00",
        """
        {'issue':{'id':'%d','key':'OLD-%1$d','fields':{'project':{'id':'5','key':'OLD'},%s,
          'status':{'id':'3','name':'Done','statusCategory':{'key':'done'}},
          'created':'2025-03-02T09:00:00.000+0000','updated':'2026-03-02T09:00:00.000+0000'}},
         'changelog':{'id':'%1$d','items':[{'field':'status','from':'2','fromString':'In Review','to':'3','toString':'Done'}]}}
        """
            .formatted(number, fields));
  }

  private static void addEffort(Histories histories) {
    histories.add(
        "each shipped change counts once, for the type and the epic of its ticket",
        h -> {
          JiraProject jira = h.company.jiraProject("SHOP");
          Instant early = at("1 09:00");
          jira.titledIssue(h.ada, early, "Pay", "Story", "High", new Parent("PLAN-1", "Wallets"));
          jira.titledIssue(h.ada, early, "Form", "Sub-task", "High", new Parent("SHOP-1", "Pay"));
          jira.titledIssue(h.ada, early, "Lost", "Sub-task", "High", new Parent("SHOP-99", "?"));
          jira.issue(h.ada, at("1 08:00"), "Bug", "High");
          jira.titledIssue(h.ada, early, "Search", "Epic", "High", null);
          h.deploy("2 08:00", h.push("2 07:00"));
          List<String> branches =
              List.of(
                  "SHOP-1",
                  "SHOP-2",
                  "SHOP-3",
                  "SHOP-1-SHOP-4",
                  "SHOP-5",
                  "SHOP-77",
                  "SHOP-1-SHOP-77",
                  "tidy");
          for (int i = 0; i < branches.size(); i++) {
            h.merged("3 1" + i + ":00", "3 1" + i + ":30", branches.get(i));
          }
          h.deploy("4 09:00", h.shop.head());
          h.merged("5 10:00", "5 11:00", "SHOP-1-not-shipped");
          h.expectDora(
              "changes",
              "repo_id = 0, team = '', period = '', tz = 'UTC', `from` = '2026-03-01', `to` = '2026-04-01'",
              "9");
          h.expectPanel(
              "effort-by-type",
              "issue_type, changes",
              "Bug 1",
              "Epic 1",
              "No ticket 2",
              "Story 3",
              "Sub-task 1",
              "Ticket not known 1");
          h.expectPanel(
              "effort-by-epic",
              "epic, title, changes",
              "No known epic - 2",
              "No ticket - 2",
              "PLAN-1 Wallets 3",
              "SHOP-5 Search 1",
              "Ticket not known - 1");
        });
    histories.add(
        "the parent is GitHub's parent issue, or the last Epic Link of Jira Data Center",
        h -> {
          String url = "\"html_url\":\"" + h.shop.issue(h.ada, at("2 09:00"), "Task").url() + "\"";
          h.replace(
              url,
              url + ",\"parent_issue_url\":\"https://api.github.com/repos/acme/plan/issues/7\"");
          linkEpic(h, 1, 3, "'to':'91','toString':'DC-91'");
          linkEpic(h, 1, 4, "'from':'91','to':'92','toString':'DC-92'");
          linkEpic(h, 2, 3, "'to':'91','toString':'DC-91'");
          linkEpic(h, 2, 4, "'from':'91','to':null,'toString':null");
          h.expect(
              "SELECT parent_key FROM v_issues ORDER BY issue_key", "DC-92", "-", "acme/plan#7");
          h.expect("SELECT count() FROM v_issue_transitions", "0");
        });
  }

  private static void linkEpic(GoldenHistory h, int number, int day, String values) {
    h.receive(
        "jira",
        "jira:issue_updated",
        day + " 09:00",
        """
        {'issue':{'id':'%d','key':'DC-%1$d','fields':{'project':{'id':'5','key':'DC'},
          'created':'2026-03-02T09:00:00.000+0000','updated':'2026-03-0%dT09:00:00.000+0000'}},
         'changelog':{'id':'%1$d%2$d','items':[{'field':'Epic Link','fieldtype':'custom',%s}]}}
        """
            .formatted(number, day, values));
  }

  private static void addIncidents(Histories histories) {
    histories.add(
        "an incident in Jira belongs to the service of its project",
        h -> {
          h.catalog(
              "{'services': {'cart': {'repository': '%s/shop', 'project': 'OPS'}}}"
                  .formatted(h.org()));
          h.deploy("2 09:00", h.push("2 08:00"));
          h.company
              .jiraProject("OPS")
              .issue(h.bob, at("2 10:00"), "Incident", "High")
              .resolve(h.bob, at("2 12:05"));
          h.company.jiraProject("HR").issue(h.bob, at("2 10:00"), "Incident", "High");
          h.expect(
              "SELECT issue_key, services, link_method FROM v_incidents ORDER BY issue_key",
              "HR-1 [] -",
              "OPS-1 ['cart'] time");
          h.expect(
              "SELECT service, incidents, recovery_seconds FROM v_deployments", "cart 1 10800");
          h.expectExplanation(
              "incidents",
              "object, counted, why_not",
              "HR-1 false project has no service",
              "OPS-1 true ");
        });
    histories.add(
        "an incident before the first deployment does not count",
        h -> {
          h.shop.issue(h.bob, at("2 08:30"), null, "incident");
          h.deploy("2 09:00", h.push("2 08:00"));
          h.expect(
              "SELECT counted, why_not FROM v_incidents",
              "false no production deployment before it");
        });
  }

  private static void addRuns(Histories histories) {
    histories.add(
        "a re-run is flaky only if an attempt failed",
        h -> {
          h.push("2 08:00");
          for (String first : new String[] {"failure", "timed_out", "cancelled", "success"}) {
            SimulatedWorkflowRun run =
                h.shop.workflowRun(h.ada, at("2 09:00"), "ci", "push", "main");
            run.complete(at("2 09:05"), first);
            run.rerun(at("2 10:00"));
            run.complete(at("2 10:05"), "success");
          }
          h.expectPanel(
              "workflows",
              "runs, round(flaky_attempts_share, 2), round(success_rate_share, 2), success_counts",
              "4 0.29 0.71 5 of 7 attempts");
        });
    histories.add(
        "a skipped job does not end the wait for a machine",
        h -> {
          h.push("2 08:00");
          SimulatedWorkflowRun run = h.shop.workflowRun(h.ada, at("2 09:00"), "ci", "push", "main");
          SimulatedWorkflowRun.Job skipped = run.job(at("2 09:00"), "publish");
          skipped.start(at("2 09:00"));
          skipped.complete(at("2 09:00"), "skipped");
          run.job(at("2 09:00"), "test").start(at("2 09:10"));
          run.complete(at("2 09:15"), "success");
          h.expect("SELECT queued_seconds, run_seconds FROM v_workflow_runs", "600 300");
        });
    histories.add(
        "a re-run that passes is another attempt",
        h -> {
          h.push("2 08:00");
          SimulatedWorkflowRun run = h.shop.workflowRun(h.ada, at("2 09:00"), "ci", "push", "main");
          SimulatedWorkflowRun.Job job = run.job(at("2 09:00"), "test");
          job.start(at("2 09:01"));
          job.complete(at("2 09:05"), "failure");
          run.complete(at("2 09:06"), "failure");
          run.rerun(at("2 10:00"));
          run.complete(at("2 10:04"), "success");
          run.rerun(at("2 11:00"));
          h.expect(
              "SELECT attempt, conclusion, queued_seconds, run_seconds, finished_at FROM v_workflow_runs ORDER BY attempt",
              "1 failure 60 240 2 09:05",
              "2 success - 240 2 10:04",
              "3 - - - -");
        });
    histories.add(
        "one table lists the slow, the waiting and the flaky jobs",
        h -> {
          h.push("2 08:00");
          SimulatedWorkflowRun run = h.shop.workflowRun(h.ada, at("2 09:00"), "ci", "push", "main");
          SimulatedWorkflowRun.Job lint = run.job(at("2 09:00"), "lint");
          lint.start(at("2 09:05"));
          lint.complete(at("2 09:06"), "success");
          SimulatedWorkflowRun.Job test = run.job(at("2 09:00"), "test");
          test.start(at("2 09:01"));
          test.complete(at("2 09:02"), "failure");
          run.complete(at("2 09:06"), "failure");
          run.rerun(at("2 10:00"));
          SimulatedWorkflowRun.Job repeatedTest = run.job(at("2 10:00"), "test");
          repeatedTest.start(at("2 10:03"));
          repeatedTest.complete(at("2 10:13"), "success");
          run.complete(at("2 10:13"), "success");
          h.expectPanel(
              "jobs",
              "job, attempts, median_time_seconds, median_queue_time_seconds, flaky_attempts_share",
              "lint 1 60 300 0",
              "test 2 600 120 0.5");
          h.expectPanel(
              "jobs",
              "job, url IN (SELECT url FROM v_workflow_jobs WHERE is_flaky OR queued_seconds = 300),"
                  + " match(url, '/actions/runs/[0-9]+/job/[0-9]+$')",
              "lint 1 1",
              "test 1 1");
        });
  }
}
