package dev.hookline.simulator.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.simulator.organisation.Webhook;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrganisationHistoryTest {

  private static final Instant END = Instant.parse("2026-03-06T15:00:00Z");

  @Test
  void theSameSettingsGiveTheSameBytes() {
    List<String> first = texts(history(1));

    assertThat(texts(history(1))).isEqualTo(first);
    assertThat(texts(history(2))).doesNotContainAnyElementsOf(first);
  }

  @ParameterizedTest
  @CsvSource({"5000, 1", "10000, 6"})
  void hasAboutTheRequestedNumberOfWebhooks(long events, int jobs) {
    assertThat(history(1).events(events, jobs).webhooks().count())
        .isCloseTo(events, withinPercentage(15));
  }

  /** Tests of other modules end their history now, at any hour of the week. */
  @Test
  void aWeekHasMergesDeploymentsAndAnIncidentWheneverItEnds() {
    for (int hour = 0; hour < 7 * 24; hour++) {
      Instant end = END.plus(Duration.ofHours(hour));
      assertThat(texts(new OrganisationHistory(1, end).span(Duration.ofDays(7)).size(4, 1)))
          .as("until %s", end)
          .anyMatch(text -> text.contains("\"merged\":true"))
          .anyMatch(text -> text.contains("\"production_environment\":true"))
          .anyMatch(text -> text.contains("\"name\":\"incident\""));
    }
  }

  @Test
  void hasTheStepsThatTheDemoOmits() {
    assertThat(String.join("\\n", texts(history(1).events(5000, 1))))
        .contains("ready_for_review", "review_requested", "discussion_r", "issuecomment")
        .contains("\"reopened\"", "issue_reopened", "staging", "Revert", "\"member\"");
  }

  @Test
  void everyObjectStartsWithItsOpeningEventAndTimeNeverRunsBackwards() throws IOException {
    Map<String, String> openings =
        Map.of(
            "pull_request", "opened",
            "issues", "opened",
            "workflow_run", "requested",
            "workflow_job", "queued");
    Set<String> known = new HashSet<>();
    Instant last = Instant.EPOCH;
    for (Webhook webhook : play(history(7).events(5000, 2))) {
      assertThat(webhook.at()).isBetween(last, END);
      last = webhook.at();
      assertThat(known.add(webhook.deliveryId())).isTrue();
      JsonNode body = new ObjectMapper().readTree(webhook.body());
      String opening = openings.get(webhook.eventType());
      if (opening != null) {
        String object = webhook.eventType().equals("issues") ? "issue" : webhook.eventType();
        boolean isNew = known.add(object + body.get(object).get("id"));
        boolean opens = body.get("action").asText().equals(opening);
        boolean again = body.at("/workflow_run/run_attempt").asInt() > 1;
        assertThat(opens && !again).as(body.toString()).isEqualTo(isNew);
      }
    }
  }

  @Test
  void deploysWhatWasMerged() throws IOException {
    Set<String> merged = new HashSet<>();
    List<String> deployed = new ArrayList<>();
    for (Webhook webhook : play(history(8).events(5000, 1))) {
      JsonNode body = new ObjectMapper().readTree(webhook.body());
      if (body.at("/pull_request/merged").asBoolean()) {
        merged.add(body.at("/pull_request/merge_commit_sha").asText());
      } else if (webhook.eventType().equals("deployment")) {
        deployed.add(body.at("/deployment/sha").asText());
      }
    }

    assertThat(deployed).hasSizeGreaterThan(100);
    assertThat(merged).containsAll(deployed);
  }

  private static List<String> texts(OrganisationHistory history) {
    return play(history).stream()
        .map(webhook -> webhook.deliveryId() + webhook.at() + new String(webhook.body(), UTF_8))
        .toList();
  }

  private static OrganisationHistory history(long seed) {
    return new OrganisationHistory(seed, END);
  }

  private static List<Webhook> play(OrganisationHistory history) {
    return history.webhooks().toList();
  }
}
