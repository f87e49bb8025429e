package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.IncidentFact;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the catalog's corrections and external incidents overrule the rules. */
class CorrectionStoriesTest {

  private static final String BY_TAG = "deployments: [{by: tag}]\n";

  @Test
  void anOutageThatNoDeploymentCausedFailsNone() {
    CaseRows rows = CaseRows.of("outage-of-the-cloud");

    assertThat(rows.rollouts()).hasSize(4);
    assertThat(failed(rows)).isEmpty();
    assertThat(incident(rows).whyNot()).isEqualTo("corrected: The cloud provider was down");
  }

  @ParameterizedTest
  @ValueSource(strings = {"OPS-7", "10042", "'jira:10042'"})
  void anIncidentFailsTheNamedDeploymentWhateverItsScopeAndAge(String name) {
    Story story = twoDeployments("github");
    story.skip(200);
    jiraIncident(story, "Down", "x", "y");

    CaseRows rows = story.rowsByScope(correction("incident: " + name + ", caused_by: 1"));

    assertThat(failed(rows)).containsExactly("acme/shop 1 incident");
    assertThat(incident(rows).cause().linkMethod()).isEqualTo("correction");
    assertThat(incident(rows).correction()).isEqualTo("Because");
  }

  @Test
  void anIncidentWhoseCorrectionNamesNoDeploymentKeepsItsCause() {
    Story story = twoDeployments("github");
    page(story, "Q1", "shop");

    CaseRows rows = story.rowsByScope(correction("incident: Q1, caused_by: 99"));

    assertThat(failed(rows)).containsExactly("acme/shop 2 incident");
    assertThat(incident(rows).correction()).isNull();
  }

  @Test
  void correctedTimesDecideTheCauseAndTheRecovery() {
    Story story = twoDeployments("github");
    page(story, "Q1", "shop");
    Instant start = story.rows("").rollouts().get(0).status().succeededAt().plusSeconds(60);
    Instant end = start.plusSeconds(600);
    String onlyEnd = "incident: Q1, resolved_at: '" + end + "'";

    CaseRows rows = story.rowsByScope(correction(onlyEnd + ", opened_at: '" + start + "'"));

    assertThat(failed(rows)).containsExactly("acme/shop 1 incident");
    assertThat(rows.rollouts().get(0).stability().recoveredAt()).isEqualTo(end);
    assertThat(incident(rows).openedAt()).isEqualTo(start);
    assertThat(incident(rows).correction()).isEqualTo("Because");
    assertThat(incident(story.rowsByScope(correction(onlyEnd))).openedAt()).isEqualTo(end);
    assertThat(failed(story.rowsByScope(correction(onlyEnd + ", caused_by: none")))).isEmpty();
  }

  @Test
  void aNameOfTwoIncidentsCorrectsNeither() {
    Story story = twoDeployments("github");
    page(story, "OPS-7", "shop");
    jiraIncident(story, "Down", "x", "y");

    assertThat(failed(story.rowsByScope(correction("incident: OPS-7, caused_by: none"))))
        .containsExactly("acme/shop 2 incident");
    assertThat(
            failed(story.rowsByScope(correction("incident: 'pagerduty:OPS-7', caused_by: none"))))
        .isEmpty();
  }

  @Test
  void aTagOfTwoRepositoriesNeedsItsService() {
    Story story = new Story("github");
    story.tag("v1.0.0", "root");
    story.in(2, "acme/sdk", "main");
    story.tag("v1.0.0", "sdk");
    String failure = "deployment: v1.0.0, failed: true";

    assertThat(failed(story.rowsByScope(BY_TAG + correction(failure)))).isEmpty();
    assertThat(failed(story.rowsByScope(BY_TAG + correction(failure + ", service: acme/sdk"))))
        .containsExactly("acme/sdk v1.0.0 correction");
    String onlySdk = "deployments: [{by: tag, repository: acme/sdk}]\n";
    assertThat(failed(story.rowsByScope(onlySdk + correction(failure))))
        .containsExactly("acme/sdk v1.0.0 correction");
  }

