package dev.hookline.facts.catalog;

import static dev.hookline.facts.TestCatalogs.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.hookline.facts.catalog.Catalog.By;
import dev.hookline.facts.catalog.Catalog.DeployedFrom;
import dev.hookline.facts.catalog.Catalog.Rule;
import dev.hookline.facts.catalog.Catalog.Service;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogTest {

  @Test
  void hasDefaults() {
    Catalog catalog = parse("organisation: acme\nservices:\n");

    assertThat(catalog).isEqualTo(Catalog.DEFAULT);
    assertThat(catalog.rulesFor("acme/shop")).containsExactly(Rule.DEFAULT);
    assertThat(catalog.incidents().window()).isEqualTo(Duration.ofDays(2));
    assertThat(catalog.incidents().matches("Incident", List.of())).isTrue();
    assertThat(catalog.incidents().matches("Bug", List.of("INCIDENT"))).isTrue();
    assertThat(catalog.incidents().matches("Bug", List.of("ui"))).isFalse();
  }

  @Test
  void rulesThatNameARepositoryReplaceTheOthersThere() {
    Catalog catalog =
        parse("deployments: [{by: release}, {by: tag, repository: acme/sdk, pattern: 'v*'}]");

    assertThat(catalog.rulesFor("Acme/SDK"))
        .containsExactly(new Rule(By.TAG, "", "", "", "acme/sdk", "", listOf("v*")));
    assertThat(catalog.rulesFor("acme/shop")).extracting(Rule::by).containsExactly(By.RELEASE);
    assertThat(parse("deployments: [{by: merge, repository: acme/docs}]").rulesFor("acme/shop"))
        .containsExactly(Rule.DEFAULT);
  }

  @Test
  void readsServicesWithPathsAsDirectories() {
    Catalog catalog =
        parse(
            """
            services:
              orders:
                repository: acme/orders
                paths: [apps/orders, ./libs/money/]
                tags: orders-v*
                deployed_from: {repository: acme/fleet, path: /apps/orders}
              all: {repository: acme/site, path: .}
            """);

    assertThat(catalog.services())
        .containsExactly(
            new Service(
                "all", "", Patterns.NONE, "acme/site", List.of(), "", "", Patterns.NONE, null),
            new Service(
                "orders",
                "",
                Patterns.NONE,
                "acme/orders",
                List.of("apps/orders/", "libs/money/"),
                "",
                "",
                listOf("orders-v*"),
                new DeployedFrom("acme/fleet", "apps/orders/")));
  }

  @Test
  void anIncidentCanNeedBothLabelAndType() {
    Catalog.Incidents incidents =
        parse("incidents: {labels: [Live], types: [Bug], match: all, window: 7d}").incidents();

    assertThat(incidents.matches("bug", List.of("live"))).isTrue();
    assertThat(incidents.matches("Task", List.of("live"))).isFalse();
    assertThat(incidents.matches("Bug", List.of())).isFalse();
    assertThat(incidents.window()).isEqualTo(Duration.ofDays(7));
  }

  @Test
  void accountsAndLabelsIgnoreCase() {
    Catalog catalog = parse("people: {Ada: [github:Ada]}\nincidents: {labels: [Outage]}");

    assertThat(catalog.people()).containsEntry("Ada", List.of("github:ada"));
    assertThat(catalog.incidents().labels().matches("OUTAGE")).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          service: {} | service is not a key here; use one of
          bots: ci | bots must be a list; write [ci]
          bots: [{a: b}] | bots must hold text
          incidents: yes please | incidents must be a mapping
          deployments: [{by: push}] | deployments[0].by must be one of deployment_status,
          deployments: [{by: tag}, {by: workflow}] | deployments[1].name is missing; set it to
          deployments: [{by: tag, job: ship}] | deployments[0].job applies only if
          incidents: {window: 48} | incidents.window must be 1 to 99999 with a unit
          incidents: {match: both} | incidents.match must be any or all
          incidents: {match: all, types: [Bug]} | incidents.match is all, which needs both
          services: {a: {path: x}} | services.a.repository is missing
          services: {a: {repository: r, paths: [apps/*]}} | services.a.paths cannot hold a pattern
          working_hours: {days: [monday]} | working_hours.days must list one or more of [mon,
          working_hours: {days: []} | working_hours.days must list one or more of [mon,
          working_hours: {from: 09:00} | working_hours.to is missing; set it to a time
          working_hours: {from: 9, to: 17} | working_hours.from must be 00:00 to 24:00
          working_hours: {from: 09:00, to: 24:30} | working_hours.to must be 00:00 to 24:00
          working_hours: {from: 09:00, to: 09:00} | working_hours.to must differ from 'from'
          working_hours: {teams: {a: {timezone: IST}}} | working_hours.teams.a.timezone must be an
          services: {a: } | services.a.repository is missing
          services: {a: {repository: r, path: x, paths: [z]}} | services.a.path cannot stand beside
          services: {a: {repository: r, deployed_from: {}}} | services.a.deployed_from.repository is
          """)
  void anErrorNamesTheKey(String yaml, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse(yaml))
        .withMessageStartingWith(message);
  }

  private static Patterns listOf(String pattern) {
    return Patterns.of(List.of(pattern), List.of());
  }
}
