package dev.hookline.worker.rule;

import static dev.hookline.outbox.TestOutbox.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.deletion.Selection;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import dev.hookline.watermark.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleRunnerIT extends RuleFixture {

  RuleRunnerIT() throws IOException {}

  @Test
  void theShippedRuleReportsEachGapOnce() throws Exception {
    database.run(
        "INSERT INTO missed_deliveries SELECT '"
            + org
            + "', 'github', '7', 'lost', 'found', now() - 7200");
    database.run(
        "INSERT INTO rejected_events (org, reason, received_at) SELECT '"
            + org
            + "', 'malformed_body', now()");
    rule("data-incomplete", Files.readString(ROOT.resolve("conf/rules/data-incomplete.sql")));

    for (int reading = 0; reading < 2; reading++) {
      assertThat(run("slack")).isEmpty();
      assertThat(table.rows("resolves, split_part(text, ':', 2)"))
          .containsExactly(
              "f  hook 7 misses 1 of its deliveries. Run hookline reconcile github.",
              "f  the job rejected 1 of its events as malformed_body. Run hookline rejects list.");
    }
  }

  @Test
  void theSubscriptionOfTheDocsPostsTwoDeliveriesWithEqualContentTwice() throws Exception {
    Matcher example =
        Pattern.compile("(?s)-- rule: releases.*?(?=```)")
            .matcher(Files.readString(ROOT.resolve("docs/read/alert-rules.md")));
    assertThat(example.find()).isTrue();
    rule("releases", example.group());
    try (RuleRunner runner = runner("json")) {
      for (String delivery : List.of("1", "2", "1")) {
        database.run(
            "INSERT INTO normalized_events (org, source, event_type, event_id, received_at, payload) SELECT '%s', 'github', 'release', '%s', now(), '{}'"
                .formatted(org, delivery));
        runner.runOnce();
      }
    }
    assertThat(table.rows("destination")).containsExactly("archive", "archive");
  }

  @Test
  void aDeletedEventThatReturnsForAWhileIsNotReportedAgain() throws Exception {
    rule("mine", VALID.replace("'c'", "event_id") + "FROM v_events WHERE org = {org:String}");
    String event =
        "INSERT INTO normalized_events (org, source, event_id, received_at) SELECT '%s', 'custom-shop', 'a', now() - 1"
            .formatted(org);
    Sweeper sweeper = new Sweeper(database.writer(), ErasureConfig.NONE, OutboxConfig.NONE);
    try (RuleRunner runner = runner("json")) {
      database.run(event);
      runner.runOnce();
      sweeper.deletions().delete(sweeper.deletions().preview(Selection.of(org), () -> {}));
      sweeper.sweep(step -> {});
      runner.runOnce();
      database.run(event);
      runner.runOnce();
    }
    assertThat(run("json")).isEmpty();
    assertThat(table.rows("rule")).containsExactly("mine");
  }

  @Test
  void anUnfinishedSweepIsALaggingStageThatSilencesNoRule() throws Exception {
    rule("mine", VALID);
    Sweeper sweeper = new Sweeper(database.writer(), ErasureConfig.NONE, OutboxConfig.NONE);
    sweeper.deletions().expire(org, "custom-shop", minutesAgo(60));

    assertThat(watermark().stages())
        .anyMatch(stage -> stage.kind() == Stage.Kind.SWEEP && !stage.lag().isEmpty());
    assertThat(run("json")).isEmpty();
    assertThat(table.rows("rule")).containsExactly("mine");

    sweeper.sweepNew(step -> {});
    assertThat(watermark().stages()).noneMatch(stage -> stage.kind() == Stage.Kind.SWEEP);
  }

  @Test
  void aLargeResultIsReadCompletelyAndOrdinalsSeparateTheMessagesOfOneCause() throws Exception {
    // Three quarters of the rows are in one minute.
    rule(
        "mine",
        VALID.replace("{org:String}", "concat({org:String}, toString(number % 7))")
            + ", number AS ordinal, toDateTime("
            + now.getEpochSecond()
            + " - greatest(number, 3000)) AS at FROM numbers(4000); ");
    assertThat(run("slack")).isEmpty();
    assertThat(table.rows("caused_at")).hasSize(4_000);
  }

  @ParameterizedTest
  @CsvSource({
    "slack, /text, Look: &lt; !channel&gt; \"$1\" {org} @ here",
    "jira-comment, /body, Look: < \\!channel> \"$1\" \\{org\\} @ here",
    "json, /data/cause, c",
    "pagerduty, /routing_key, k",
    "pagerduty, /event_action, resolve",
    "own.json, /a/0, c of mine"
  })
  void aTemplateEscapesEveryValue(String template, String pointer, String expected)
      throws Exception {
    if (template.endsWith(".json")) {
      Files.writeString(directory.resolve("own.json"), "{\"a\": [\"{cause} of {rule}\"]}");
    }
    rule("mine", VALID + ", true AS resolves");
    assertThat(run(template)).isEmpty();
    assertThat(
            new ObjectMapper()
                .readTree(table.rows("convert_from(body, 'UTF8')").get(0))
                .at(pointer)
                .asText())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      rule: mine   | rule: good    | 2: 'rule' is also the name
      to: team     | to: teem      | 3: 'to' must be one of the destinations
      expire: 6h   | expires: 6h   | 4: 'expires' is unknown
      expire: 6h   | expire: 8d    | 4: 'expire' must be a duration from 1min to 7d
      {title}      | {titel}       | 5: 'text' uses {titel}
      {org:String} | 's'           | 6: a rule runs once for each organisation
      AS cause     | AS reason     | 6: column 'cause' is missing
      'c' AS cause | 1 AS cause    | 7: column 'cause' is UInt8
      'c' AS cause | nope AS cause | 7: Unknown expression identifier `nope`
      'c' AS cause | 'c' 'd' cause | 7: Syntax error
      'c' AS cause | toString(toInt8('(line 9999999999, col 1)')) AS cause | 6: Cannot parse
      """)
  void anInvalidRuleIsReportedWithItsLineAndStopsNoOther(String valid, String invalid, String error)
      throws Exception {
    rule("good", VALID.replace("mine", "good"));
    rule("mine", VALID.replace(valid, invalid));
    rule("next", VALID.replace("mine", "next"));
    assertThat(run("slack")).singleElement().asString().startsWith("mine.sql:" + error);
    assertThat(table.rows("rule")).containsExactly("good", "next");
  }

  @Test
  void aRuleReadsNoHistoryWhileItsTablesAndTheMinuteStayTheSame() throws Exception {
    database.run(
        """
        INSERT INTO events_by_hour (org, hour, ingest_block)
        SELECT '%s', toDateTime(number * 3600), generateUUIDv4() FROM numbers(100000)"""
            .formatted(org));
    Files.writeString(
        directory.resolve("mine.sql"),
        VALID + "FROM v_events_by_hour WHERE org = {org:String} AND events = 7777");
    try (ClickHouseProxy proxy = new ClickHouseProxy(clickHouseUrl)) {
      clickHouseUrl = proxy.address().toString();
      try (RuleRunner runner = runner("slack")) {
        runner.runOnce();
        assertThat(proxy.rowsRead()).isGreaterThan(200_000);
        eventually(
            () -> {
              runner.runOnce();
              assertThat(proxy.rowsRead()).isLessThan(30_000);
            });

        database.run("INSERT INTO events_by_hour (org, events) VALUES ('%s', 7777)".formatted(org));
        runner.runOnce();
      }
    }
    assertThat(table.rows("rule")).containsExactly("mine");
  }

  @Test
  void aCauseThatOnlyTheClockRevealsIsSent() throws Exception {
    long due = Instant.now().getEpochSecond() + 2;
    rule("mine", VALID.replace("6h", "1min") + "WHERE now() >= " + due);
    try (RuleRunner runner = runner("slack")) {
      eventually(
          () -> {
            runner.runOnce();
            assertThat(table.rows("rule")).containsExactly("mine");
          });
    }
  }
}
