package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.IncidentFact;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.facts.scope.ScopeRouter;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Incident;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Issue;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScopesTest {
  private static final Instant NOON = Instant.parse("2026-11-02T12:00:00Z");
  private static final Catalog CATALOG =
      TestCatalogs.parse(
          """
          services:
            orders: {repository: acme/orders, deployed_from: {repository: acme/fleet, path: orders}}
            web: {repository: acme/web, project: SHOP}
            app: {repository: acme/app, project: SHOP}
          """);
  private static final List<Repository> REPOSITORIES =
      List.of(
          new Repository(from("github"), 1, "acme/fleet", "main"),
          new Repository(from("github"), 2, "acme/orders", "main"),
          new Repository(from("github"), 3, "acme/web", "main"),
          new Repository(from("github"), 4, "acme/app", "main"),
          new Repository(from("github"), 5, "acme/docs", "main"),
          new Repository(from("jira"), 6, "SHOP", ""));
  private static final List<DeploymentReport> REPORTS =
      List.of(
          deployed("d1", "orders", "", "success"),
          deployed("d2", "search", "acme/docs", "success"),
          deployed("d3", "mainframe", "", "success"),
          deployed("d4", "web", "", "void"),
          deployed("d5", "app", "", "success"));

  @Test
  void tiesRepositoriesByManifestsAndByJiraProject() {
    assertThat(REPOSITORIES.stream().map(RepositoryKey::of).map(router(REPORTS)::scopeOf))
        .containsExactly("github:1", "github:1", "github:3", "github:3", "github:5", "jira:6");
  }

  @Test
  void routesAnIssueByLabelThenProjectThenRepository() {
    assertThat(scopesChangedBy(issue("jira", 6, "Orders"))).containsExactly("github:1");
    assertThat(scopesChangedBy(issue("jira", 6, "urgent"))).containsExactly("github:3");
    assertThat(scopesChangedBy(issue("github", 5, "urgent"))).containsExactly("github:5");
    assertThat(scopesChangedBy(issue("jira", 7, "urgent"))).containsExactly("");
  }

  @Test
  void scopesOneByOneGiveTheRowsOfTheWholeOrganisation() {
    List<ModelObject> routed = new ArrayList<>(REPORTS);
    routed.addAll(
        List.of(
            incident("search", 1),
            incident("mainframe", 1),
            incident("nothing", 1),
            incident("orders", 49)));
    routed.addAll(List.of(issue("jira", 6, "urgent"), issue("github", 5, "orders")));

    DeliveryFacts whole = compute(routed.stream());

    assertThat(scopeByScope(routed)).containsExactlyInAnyOrderElementsOf(whole.all());
    assertThat(whole.deployments())
        .extracting(
            DeploymentFact::service,
            row -> row.repository().repoId(),
            row -> row.stability().failure())
        .containsExactlyInAnyOrder(
            tuple("orders", 2L, "incident"),
            tuple("search", 5L, "incident"),
            tuple("mainframe", 0L, "incident"),
            tuple("app", 4L, "incident"));
    assertThat(whole.incidents())
        .filteredOn(row -> !row.counted())
        .extracting(row -> row.ids().incidentId(), IncidentFact::whyNot)
        .containsExactly(
            tuple("nothing", "no deployed service of this name"),
            tuple("orders", "no deployment within the incident window"));
  }

  @Test
  void aMergedIncidentEndsWithItsTargetInAnotherScope() {
    Instant end = NOON.plusSeconds(600);
    List<ModelObject> routed =
        List.of(
            REPORTS.get(0),
            new Incident(from("pagerduty"), "P1", 1, "orders", "", "high", NOON, NOON, "P2", ""),
            new Incident(from("pagerduty"), "P2", 2, "app", "", "high", NOON, end, "", ""));

    assertThat(
            scopeByScope(routed)
                .filter(DeploymentFact.class::isInstance)
                .map(DeploymentFact.class::cast))
        .extracting(row -> row.stability().recoveredAt())
        .containsExactly(end);
  }

  @Test
  void aJiraProjectWithTheNameOfAServiceIsNoService() {
    DeliveryFacts facts =
        compute(Stream.of(deployed("d1", "shop", "acme/docs", "success"), incident("shop", 1)));

    assertThat(facts.incidents()).flatExtracting(IncidentFact::services).containsExactly("shop");
  }

  private static ScopeRouter router(List<? extends ModelObject> routed) {
    ScopeRouter router = new ScopeRouter("acme", CATALOG);
    router.apply(
        List.of(),
        Stream.<ModelObject>concat(REPOSITORIES.stream(), routed.stream()).toList(),
        List.of());
    return router;
  }

  private static Set<String> scopesChangedBy(Issue issue) {
    return router(REPORTS).apply(List.of(), List.of(issue), List.of()).scopes();
  }

  private static Stream<Fact> scopeByScope(List<ModelObject> routed) {
    ScopeRouter router = router(routed);
    return router.scopes().stream()
        .flatMap(scope -> TestScopes.compute(router, scope, List.of()).stream());
  }

  private static DeliveryFacts compute(Stream<ModelObject> routed) {
    People people = People.of(CATALOG, List.of(), List.of());
    return DeliveryFacts.compute(
        "acme", CATALOG, people, Stream.concat(REPOSITORIES.stream(), routed).toList());
  }

  private static DeploymentReport deployed(
      String id, String service, String repository, String status) {
    return new DeploymentReport(
        from("api"),
        id,
        service,
        repository,
        "",
        "production",
        status,
        NOON,
        "",
        "",
        Instant.EPOCH);
  }

  private static IncidentReport incident(String service, int hoursLater) {
    return new IncidentReport(
        from("api"),
        service,
        service,
        "",
        "",
        NOON.plus(Duration.ofHours(hoursLater)),
        null,
        "",
        false,
        "");
  }

  private static Issue issue(String source, long repoId, String label) {
    return new Issue(
        from(source),
        1,
        repoId,
        "#1",
        "",
        "",
        false,
        "",
        "open",
        "new",
        "",
        List.of("incident", label),
        "",
        NOON,
        null,
        null,
        "",
        false,
        "",
        "",
        List.of(),
        "",
        "",
        null);
  }

  private static Origin from(String source) {
    return new Origin("acme", source, "event", 1);
  }
}
