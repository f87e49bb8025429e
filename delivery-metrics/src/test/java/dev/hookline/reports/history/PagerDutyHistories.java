package dev.hookline.reports.history;

/** Test histories in which PagerDuty's incidents mark deployments as failed. */
final class PagerDutyHistories {

  private static final String DEPLOYMENTS =
      "SELECT source, failed, recovered_at FROM v_deployments ORDER BY source";

  private PagerDutyHistories() {}

  static void addTo(Histories histories) {
    histories.add(
        "a PagerDuty incident fails the repository with the name of its service",
        h -> {
          deployBothWithOneId(h);
          incident(h, "3 09:00", "Shop", "triggered", "triggered");
          incident(h, "3 10:00", "Shop", "resolved", "resolved");
          incident(h, "4 09:00", "Shop", "priority_updated", "resolved");
          h.expect(DEPLOYMENTS, "github true 3 10:00", "gitlab false -");
          h.expect("SELECT count() FROM v_issues", "0");
          h.expectPanel("failed-deployments", "incidents", "['Shop#12 Slow']");
          h.expectDora(
              "deployments, change_failure_rate, recovery_median_seconds",
              "repo_id = 0, team = '', period = '', tz = 'UTC', `from` = '2026-03-01', `to` = '2026-04-01'",
              "2 0.5 86100");
        });
    histories.add(
        "the catalog's name of a service wins over that of a repository",
        h -> {
          h.catalog("{'services': {'shop': {'repository':'group/api'}}}");
          deployBothWithOneId(h);
          incident(h, "3 09:00", "Shop", "triggered", "triggered");
          h.expect(DEPLOYMENTS, "github false -", "gitlab true -");
        });
    histories.add(
        "a reopened incident of an unknown service is open, and does not count",
        h -> {
          incident(h, "3 10:00", "Mail", "resolved", "resolved");
          incident(h, "3 11:00", "Mail", "reopened", "triggered");
          h.expect(
              "SELECT entity_id, opened_at, resolved_at, why_not FROM v_incidents",
              "incident:12 3 09:00 - no deployed service of this name");
        });
  }

  private static void deployBothWithOneId(GoldenHistory h) {
    long id = h.deploy("2 10:00", h.push("2 09:00")).id();
    new GitLabProject(h).deployment("2 11:00", id, "success", "a1");
  }

  private static void incident(
      GoldenHistory h, String at, String service, String change, String status) {
    h.receive(
        "pagerduty",
        "incident." + change,
        at,
        """
        {'event':{'event_type':'incident.%s','occurred_at':'%s','agent':null,
        'data':{'id':'Q1ABC','type':'incident','number':12,'title':'Slow','status':'%s',
        'created_at':'2026-03-03T09:00:00Z','service':{'id':'P2DEF','summary':'%s'}}}}
        """
            .formatted(change, GoldenHistory.at(at), status, service));
  }
}
