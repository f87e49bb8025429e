package dev.hookline.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.model.Limits;
import dev.hookline.model.ObjectTypes;
import dev.hookline.testsupport.junit.Thorough;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No input stops another: extreme inputs through the whole job into ClickHouse. */
class ExtremeInputsIT extends PipelineFixture {

  @Test
  void aHugePushIsStoredAndSoIsTheNextOrganisationsEvent() throws Exception {
    String push =
        """
        {"ref":"refs/heads/%s","repository":{"id":5,"full_name":"octo/repo"},"commits":[%s]}"""
            .formatted(
                "r".repeat(300_000),
                IntStream.range(0, 8_000)
                    .mapToObj("{\"id\":\"%040x\"}"::formatted)
                    .collect(joining(",")));
    startFrom(null);
    appendAll(
        Stream.of(
            delivery("acme", "push", "huge", push),
            delivery("other", "pull_request", "next", mergedBody(now))));

    awaitEvents(2);
    assertThat(database.lines("SELECT length(ref), commit_count FROM pushes FINAL"))
        .containsExactly(Limits.MAX_ID_LENGTH + "\t8000");
    assertThat(number("SELECT count() FROM commits FINAL")).isEqualTo(Limits.MAX_COMMITS);
    assertThat(database.lines("SELECT org FROM pull_requests FINAL")).containsExactly("other");
  }

  @Test
  void shuffledMonthsMakeOneInsertPerMonthAndNoWindows() throws Exception {
    List<Instant> times = new ArrayList<>();
    for (int i = 0; i < 10_800; i++) {
      times.add(now.atZone(ZoneOffset.UTC).minusMonths(1 + i % 52).toInstant());
    }
    times.addAll(List.of(Instant.ofEpochSecond(1), Instant.parse("2099-12-31T00:00:00Z"), now));
    Collections.shuffle(times, new Random(1));
    appendAll(
        IntStream.range(0, times.size())
            .mapToObj(i -> delivery("acme", "pull_request", "e" + i, mergedBody(times.get(i)))));
    // Rejects need no checkpoint, so one at the end of each partition shows that all was read.
    IntStream.range(0, PARTITIONS).forEach(partition -> topic.append(partition, 1));
    job = RunningJob.start(cluster, config, directory, null, Duration.ofDays(100_000));
    awaitNumber("SELECT count() FROM v_rejected_events", PARTITIONS);

    await("one checkpoint").atMost(TIMEOUT).ignoreExceptions().untilAsserted(job::awaitCheckpoint);
    assertThat(number("SELECT count() FROM pull_requests FINAL")).isEqualTo(1);
    awaitEvents(times.size());
    assertThat(number("SELECT uniqExact(ingest_block) FROM normalized_events"))
        .isLessThanOrEqualTo(52 * RunningJob.PARALLELISM + 3);
    // Only the event of this hour has a window, and no other time has expired it.
    awaitNumber("SELECT sum(events) FROM internal_employee_windows", 1);
    assertThat(number("SELECT count() FROM v_rejected_events")).isEqualTo(PARTITIONS);
  }

  /** {@link CorruptedPayloadsTest} checks the same mutants without servers. */
  @Test
  @Thorough
  void everyMutantEndsAsOneRowOrOneReject() throws Exception {
    int mutants = 400;
    startFrom(null);
    appendAll(IntStream.range(0, mutants).mapToObj(number -> Mutants.of(number, 500_000)));

    String outcomes =
        "(SELECT event_id FROM normalized_events UNION ALL SELECT event_id FROM v_rejected_events)";
    awaitNumber("SELECT uniqExact(event_id) FROM " + outcomes, mutants);
    assertThat(number("SELECT count() FROM " + outcomes)).isEqualTo(mutants);
    assertThat(number("SELECT count() FROM normalized_events")).isBetween(mutants / 2, mutants - 1);
    assertThat(number("SELECT countIf(NOT isValidUTF8(payload)) FROM normalized_events")).isZero();
    assertThat(ObjectTypes.all())
        .allSatisfy(type -> assertThat(number("SELECT count() FROM " + type.table())).isPositive());
  }

  private void appendAll(Stream<WebhookRecord> records) {
    topic.appendAll(records.map(RecordCodec::encode));
  }

  private WebhookRecord delivery(String org, String eventType, String id, String json) {
    byte[] body = json.getBytes(UTF_8);
    return new WebhookRecord(
        new EventIdentity(org, "github", id),
        "hook",
        id,
        eventType,
        ContentType.JSON,
        now,
        ContentHash.of(body),
        body);
  }
}
