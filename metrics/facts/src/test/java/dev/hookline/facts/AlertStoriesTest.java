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

  private Instant deploy(int number) {
    story.squash(number, "main", "a");
    story.deploy("m" + number);
    return story.now();
  }

  /** Each alert is its fingerprint, service, start and end. It is firing if the end is a dash. */
  private void send(String alerts) {
    for (String alert : alerts.split(", ", -1)) {
      String[] words = alert.split(" ", -1);
      String status = words[3].equals("-") ? "firing" : "resolved";
      story.webhook(
          "alertmanager",
          status,
          """
          {"alerts": [{"status": "%s", "fingerprint": "%s", "startsAt": "%s", "endsAt": "%s",
            "labels": {"severity": "critical", "service": "%s", "namespace": "shop"}}]}
          """
              .formatted(status, words[0], time(words[2]), time(words[3]), words[1]));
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
