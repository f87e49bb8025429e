package dev.hookline.facts;

import static dev.hookline.facts.TestObjects.ORG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.IncidentFact;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Incident;
import dev.hookline.model.Issue;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how names resolve to services and repositories. Each test computes scope by scope. */
class NameResolutionTest {
  private static final Instant NOON = Instant.parse("2026-11-02T12:00:00Z");
  private static final String AMBIGUOUS = "name fits several services";
  private static final String CATALOG =
      """
      services:
        checkout: {repository: acme/till, project: OPS, aliases: [Checkout *, Storefront]}
        search: {repository: acme/search, project: OPS, aliases: [Storefront]}
      """;

  /** Repository 1 was called acme/till. The name acme/search has passed from 5 to 2. */
  private static final List<ModelObject> ORGANISATION =
      List.of(
          repository(1, "acme/till", 1),
          repository(1, "acme/checkout", 2),
          repository(2, "acme/search", 1),
          repository(5, "acme/search", 2),
          repository(5, "acme/legacy", 3),
          repository(3, "red/api", 1),
          repository(4, "blue/api", 1),
          new Repository(origin("jira", 1), 6, "OPS", ""),
          new Repository(origin("jira", 1), 7, "HELP", ""),
          deployed("checkout EU", "", 0),
          deployed("search", "", 1),
          deployed("red", "red/api", 0),
          deployed("archive", "acme/legacy", 0));

  @Test
  void aReportFindsItsServiceByAnAliasAndTheServiceItsRepositoryByAnyName() {
    assertThat(compute(List.of()).all(DeploymentFact.class))
        .extracting(DeploymentFact::service, row -> row.repository().repoId())
        .containsExactlyInAnyOrder(
            tuple("checkout", 1L), tuple("search", 2L), tuple("red", 3L), tuple("archive", 5L));
  }

  @ParameterizedTest
  @CsvSource({
    "CHECKOUT, checkout,",
    "Checkout API (prod), checkout,",
    "till, checkout,",
    "red/api, red,",
    "Storefront, , " + AMBIGUOUS,
    "api, , " + AMBIGUOUS,
  })
  void aPagerDutyServiceFitsOneServiceOrNone(String name, String service, String whyNot) {
    Instant openedAt = NOON.plusSeconds(600);
    assertBlamed(
        new Incident(origin("pagerduty", 1), "P1", 1, name, "", "high", openedAt, null, "", ""),
        service,
        whyNot);
  }

  @ParameterizedTest
  @CsvSource({
    "6, urgent, Checkout API, checkout,",
    "6, checkout EU, Database, checkout,",
    "6, checkout, Storefront, checkout,",
    "6, urgent, Database, search,",
    "6, urgent, Storefront, , " + AMBIGUOUS,
    "7, urgent, legacy, archive,",
    "7, urgent, api, , " + AMBIGUOUS,
  })
  void labelsAndComponentsDecideBeforeTheProject(
      long project, String label, String component, String service, String whyNot) {
    assertBlamed(incident(project, label, component, ""), service, whyNot);
  }

  @Test
  void anIncidentThatWasDroppedFailsNoDeployment() {
    assertBlamed(incident(6, "urgent", "search", "Cancelled"), "search", "not planned");
  }

  @Test
  void aRuleKeepsItsRepositoryAfterAMove() {
    assertThat(CaseRows.of("gitlab-project-moved").rollouts()).hasSize(3);
  }

  @Test
  void aComponentOfAJiraWebhookNamesTheService() {
    assertThat(CaseRows.of("jira-service-desk-components").rollouts())
        .filteredOn(row -> row.stability().failed())
        .extracting(DeploymentFact::service, row -> row.stability().recoverySeconds())
        .containsExactly(tuple("checkout", 7_200L));
  }

  private static void assertBlamed(ModelObject incident, String service, String whyNot) {
    assertThat(compute(List.of(incident)).all(IncidentFact.class))
        .extracting(IncidentFact::service, IncidentFact::whyNot)
        .containsExactly(tuple(service, whyNot));
  }

  private static CaseRows compute(List<ModelObject> incidents) {
    List<ModelObject> objects = new ArrayList<>(ORGANISATION);
    objects.addAll(incidents);
    return new CaseRows(CaseRows.compute(TestCatalogs.parse(CATALOG), objects));
  }

  private static Issue incident(long project, String label, String component, String resolution) {
    return new Issue(
        origin("jira", 1),
        1,
        project,
        "OPS-1",
        "",
        "Incident",
        false,
        "",
        "Closed",
        "done",
        "completed",
        List.of(label),
        "",
        NOON.plusSeconds(600),
        null,
        NOON.plusSeconds(900),
        "",
        false,
        "",
        resolution,
        List.of(component),
        "",
        "",
        null);
  }

  private static DeploymentReport deployed(String service, String repository, int second) {
    Instant at = NOON.plusSeconds(second);
    return new DeploymentReport(
        origin("api", 1),
        service,
        service,
        repository,
        "",
        "production",
        "success",
        at,
        "",
        "",
        Instant.EPOCH);
  }

  private static Repository repository(long id, String name, long version) {
    return new Repository(origin("github", version), id, name, "main");
  }

  private static Origin origin(String source, long version) {
    return new Origin(ORG, source, "e", version);
  }
}
