package dev.hookline.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.Headers;
import dev.hookline.contract.WireRecord;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.derived.DerivedTableRefresher;
import dev.hookline.tables.typed.TypedTableFiller;
import dev.hookline.tables.typed.TypedTables;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole job, from the topic to the tables. */
class WebhookPipelineIT extends PipelineFixture {

  private final Instant threeHoursAgo =
      now.truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(3));

  @BeforeEach
  void startJob() throws Exception {
    startFrom(null);
  }

  @Test
  void countsEachEventOnceAndLateEventsOnlyInTheView() {
    append(merged("a", threeHoursAgo), merged("a", threeHoursAgo));
    append(merged("b", threeHoursAgo.plusSeconds(3_599)), merged("c", now));
    append(merged("late", now.minus(Duration.ofDays(6))));
    append(merged("nobody", now).body(mergedBody(now).replace("\"User\"", "\"Bot\"")));
    awaitEvents(5);
    awaitWindowed(3);
    assertThat(
            database.lines(
                "SELECT events, pr_merged, version FROM internal_employee_windows WHERE person_id = '9'"
                    + " ORDER BY hour"))
        .containsExactly("2\t2\t2", "1\t1\t1");
    assertThat(database.value("SELECT sum(pr_merged) FROM v_employee_metrics_hourly"))
        .isEqualTo("4");
    assertThat(
            database.lines(
                "SELECT event_id, late, person_id, payload_time = event_time, received_at"
                    + " = fromUnixTimestamp64Milli("
                    + now.toEpochMilli()
                    + "), version = 9223372036854775808 - "
                    + now.toEpochMilli()
                    + ", payload LIKE '{%}' FROM v_events_with_payloads ORDER BY event_id"))
        .containsExactly(
            "a\t0\t9\t1\t1\t1\t1",
            "b\t0\t9\t1\t1\t1\t1",
            "c\t0\t9\t1\t1\t1\t1",
            "late\t1\t9\t1\t1\t1\t1",
            "nobody\t0\t\t1\t1\t1\t1");
    assertThat(database.value("SELECT count() FROM normalized_events")).isEqualTo("5");
    // No wait: objects are inserted before their events.
    assertThat(database.lines("SELECT repo_id, number, state FROM pull_requests FINAL"))
        .containsExactly("5\t1\tmerged");
    assertThat(database.value("SELECT name FROM repositories FINAL")).isEqualTo("octo/repo");
    assertThat(database.value("SELECT count() FROM rejected_events")).isEqualTo("0");
  }

  @Test
  void writesRejectsToTableAndTopicAndContinues() {
    append(merged("a", now), merged("a", now).body("{\"other\":1}"));
    append(merged("broken", now).body("{\"half\":"));
    topic.append(
        new KafkaRecord("", 0, 0, 0, new WireRecord(null, Map.of(), "no record".getBytes(UTF_8))));
    append(merged("b", now));
    awaitEvents(2);
    await("three rejects in the table")
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(
                        database.lines(
                            "SELECT reason, event_id, payload, payload_size FROM v_rejected_events_with_payloads"
                                + " ORDER BY reason"))
                    .containsExactly(
                        "identity_conflict\ta\t{\"other\":1}\t11",
                        "malformed_body\tbroken\t{\"half\":\t8",
                        "missing_header\t\tno record\t9"));
    await("three rejects in the topic")
        .atMost(TIMEOUT)
        .until(() -> deadLetterRecords().size() == 3);
    for (DeadLetterReader.DeadLetter letter : deadLetterRecords()) {
      String reason = letter.headers().get(Headers.REJECT_REASON);
      String origin = letter.headers().get(Headers.REJECT_ORIGIN);
      assertThat(
              database.value(
                  "SELECT concat(topic, '/', toString(kafka_partition), '/',"
                      + " toString(kafka_offset)) FROM v_rejected_events WHERE reason = '"
                      + reason
                      + "'"))
          .isEqualTo(origin);
      assertThat(letter.headers().get(Headers.REJECT_DETAIL)).isNotEmpty();
    }
    assertThat(
            deadLetterRecords().stream()
                .filter(deadLetter -> deadLetter.key().equals("acme:github:broken")))
        .singleElement()
        .satisfies(deadLetter -> assertThat(deadLetter.value()).isEqualTo("{\"half\":"))
        .satisfies(
            deadLetter -> assertThat(deadLetter.headers()).containsEntry(Headers.ORG, "acme"));
  }

  @Test
  void noLossOrDuplicatesAfterRestoringTheSameSavepointTwice(@TempDir Path folder)
      throws Exception {
    Files.writeString(
        folder.resolve("counts.sql"),
        "-- every: 1d\nSELECT event_id, count() AS n FROM v_events_with_payloads GROUP BY event_id");
    Files.writeString(
        folder.resolve("merges.yaml"),
        "source: github\ncolumns: {action: {path: action, type: String}}");
    ClickHouseClient writer = database.writer();
    new UserTableMigrator(writer, line -> {}).apply(folder, "");
    TypedTableFiller filler =
        new TypedTableFiller(writer, TypedTables.list(writer).get(0), FeedPosition.read(writer));
    append(merged("a", threeHoursAgo), merged("b", threeHoursAgo));
    awaitEvents(2);
    String older = job.stop();
    append(merged("a", threeHoursAgo), merged("c", threeHoursAgo));
    startFrom(older);
    awaitEvents(3);
    awaitWindowed(3);
    assertThat(database.value("SELECT count() FROM normalized_events")).isEqualTo("3");
    awaitCountedByHour(3);
    List<String> before = hourlyRows();
    filler.fill(FeedPosition.read(writer), Duration.ofMinutes(5));
    job.stop();
    append(merged("d", now));
    startFrom(older);
    awaitEvents(4);
    awaitWindowed(4);
    assertThat(hourlyRows()).containsAll(before);
    job.stop(); // so that every block is inserted
    assertThat(number("SELECT sum(events) FROM v_events_by_hour")).isEqualTo(4);
    assertThat(database.value("SELECT count() FROM v_events WHERE event_id = 'c'")).isEqualTo("1");
    new DerivedTableRefresher(writer, line -> {}).refreshOrEmpty(Duration.ofMinutes(2));
    assertThat(database.lines("SELECT * FROM hookline_own.counts ORDER BY event_id"))
        .containsExactly("a\t1", "b\t1", "c\t1", "d\t1");
    filler.fill(FeedPosition.read(writer), Duration.ofMinutes(5));
    assertThat(database.lines("SELECT event_id FROM hookline_own.merges WHERE action = 'closed'"))
        .containsExactlyInAnyOrder("a", "b", "c", "d");
  }

  @Test
  void hourlyActivityCanBeSwitchedOffAndOnAcrossRestores() throws Exception {
    append(merged("before", threeHoursAgo));
    awaitWindowed(1);

    restartWith(JobConfig.HourlyActivity.OFF);
    append(merged("off", threeHoursAgo), merged("off-late", now.minus(Duration.ofDays(6))));
    awaitEvents(3);

    restartWith(JobConfig.HourlyActivity.ON);
    append(merged("after", threeHoursAgo));
    awaitEvents(4);
    awaitWindowed(2);
    assertThat(database.value("SELECT sum(pr_merged) FROM v_employee_metrics_hourly"))
        .isEqualTo("2");
    assertThat(
            database.lines(
                "SELECT event_id, hourly_off, concat(person_id, person_login), length(import_keys)"
                    + " FROM normalized_events ORDER BY event_id"))
        .containsExactly(
            "after\t0\t9ada\t1", "before\t0\t9ada\t1", "off\t1\t\t1", "off-late\t1\t\t1");
  }

  private void restartWith(JobConfig.HourlyActivity activity) throws Exception {
    String savepoint = job.stop();
    JobConfig.Windows windows = config.windows();
    config =
        new JobConfig(
            config.kafka(),
            config.clickhouse(),
            config.dedup(),
            new JobConfig.Windows(windows.lateness(), windows.fireInterval(), activity));
    startFrom(savepoint);
  }

  @Test
  void failsOnARecreatedTopicUntilStartedWithoutState() throws Exception {
    append(merged("a", now));
    awaitEvents(1);
    String savepoint = job.stop();
    topic.recreate(3);
    append(merged("b", now));
    startFrom(savepoint);
    awaitSameFailureTwice("topic webhook-events was recreated");
    assertThat(job.status().isGloballyTerminalState()).isFalse();
    assertThat(database.value("SELECT count() FROM normalized_events")).isEqualTo("1");
    job.cancel();
    startFrom(null); // without state, reads the new topic from the beginning
    awaitEvents(2);
    assertThat(database.value("SELECT uniqExactIf(topic_id, topic_id <> '') FROM v_events"))
        .isEqualTo("2");
  }

  @Test
  void aStartWithoutStateContinuesFromTheStoredEventsThatKafkaHasLost() throws Exception {
    append(merged("a", threeHoursAgo), merged("b", threeHoursAgo), merged("c", threeHoursAgo));
    awaitEvents(3);
    job.stop();
    topic.recreate(3);
    append(merged("a", threeHoursAgo), merged("b", threeHoursAgo), merged("d", threeHoursAgo));
    append(merged("c", threeHoursAgo).body("{\"other\":1}"));
    startFrom(null);
    awaitEvents(4);
    awaitWindowed(4);
    job.stop();
    assertThat(database.lines("SELECT events, pr_merged FROM internal_employee_windows"))
        .containsExactly("4\t4");
    assertThat(database.value("SELECT sum(events) FROM v_events_by_hour")).isEqualTo("4");
    assertThat(database.lines("SELECT event_id, reason FROM v_rejected_events"))
        .containsExactly("c\tidentity_conflict");
  }

  @Test
  void countsAnEventOnceThatIsSentAgainAfterAYear() throws Exception {
    Instant lastYear = now.minus(Duration.ofDays(365));
    append(merged("a", lastYear).received(lastYear));
    awaitEvents(1);
    job.stop();
    topic.recreate(3);
    startFrom(null);
    append(merged("a", lastYear), merged("b", lastYear), merged("b", lastYear));
    append(merged("a", lastYear).body(mergedBody(lastYear) + " "));
    awaitEvents(2);
    awaitNumber("SELECT count() FROM v_rejected_events WHERE reason = 'identity_conflict'", 1);
    job.stop();
    assertThat(database.value("SELECT sum(events) FROM v_events_by_hour")).isEqualTo("2");
  }

  @Test
  void failsWhenTheTopicIsRecreatedWhileTheJobRuns() throws Exception {
    append(merged("a", now));
    awaitEvents(1);
    job.awaitCheckpoint(); // stores the old topic's id in the state
    topic.recreate(3);
    append(merged("b", now));
    awaitSameFailureTwice("topic webhook-events was recreated");
    assertThat(job.status().isGloballyTerminalState()).isFalse();
  }

  @Test
  void failsWhenRetentionDeletedUnreadRecords() throws Exception {
    append(merged("a", now));
    awaitEvents(1);
    String savepoint = job.stop();
    int partition =
        Integer.parseInt(database.value("SELECT kafka_partition FROM normalized_events"));
    topic.append(partition, 4);
    topic.deleteBefore(partition, 4);
    startFrom(savepoint);
    awaitSameFailureTwice(
        "the next offset of webhook-events/" + partition + " is 1, but the log begins at 4");
    assertThat(job.status().isGloballyTerminalState()).isFalse();
    assertThat(database.value("SELECT count() FROM rejected_events")).isEqualTo("0");
  }

  private void append(TestEvent... events) {
    for (TestEvent event : events) {
      topic.append(event.kafkaRecord());
    }
  }

  private void awaitWindowed(int count) {
    await(count + " events in the windows")
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(database.value("SELECT sum(events) FROM internal_employee_windows"))
                    .isEqualTo(String.valueOf(count)));
  }

  /** An insert reaches the table first, and its views some time later. */
  private void awaitCountedByHour(int count) {
    await(count + " events in the view that counts them")
        .atMost(TIMEOUT)
        .untilAsserted(
            () ->
                assertThat(database.value("SELECT sum(events) FROM v_events_by_hour"))
                    .isEqualTo(String.valueOf(count)));
  }

  private List<String> hourlyRows() {
    return database.lines(
        "SELECT person_id, hour, pr_merged, events, version FROM internal_employee_windows ORDER BY ALL");
  }

  private List<DeadLetterReader.DeadLetter> deadLetterRecords() {
    return DeadLetterReader.read(STACK.kafka().bootstrapServers());
  }

  private void awaitSameFailureTwice(String message) throws Exception {
    await("a failure with: " + message).atMost(TIMEOUT).until(() -> failedWith(message, 0));
    long first = job.failure().orElseThrow().time();
    await("another failure with: " + message)
        .atMost(TIMEOUT)
        .until(() -> failedWith(message, first));
  }

  private boolean failedWith(String message, long after) throws Exception {
    return job.failure()
        .filter(failure -> failure.time() > after && failure.trace().contains(message))
        .isPresent();
  }

  private TestEvent merged(String id, Instant time) {
    return TestEvent.event(id).received(now).body(mergedBody(time));
  }
}