  @Test
  void aDeploymentOfTwoServicesNeedsItsService() {
    Story story = new Story("github");
    story.tag("v1.0.0", "root");
    String catalog =
        BY_TAG
            + "services: {a: {repository: acme/shop, tags: 'v*'}, b: {repository: acme/shop, tags: 'v1*'}}\n";
    String failure = "deployment: v1.0.0, failed: true";

    assertThat(failed(story.rowsByScope(catalog + correction(failure)))).isEmpty();
    assertThat(failed(story.rowsByScope(catalog + correction(failure + ", service: b"))))
        .containsExactly("b v1.0.0 correction");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aDeploymentThatDoesNotCountIsNoRollbackAndShipsNothing(String source) {
    Story story = twoDeployments(source);
    story.deploy("m1");

    CaseRows withoutThird = story.rowsByScope(correction("deployment: 3, counts: false"));
    CaseRows withoutFirst = story.rowsByScope(correction("deployment: 1, counts: false"));

    assertThat(failed(withoutThird)).isEmpty();
    assertThat(withoutThird.all(DeploymentFact.class))
        .extracting(DeploymentFact::whyNot)
        .containsExactly(null, null, "corrected: Because");
    assertThat(withoutFirst.rollouts().get(0).rollout().changes()).isEqualTo(2);
  }

  @Test
  void aDeploymentToAnyEnvironmentCanCount() {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.deploy("m1", "main", "staging", "success");

    assertThat(story.rowsByScope(correction("deployment: 1, counts: true")).rollouts())
        .extracting(row -> row.rollout().changes(), DeploymentFact::correction)
        .containsExactly(tuple(1L, "Because"));
  }

  @Test
  void aTagThatDoesNotCountReleasedNothingAndAFurtherTagCanCount() {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.tag("v0.0.1", "m1");
    story.squash(2, "main", "a");
    story.tag("v2.0.0", "m2");
    story.tag("v1.0.0", "m1");

    assertThat(
            story.rowsByScope(BY_TAG + correction("deployment: v0.0.1, counts: false")).rollouts())
        .extracting(DeploymentFact::deploymentId)
        .containsExactly("v2.0.0", "v1.0.0");
    assertThat(
            story.rowsByScope(BY_TAG + correction("deployment: v1.0.0, counts: true")).rollouts())
        .extracting(DeploymentFact::deploymentId)
        .containsExactly("v0.0.1", "v2.0.0", "v1.0.0");
  }

  @Test
  void aCorrectionMayUseAFormerNameOfARepository() {
    Story story = twoDeployments("github");
    story.webhook(
        "github",
        "issues",
        """
        {"action": "opened", "repository": {"id": 1, "full_name": "acme/shop"},
          "issue": {"id": 90, "number": 9, "state": "open", "labels": [{"name": "incident"}],
            "created_at": "NOW", "updated_at": "NOW"}}
        """);
    story.in(1, "acme/store", "main");
    story.deploy("m2");

    CaseRows rows =
        story.rowsByScope(correction("incident: 'acme/shop#9', caused_by: 1, service: acme/shop"));

    assertThat(failed(rows)).containsExactly("acme/store 1 incident");
  }

  @Test
  void aFailureInOneRegionFailsTheRolloutAndHasNoKnownRecovery() {
    Story story = twoDeployments("github");
    story.deploy("m2", "main", "prod-us", "success");
    story.squash(3, "main", "a");
    story.deploy("m3");

    CaseRows rows = story.rowsByScope(correction("deployment: 3, failed: true"));

    assertThat(failed(rows)).containsExactly("acme/shop 2 correction");
    assertThat(rows.rollouts())
        .extracting(DeploymentFact::stability)
        .allMatch(stability -> stability.recoveredAt() == null && !stability.isRework());
  }

  @Test
  void aRolloutThatDidNotFailHasNoIncidentsAndNoRepairs() {
    Story story = twoDeployments("github");
    page(story, "Q1", "shop");
    story.squash(3, "main", "a");
    story.deploy("m3");

    CaseRows rows = story.rowsByScope(correction("deployment: 2, failed: false"));

    assertThat(failed(rows)).isEmpty();
    assertThat(rows.rollouts()).noneMatch(row -> row.stability().isRework());
    assertThat(incident(rows).whyNot()).isEqualTo("corrected: Because");
  }

  @ParameterizedTest
  @CsvSource({
    "AWS is down, x, y, external",
    "Down, cause::third-party, y, external",
    "Down, x, External, external",
    "Down, x, y,"
  })
  void anExternalIncidentFailsNoDeployment(
      String title, String label, String component, String whyNot) {
    Story story = twoDeployments("github");
    jiraIncident(story, title, label, component);

    CaseRows rows =
        story.rowsByScope(
            "incidents: {external: '* aws *'}\nservices: {shop: {repository: acme/shop, project: OPS}}");

    assertThat(incident(rows).whyNot()).isEqualTo(whyNot);
    assertThat(failed(rows)).hasSize(whyNot == null ? 1 : 0);
  }

  private static Story twoDeployments(String source) {
    Story story = new Story(source);
    for (int number = 1; number <= 2; number++) {
      story.squash(number, "main", "a");
      story.deploy("m" + number);
    }
    return story;
  }

  private static void page(Story story, String id, String service) {
    story.webhook(
        "pagerduty",
        "incident.triggered",
        """
        {"event": {"id": "E1", "event_type": "incident.triggered", "occurred_at": "NOW",
          "data": {"id": "%s", "type": "incident", "number": 1, "status": "triggered",
            "created_at": "NOW", "urgency": "high", "service": {"summary": "%s"}}}}
        """
            .formatted(id, service));
  }

  private static void jiraIncident(Story story, String title, String label, String component) {
    story.webhook(
        "jira",
        "jira:issue_created",
        """
        {"webhookEvent": "jira:issue_created", "issue": {"id": "10042", "key": "OPS-7",
          "fields": {"summary": "%s", "labels": ["%s"], "components": [{"name": "%s"}],
            "created": "NOW", "updated": "NOW", "issuetype": {"name": "Incident"},
            "project": {"id": "77", "key": "OPS"}}}}
        """
            .formatted(title, label, component));
  }

  private static String correction(String keys) {
    return "corrections: [{" + keys + ", why: Because}]";
  }

  private static IncidentFact incident(CaseRows rows) {
    assertThat(rows.all(IncidentFact.class)).hasSize(1);
    return rows.all(IncidentFact.class).get(0);
  }

  private static List<String> failed(CaseRows rows) {
    return rows.rollouts().stream()
        .filter(row -> row.stability().failed())
        .map(row -> String.join(" ", row.service(), row.deploymentId(), row.stability().failure()))
        .toList();
  }
}
