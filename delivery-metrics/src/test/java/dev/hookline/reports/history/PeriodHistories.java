package dev.hookline.reports.history;

import static dev.hookline.reports.history.GoldenHistory.at;

import dev.hookline.simulator.organisation.SimulatedRepository;

/** Test histories for the DORA metrics by day and by week. */
final class PeriodHistories {

  private static final String MARCH =
      "`from` = '2026-03-02 00:00:00', `to` = '2026-03-16 00:00:00'";

  private PeriodHistories() {}

  static void addTo(Histories histories) {
    histories.add(
        "a day starts at midnight of the time zone",
        h -> {
          h.deploy("2 18:20", h.push("2 08:00"));
          h.deploy("2 18:30", h.push("2 18:26"));
          h.expectDora(
              "period_start, deployments, deployment_days",
              "repo_id = 0, team = '', period = 'day', tz = 'Asia/Kolkata',"
                  + " `from` = '2026-03-01 18:30:00', `to` = '2026-03-04 18:30:00'",
              "2026-03-02 1 1",
              "2026-03-03 1 1",
              "2026-03-04 0 0");
          h.expectDora(
              "period_start, deployments, deployment_days",
              "repo_id = 0, team = '', period = 'week', tz = 'UTC', " + MARCH,
              "2026-03-02 2 1",
              "2026-03-09 0 0");
        });
    histories.add(
        "the short day at the start of summer time has a row",
        h -> {
          h.push("2 08:00");
          h.expectDora(
              "period_start",
              "repo_id = 0, team = '', period = 'day', tz = 'America/New_York',"
                  + " `from` = '2026-03-08 04:00:00', `to` = '2026-03-10 04:00:00'",
              "2026-03-07",
              "2026-03-08",
              "2026-03-09");
        });
    histories.add(
        "a period without deployments has counts of 0 and no medians",
        h -> {
          h.open("2 09:00", "fix");
          h.expectDora(
              "* EXCEPT period_start",
              "repo_id = 0, team = '', period = 'month', tz = 'UTC', " + MARCH,
              "0 0 0 - - 0 - 0 - 0 -");
        });
    histories.add(
        "failures and recoveries count in the week of the failed deployment",
        h -> {
          h.catalog("{'incidents': {'window': '7d'}}");
          h.merged("2 09:00", "2 10:00", "one");
          h.deploy("2 10:55", h.shop.head());
          h.merged("2 09:00", "2 12:00", "two");
          h.deploy("2 13:55", h.shop.head());
          h.shop.issue(h.bob, at("8 10:00"), null, "incident").close(h.bob, at("9 14:00"));
          h.merged("9 09:00", "9 10:00", "three");
          h.deploy("9 11:55", h.shop.head());
          h.expectDora(
              "*",
              "repo_id = 0, team = '', period = 'week', tz = 'UTC', " + MARCH,
              "2026-03-02 2 1 2 16200 20520 1 0.5 1 604800 0 0",
              "2026-03-09 1 1 1 14400 14400 0 0 0 - 1 1");
        });
    histories.add(
        "the metrics of a team are about its changes",
        h -> {
          SimulatedRepository other = h.company.repository("blog");
          h.company.team("core").add(h.ada, at("1 08:00"));
          h.merged("2 09:00", "2 10:00", "one");
          h.deploy("2 11:00", h.shop.head());
          h.deploy("2 12:00", h.push("2 11:30"));
          other.push(h.bob, at("2 08:00"), "main", other.commit(h.bob, at("2 08:00"), "README"));
          other.deploy(at("2 13:00"), "production", other.head()).status(at("2 13:05"), "success");
          String period = "period = '', tz = 'UTC', " + MARCH;
          h.expectDora("deployments, changes", "repo_id = 0, team = '', " + period, "3 3");
          h.expectDora("deployments, changes", "repo_id = 0, team = 'core', " + period, "2 2");
          h.expectDora("deployments, changes", "repo_id = 0, team = 'web', " + period, "0 0");
          h.expectDora(
              "deployments, changes",
              "repo_id = %d, team = '', ".formatted(other.id()) + period,
              "1 1");
        });
  }
}
