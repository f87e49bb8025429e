package dev.hookline.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.ZoneOffset.UTC;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.TestObjects.Delivery;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.IssueFact;
import dev.hookline.facts.row.PullRequestFact;
import dev.hookline.facts.row.WorkflowJobFact;
import dev.hookline.simulator.acme.AcmeHistory;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the facts of the demo company at any hour of its last week. */
class DemoStoryTest {

  private static final LocalDate MONDAY = LocalDate.of(2026, 6, 15);
  private static final Instant WEEK_START = MONDAY.atStartOfDay(UTC).toInstant();
  private static final Instant WEEK_END = WEEK_START.plus(Duration.ofDays(7));

  private static List<Webhook> webhooks;
  private static CaseRows rows;
  private static List<ChangeFact> changes;

  @BeforeAll
  static void compute() throws IOException {
    webhooks = new AcmeHistory(MONDAY).until(WEEK_END);
    Path catalog = Checkout.root().resolve("delivery-metrics/src/main/resources/demo-catalog.yaml");
    List<Delivery> deliveries =
        webhooks.stream()
            .map(
                one ->
                    new Delivery(
                        one.source(), one.eventType(), new String(one.body(), UTF_8), one.at()))
            .toList();
    rows =
        new CaseRows(
            CaseRows.compute(
                TestCatalogs.parse(Files.readString(catalog)), TestObjects.of(deliveries)));
    changes = rows.all(ChangeFact.class).stream().toList();
  }

  @Test
  void onlyPaymentsGotSlowInTheDefaultTimeRange() {
    List<String> services =
        rows.rollouts().stream()
            .map(DeploymentFact::service)
            .filter(service -> !service.endsWith("old-shop"))
            .distinct()
            .toList();
    assertThat(services).hasSize(12);
    for (Instant now : hours()) {
      Instant from =
          LocalDate.ofInstant(now, UTC)
              .minusDays(90)
              .with(DayOfWeek.MONDAY)
              .atStartOfDay(UTC)
              .toInstant();
      Instant before = from.minus(Duration.between(from, now));
      assertThat(webhooks.get(0).at()).isBefore(before);
      for (String service : services) {
        double ratio =
            median(service, from, now, row -> row.leadTime().leadSeconds())
                / median(service, before, from, row -> row.leadTime().leadSeconds());
        if (service.equals("payments")) {
          assertThat(ratio).as("lead time at %s", now).isGreaterThan(4);
          assertThat(median(service, from, now, row -> row.leadTime().pickupSeconds()))
              .isGreaterThan((double) Duration.ofDays(3).toSeconds());
        } else {
          assertThat(ratio).as("lead time of %s at %s", service, now).isBetween(0.8, 1.2);
        }
      }
    }
  }

  @Test
  void somethingAlwaysWaitsForAReviewAndForADeployment() {
    for (Instant now : hours()) {
      assertThat(rows.all(PullRequestFact.class))
          .as("at %s", now)
          .anyMatch(
              one ->
                  one.author().authorKind().equals("human")
                      && waits(
                          one.lifecycle().createdAt(),
                          one.review().firstReviewAt() == null
                              ? one.lifecycle().mergedAt()
                              : one.review().firstReviewAt(),
                          now));
      assertThat(changes)
          .as("at %s", now)
          .anyMatch(
              one ->
                  !one.author().authorKind().equals("bot")
                      && waits(one.mergedAt(), one.deployment().deployedAt(), now));
    }
  }

  @Test
  void theTicketToTryHasTwoChangesForTwoServicesThatAreLive() {
    assertThat(rows.all(IssueFact.class))
        .filteredOn(issue -> issue.title().equals("Let customers pay with gift cards"))
        .map(IssueFact::issueKey)
        .containsExactly(AcmeHistory.TICKET);
    assertThat(changes)
        .filteredOn(change -> change.issueKeys().contains(AcmeHistory.TICKET))
        .hasSize(2)
        .allSatisfy(
            change -> {
              assertThat(change.services()).containsExactlyInAnyOrder("cart", "checkout");
              assertThat(change.deployment().deployedAt()).isBefore(WEEK_START);
            });
  }

  @Test
  void hasJobsThatWaitAndJobsThatAreFlaky() {
    assertThat(rows.all(WorkflowJobFact.class))
        .allMatch(job -> job.queuedSeconds() != null && job.runSeconds() != null)
        .anyMatch(WorkflowJobFact::isFlaky);
  }

  @Test
  void hasEachKindOfAuthorAndOfRecovery() {
    assertThat(changes).map(row -> row.author().authorKind()).contains("human", "agent", "bot");
    assertThat(rows.rollouts())
        .filteredOn(row -> row.stability().failed())
        .hasSize(8)
        .allMatch(one -> one.stability().incidents() == 1 && one.stability().recoveredAt() != null);
    assertThat(rows.rollouts()).filteredOn(row -> row.rollout().isRollback()).hasSize(2);
  }

  @Test
  void aLaterEndOnlyAddsWebhooks() {
    List<Webhook> earlier =
        new AcmeHistory(MONDAY.plusDays(2)).until(WEEK_START.plusSeconds(212_345));

    assertThat(earlier.size()).isLessThan(webhooks.size());
    for (int i = 0; i < earlier.size(); i++) {
      assertThat(earlier.get(i).deliveryId()).isEqualTo(webhooks.get(i).deliveryId());
      assertThat(earlier.get(i).body()).isEqualTo(webhooks.get(i).body());
    }
    assertThat(
            AcmeHistory.ofRepository(changes.get(0).repository().repoId())
                .orElseThrow()
                .until(WEEK_END))
        .last()
        .returns(webhooks.get(webhooks.size() - 1).deliveryId(), Webhook::deliveryId);
  }

  private static List<Instant> hours() {
    return Stream.iterate(WEEK_START, WEEK_END::isAfter, at -> at.plusSeconds(3600)).toList();
  }

  private static boolean waits(Instant since, @Nullable Instant until, Instant now) {
    return since.isBefore(now) && (until == null || until.isAfter(now));
  }

  private static double median(
      String service, Instant from, Instant to, Function<ChangeFact, @Nullable Long> seconds) {
    List<Long> sorted =
        changes.stream()
            .filter(one -> one.counted() && service.equals(one.deployment().service()))
            .filter(
                one ->
                    requireNonNull(one.deployment().deployedAt()).isAfter(from)
                        && one.deployment().deployedAt().isBefore(to))
            .map(one -> requireNonNull(seconds.apply(one)))
            .sorted()
            .toList();
    assertThat(sorted).as(service).hasSizeGreaterThanOrEqualTo(10);
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2.0;
  }
}
