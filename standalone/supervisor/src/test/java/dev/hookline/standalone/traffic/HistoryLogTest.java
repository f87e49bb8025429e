package dev.hookline.standalone.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryLogTest {

  private static final Attempt FIRST =
      new Attempt("acme:github:a", 1, 2, 10, 10_010, AttemptOutcome.UNKNOWN, 0, "no\nanswer");
  private static final Attempt SECOND =
      new Attempt("acme:github:a", 2, 1, 10_300, 10_320, AttemptOutcome.OK, 202, "");

  @TempDir Path directory;
  private Path file;

  @BeforeEach
  void name() {
    file = directory.resolve("deep/history.jsonl");
  }

  private static DeliverySpec spec(String id) {
    return DeliverySpec.of(
        new OutgoingDelivery("github", "acme", "ping", id, "1", "application/json", new byte[] {1}),
        Expectation.ROW);
  }

  private List<JsonNode> lines() throws IOException {
    List<JsonNode> lines = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      lines.add(new ObjectMapper().readTree(line));
    }
    return lines;
  }

  @Test
  void theFileHasEverythingInItsOrderBeforeTheLogIsClosed() throws IOException {
    try (HistoryLog log = new HistoryLog(file)) {
      log.spec(spec("a"));
      log.spec(spec("a"));
      log.attempt(FIRST);
      log.fault(Map.of("fault", "kill-kafka"));
      log.attempt(SECOND);

      assertThat(lines())
          .extracting(line -> line.path("kind").asText())
          .containsExactly("intent", "attempt", "fault", "attempt");
      assertThat(lines().get(1).path("detail").asText()).isEqualTo("no\nanswer");
    }
  }

  @Test
  void listsSentAcknowledgedAndPossibleDeliveries() {
    try (HistoryLog log = new HistoryLog(file)) {
      List.of("a", "unknown", "refused", "unsent").forEach(id -> log.spec(spec(id)));
      log.attempt(FIRST);
      log.attempt(SECOND);
      log.attempt(new Attempt("acme:github:unknown", 1, 1, 1, 2, AttemptOutcome.UNKNOWN, 503, ""));
      log.attempt(new Attempt("acme:github:refused", 1, 1, 1, 2, AttemptOutcome.FAIL, 401, ""));
      SenderHistory history = log.history();

      assertThat(history.specs()).hasSize(4);
      assertThat(history.sent()).hasSize(3);
      assertThat(history.acknowledged()).containsExactly("acme:github:a");
      assertThat(history.possible()).containsExactly("acme:github:a", "acme:github:unknown");
      assertThat(history.attempts("acme:github:a")).containsExactly(FIRST, SECOND);
      assertThat(history.redelivered()).isEqualTo(1);
    }
  }

  @Test
  void theHistoryIsCompleteUpToTheFirstAttemptInFlight() {
    try (HistoryLog log = new HistoryLog(file)) {
      assertThat(log.isCompleteUpTo(Instant.now())).isTrue();
      long first = log.attemptStarts();
      long second = log.attemptStarts();
      assertThat(log.isCompleteUpTo(Instant.ofEpochMilli(first - 1))).isTrue();
      assertThat(log.isCompleteUpTo(Instant.ofEpochMilli(first))).isFalse();

      log.attemptEnded(first);
      assertThat(log.isCompleteUpTo(Instant.ofEpochMilli(second))).isFalse();
      log.attemptEnded(second);
      assertThat(log.isCompleteUpTo(Instant.ofEpochMilli(second))).isTrue();
    }
  }

  @Test
  void linesOfManyThreadsDoNotRunIntoEachOther() throws IOException {
    try (HistoryLog log = new HistoryLog(file)) {
      IntStream.range(0, 1_000).parallel().forEach(i -> log.spec(spec("" + i)));
    }
    assertThat(lines()).hasSize(1_000);
  }

  @Test
  void anAttemptWithoutItsSpecIsAnError() {
    assertThatThrownBy(() -> SenderHistory.of(List.of(), List.of(FIRST)))
        .hasMessageContaining("an attempt without a spec");
  }
}
