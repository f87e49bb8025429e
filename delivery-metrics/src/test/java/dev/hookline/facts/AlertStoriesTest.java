package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.row.IncidentFact;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How alerts become incidents. Times are minutes after the first deployment. */
class AlertStoriesTest {

  private static final String SHOP = "services: {shop: {repository: acme/shop, aliases: [web]}}\n";

  private final Story story = new Story("github");
  private final Instant deployedAt = deploy(1);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a gap                     | a shop 1 10, b shop 11 20                | 1 10, 11 20
          an alert bridges the gap  | a shop 1 10, b shop 11 20, c shop 5 15   | 1 20
          one within another        | a shop 1 30, b shop 2 5, c shop 9 12     | 1 30
          an alias                  | a shop 1 10, b web 5 20                  | 1 20
          other services            | a shop 1 10, b db 2 10, c dns 3 10       | 1 10, 2 10, 3 10
          a name in two cases       | a db 1 10, b DB 5 20                     | 1 20
          a late firing             | a shop 1 10, a shop 1 -                  | 1 10
          a silenced alert          | a shop 1 -, b shop 1400 1410             | 1 -
          more than a day later     | a shop 1 -, b shop 1442 1450             | 1 -, 1442 1450
          a replica started earlier | a shop 2 -, a shop 1 10                  | 1 10
          a replica started later   | a shop 1 -, a shop 2 10                  | 1 10
          replicas end differently  | a shop 1 11, a shop 1 10                 | 1 11
          fires after its resolve   | a shop 1 2, a shop 3 -                   | 1 2, 3 -
          fires after a silence     | a shop 1 -, a shop 600 610               | 1 -
          """)
  void overlappingAlertsOfAServiceAreOneIncident(String name, String alerts, String expected) {
    send(alerts);

    assertThat(incidents(story.rows(SHOP))).as(name).isEqualTo(expected);
    assertThat(incidents(story.rowsByScope(SHOP))).as(name).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          env: staging                       |                                                     | not production
          environment: blue, stage: qa       |                                                     | not production
          env: prod, cluster: staging        |                                                     |
          cluster: blue                      |                                                     |
          cluster: blue                      | production: ['!blue']                               | not production
          cluster: review                    |                                                     | not production
          namespace: review                  |                                                     |
          namespace: pre-orders              |                                                     |
          namespace: plan-staging            |                                                     | not production
          namespace: shop-pre-prod           |                                                     | not production
          namespace: non_production          |                                                     | not production
          namespace: review                  | production: ['!review']                             | not production
          namespace: shop                    | production: [production, '!*']                      |
          tier: dev                          | incidents: {environment_labels: [tier]}             | not production
          env: qa                            | services: {shop: {repository: acme/shop, environment: qa}} | no production deployment before it
          env: qa                            | services: {lab: {repository: acme/lab, environment: qa}}   | not production
          alertname: DatasourceNoData        |                                                     | ignored alert
          alertname: DatasourceNoData        | incidents: {ignored_alerts: ['!DatasourceNoData']}  |
          alertname: Heartbeat               | incidents: {ignored_alerts: [heart*]}               | ignored alert
          """)
  void anAlertThatDoesNotCountHasARowWithTheReason(String labels, String catalog, String whyNot) {
    send("a shop 1 10", labels.replaceAll("[\\w-]+", "\"$0\""));

    assertThat(story.rowsByScope(catalog == null ? "{}" : catalog).all(IncidentFact.class))
        .map(IncidentFact::whyNot)
        .containsExactly(whyNot);
  }

  @Test
  void theNextRolloutEndsAnAlertWithoutAResolve() {
    send("a shop 1 -");
    deploy(2);
    deploy(3);
    send("b shop 1000 1010");

    CaseRows rows = story.rowsByScope("{}");

    assertThat(incidents(rows)).isEqualTo("1 -, 1000 1010");
    assertThat(rows.rollouts())
        .map(row -> row.stability().isRework())
        .containsExactly(false, true, false);
  }

  @Test
  void aServiceThatOnlyReportsNameHasOneIncidentWhateverTheCase() {
    story.report("Pay", "", "m1", "success");
    send("a Pay 101 110, b pay 105 120");

    assertThat(incidents(story.rowsByScope("{}"))).isEqualTo("101 120");
  }

  @Test
  void anAlertWithoutAResolveGivesNoRecoveryTimeAndADayOfRework() {
    send("a shop 1 -, b shop 2 10");
    deploy(2);
    story.skip(24);
    deploy(3);

    var rollouts = story.rows("{}").rollouts();

    assertThat(rollouts.get(0).stability().failed()).isTrue();
    assertThat(rollouts.get(0).stability().recoverySeconds()).isNull();
    assertThat(rollouts).map(row -> row.stability().isRework()).containsExactly(false, true, false);
  }

  @Test
  void theCatalogChoosesTheSeveritiesAndTheLabel() {
    send("a exporter 1 10");

    assertThat(incidents(story.rowsByScope("incidents: {severities: ['!critical']}"))).isEmpty();
    assertThat(story.rowsByScope("{}").rollouts().get(0).stability().failed()).isFalse();
    CaseRows byNamespace = story.rowsByScope("incidents: {service_labels: [namespace]}");
    assertThat(byNamespace.rollouts().get(0).stability().recoverySeconds()).isEqualTo(600);
  }

  @Test
  void aCorrectionMovesAllAlertsOfAnIncidentToAnotherScope() {
    send("a db 1 10, b db 1 20");
    IncidentFact.Ids ids = story.rowsByScope("{}").all(IncidentFact.class).get(0).ids();

    for (String name : List.of(ids.incidentId(), ids.issueKey())) {
      CaseRows rows =
          story.rowsByScope("corrections: [{incident: '" + name + "', caused_by: 1, why: Logs}]");

      assertThat(incidents(rows)).isEqualTo("1 20");
      assertThat(rows.rollouts().get(0).stability().recoverySeconds()).isEqualTo(1200);
    }
  }

  /** The second deployment is at minute 300. Alerts and pages are written as for {@link #send}. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the alert is first       | a shop 1 10                | P1 web 2 20 high                    | 1 0 | 20  | counts, same outage
          the page is first        | a shop 3 30                | P1 shop 2 20 high                   | 1 0 | 30  | counts, same outage
          a rollout between them   | a shop 290 320             | P1 shop 305 330 high                | 1 0 | 330 | counts, same outage
          a page joins two alerts  | a shop 1 10, b shop 15 25  | P1 shop 2 20 high                   | 1 0 | 25  | counts, same outage, same outage
          one after the other      | a shop 1 10                | P1 shop 11 20 high                  | 2 0 | 20  | counts, counts
          two pages                | a shop 301 310             | P1 shop 1 9 high, P2 shop 2 20 high | 2 1 | 20  | counts, counts, counts
          another service          | a db 1 10                  | P1 shop 2 20 high                   | 1 0 | 20  | no deployed service of this name, counts
          a page of low urgency    | a shop 3 10                | P1 shop 2 20 low                    | 1 0 | 10  | low urgency, counts
          a page without a resolve | a shop 301 310             | P1 shop 2 - high                    | 1 1 |     | counts, counts
          it began before any      | a shop -10 10              | P1 shop 2 20 high                   | 0 0 |     | no production deployment before it, same outage
          """)
  void anAlertAndAPageThatOverlapAreOneFailure(
      String name, String alerts, String pages, String counts, Long recovery, String reasons) {
    deploy(2);
    send(alerts);
    page(pages);

    for (CaseRows rows : List.of(story.rows(SHOP), story.rowsByScope(SHOP))) {
      assertThat(reasons(rows)).as(name).isEqualTo(reasons);
      assertThat(rows.rollouts())
          .map(row -> Long.toString(row.stability().incidents()))
          .containsExactly(counts.split(" ", -1));
      assertThat(rows.rollouts().get(1).stability().failed()).isEqualTo(counts.endsWith("1"));
      assertThat(rows.rollouts().get(0).stability().recoverySeconds())
          .isEqualTo(recovery == null ? null : Long.valueOf(60 * recovery));
    }
  }

  @ParameterizedTest
  @CsvSource({"P1, none, 'corrected: Logs, same outage', 0", "P1, 2, 'counts, same outage', 1"})
  void aCorrectionOfTheFirstReportAppliesToTheOutage(
      String incident, String cause, String reasons, int failed) {
    deploy(2);
    page("P1 shop 2 20 high");
    send("a shop 3 10");

    CaseRows rows =
        story.rowsByScope(
            "corrections: [{incident: %s, caused_by: %s, why: Logs}]".formatted(incident, cause));

    assertThat(reasons(rows)).isEqualTo(reasons);
    assertThat(rows.rollouts())
        .map(row -> row.stability().failed())
        .containsExactly(false, failed == 1);
  }

  @ParameterizedTest
  @CsvSource({"290, 1", "315, 2"})
  void theCorrectedStartDecidesWhichReportIsTheFirst(String start, String cause) {
    deploy(2);
    send("a shop 305 320");
    page(cause.equals("1") ? "P1 shop 310 330 high" : "P1 shop 290 330 high");

    CaseRows rows =
        story.rowsByScope(
            "corrections: [{incident: P1, opened_at: '%s', why: Logs}]".formatted(time(start)));

    assertThat(reasons(rows)).isEqualTo("counts, same outage");
    assertThat(rows.rollouts())
        .map(row -> row.stability().failed())
        .containsExactly(cause.equals("1"), cause.equals("2"));
  }

  @ParameterizedTest
  @CsvSource({"1205, 'counts, same outage'", "1805, 'counts, counts'"})
  void aPageThatIsLeftOpenHidesNoFailureOfARolloutOnALaterDay(int start, String reasons) {
    for (int number = 2; number <= 8; number++) {
      deploy(number);
    }
    page("P1 shop 2 2000 high");
    send("a shop %d 1810".formatted(start));

    assertThat(reasons(story.rowsByScope(SHOP))).isEqualTo(reasons);
  }

  @Test
  void anExternalAlertDoesNotProlongTheFailureThatItOverlaps() {
    page("P1 shop 2 20 high");
    send("a shop 3 200", "\"alertname\": \"CloudDown\"");

    CaseRows rows = story.rowsByScope("incidents: {external: [CloudDown]}");

    assertThat(reasons(rows)).isEqualTo("counts, external");
    assertThat(rows.rollouts().get(0).stability().recoverySeconds()).isEqualTo(60 * 20);
  }

  private void page(String pages) {
    for (String page : pages.split(", ", -1)) {
      String[] words = page.split(" ", -1);
      boolean isOpen = words[3].equals("-");
      String status = isOpen ? "triggered" : "resolved";
      story.webhook(
          "pagerduty",
          "incident." + status,
          """
          {"event": {"event_type": "incident.%s", "occurred_at": "%s", "data": {"id": "%s",
            "type": "incident", "number": 1, "status": "%1$s", "created_at": "%s", "urgency": "%s",
            "service": {"summary": "%s"}}}}
          """
              .formatted(
                  status,
                  time(words[isOpen ? 2 : 3]),
                  words[0],
                  time(words[2]),
                  words[4],
                  words[1]));
    }
  }

  private static String reasons(CaseRows rows) {
    return rows.all(IncidentFact.class).stream()
        .sorted(Comparator.comparing(IncidentFact::openedAt))
        .map(row -> row.counted() ? "counts" : row.whyNot())
        .collect(Collectors.joining(", "));
  }

  private Instant deploy(int number) {
    story.squash(number, "main", "a");
    story.deploy("m" + number);
    return story.now();
  }

  /**
   * Sends alerts, each written as its fingerprint, service, start and end. A dash as the end means
   * that the alert is still firing.
   */
  private void send(String alerts) {
    send(alerts, "\"namespace\": \"shop\"");
  }

  private void send(String alerts, String otherLabels) {
    for (String alert : alerts.split(", ", -1)) {
      String[] words = alert.split(" ", -1);
      String status = words[3].equals("-") ? "firing" : "resolved";
      story.webhook(
          "alertmanager",
          status,
          """
          {"alerts": [{"status": "%s", "fingerprint": "%s", "startsAt": "%s", "endsAt": "%s",
            "labels": {"severity": "critical", "service": "%s", %s}}]}
          """
              .formatted(status, words[0], time(words[2]), time(words[3]), words[1], otherLabels));
    }
  }

  private String time(String minutes) {
    return minutes.equals("-")
        ? "0001-01-01T00:00:00Z"
        : deployedAt.plusSeconds(60 * Long.parseLong(minutes)).toString();
  }

  private String minutes(Instant time) {
    return time == null ? "-" : Long.toString(Duration.between(deployedAt, time).toMinutes());
  }

  private String incidents(CaseRows rows) {
    return rows.all(IncidentFact.class).stream()
        .sorted(Comparator.comparing(IncidentFact::openedAt))
        .map(row -> minutes(row.openedAt()) + " " + minutes(row.resolvedAt()))
        .collect(Collectors.joining(", "));
  }
}
