package dev.hookline.reports.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.EventLog;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.TimeRange;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.reports.trace.LongestWait;
import dev.hookline.reports.trace.TraceReader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the search finds in {@link SearchedHistory}, and what it says about each change. */
class SearchIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final SearchedHistory HISTORY = new SearchedHistory();

  /** The event evt_1 has no time, and a replay has stored it twice. */
  private static final List<String> DELIVERIES =
      List.of(
          """
          INSERT INTO normalized_events (org, source, event_type, event_id, delivery_id, payload_time, received_at)
          SETTINGS optimize_on_insert = 0, async_insert = 0 VALUES
          ('acme', 'custom-pay', 'refund', '1', '', '2019-01-01', now() - 60),
          ('acme', 'custom-pay', 'charge', 'evt_1', 'attempt-1', 0, now() - 3 * 86400),
          ('acme', 'custom-pay', 'charge', 'evt_1', 'attempt-1', 0, now() - 3 * 86400),
          ('acme', 'custom-pay', 'charge', repeat('x', 255), '', now(), now() - 40 * 86400),
          ('other', 'custom-pay', 'charge', 'evt_3', '', 0, now())""",
          """
          INSERT INTO normalized_events (org, source, event_id) SELECT 'cased', 'shop', arrayJoin([
            '72d3162e-cc78-11e3-81ab-4c9367dc0958', 'Msg_AAAAAAAA-0000-0000-0000-000000000001',
            'BBBBBBBB-0000-0000-0000-000000000002', 'bbbbbbbb-0000-0000-0000-000000000002',
            '0123456789abcdef0123456789abcdef', 'evt_aB', 'evt_ab', 'urn:order:7'])""",
          """
          INSERT INTO rejected_events (org, source, event_id, delivery_id, reason, kafka_offset) VALUES
          ('acme', 'custom-pay', 'evt_1', 'attempt-2', 'identity_conflict', 1),
          ('acme', 'custom-pay', 'evt_2', '', 'malformed_body', 2),
          ('other', 'custom-pay', 'evt_3', '', 'malformed_body', 3)""",
          """
          INSERT INTO reject_decisions (event_id, reason, kafka_offset, decision)
          VALUES ('evt_2', 'malformed_body', 2, 'dropped')""");

  private static MigratedDatabase database;
  private static ClickHouseClient analyst;

  @BeforeAll
  static void insertEvents() {
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    database.events().addAll("acme", HISTORY.webhooks.stream()).flush();
    UnmergedFacts.update(database.writer());
    analyst = database.analyst();
    DELIVERIES.forEach(insert -> database.writer().text(insert, "TSV"));
  }

  @Test
  void aDeliveryIsFoundByEitherIdWithWhatBecameOfIt() {
    assertThat(outcomes("evt_1")).containsExactly("stored null", "conflict identity_conflict");
    assertThat(outcomes("attempt-1")).containsExactly("stored null");
    assertThat(outcomes("attempt-2")).containsExactly("conflict identity_conflict");
    assertThat(outcomes("evt_2")).containsExactly("rejected malformed_body");
    assertThat(find("evt_2").deliveries().get(0).summary())
        .isEqualTo("Rejected as malformed_body. The reject was dropped.");
    assertThat(find("evt_2").message()).isNull();
    assertThat(outcomes("x".repeat(255))).containsExactly("stored null");
  }

  @Test
  void aDeliveryIsFoundWithItsOrganisationAndSource() {
    assertThat(outcomes("acme:custom-pay:evt_1")).isEqualTo(outcomes("evt_1"));
    assertThat(outcomes("custom-pay:evt_2")).containsExactly("rejected malformed_body");
    assertThat(outcomes("acme:custom-pay:" + "x".repeat(255))).containsExactly("stored null");
    assertThat(outcomes("acme:github:evt_1")).isEmpty();
    assertThat(outcomes("other:custom-pay:evt_1")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "72D3162E-CC78-11E3-81AB-4C9367DC0958, 72d3162e-cc78-11e3-81ab-4c9367dc0958",
    "CASED:SHOP:72D3162E-cc78-11E3-81AB-4C9367DC0958, 72d3162e-cc78-11e3-81ab-4c9367dc0958",
    "Msg_aaaaaaaa-0000-0000-0000-000000000001, Msg_AAAAAAAA-0000-0000-0000-000000000001",
    "BBBBBBBB-0000-0000-0000-000000000002, BBBBBBBB-0000-0000-0000-000000000002",
    "bbbbbbbb-0000-0000-0000-000000000002, bbbbbbbb-0000-0000-0000-000000000002",
    "0123456789ABCDEF0123456789ABCDEF, 0123456789abcdef0123456789abcdef",
    "evt_aB, evt_aB",
    "evt_ab, evt_ab",
    "evt_AB, ''",
    "urn:order:7, urn:order:7",
    "cased:shop:urn:order:7, urn:order:7"
  })
  void caseIsIgnoredOnlyInHexDigitsAndAnExactMatchWins(String text, String id) {
    assertThat(
            new EventLog(analyst, "cased").find(text, 10).stream().map(row -> row.text("event_id")))
        .isEqualTo(id.isEmpty() ? List.of() : List.of(id));
  }

  @Test
  void anEpicHasTheChangesOfItsTicketsAndTheAnswerOfItsPage() {
    SearchResult result = find("shop-65");

    assertThat(result.message()).isNull();
    assertThat(result.progress().summary())
        .startsWith("55 of its 60 changes are live.")
        .startsWith(pages().issue("SHOP-65").orElseThrow().answer());
    assertThat(result.changes()).hasSize(Search.MAX_RESULTS);
    assertThat(result.truncated()).isTrue();
  }

  @Test
  void anIdThatLooksLikeAPullRequestFindsBoth() {
    assertThat(outcomes("1")).containsExactly("stored null");
    assertThat(find("1").changes()).extracting(SearchResult.Change::name).contains("acme/shop#1");
  }

  @Test
  void theIdOfAnotherOrganisationIsUnknown() {
    assertThat(find("evt_3").foundNothing()).isTrue();
    assertThat(find("evt_3").message()).contains("on its way", "refused", "duplicate");
    assertThat(pages().event("custom-pay:evt_3")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "pull_request, change:",
    "deployment_status, deployment:",
    "issues, issue:",
    "jira:issue_created, issue:"
  })
  void anEventLinksToItsObject(String type, String link) {
    Webhook hook =
        HISTORY.webhooks.stream().filter(any -> any.eventType().equals(type)).findFirst().get();

    assertThat(pages().event(hook.source() + ":" + hook.deliveryId()).orElseThrow().objects())
        .singleElement()
        .satisfies(object -> assertThat(object.text("link")).startsWith(link));
  }

  @Test
  void theLatestEventsAreThoseReceivedLastWhateverTheirOwnTimeIs() {
    assertThat(latest("", "")).hasSize(100).startsWith("1", "attempt-1", "x".repeat(255));
    assertThat(latest("custom-pay", "")).containsExactly("1", "attempt-1", "x".repeat(255));
    assertThat(latest("", "refund")).containsExactly("1");
    assertThat(latest("github", "refund")).isEmpty();
  }

  @Test
  void theLatestEventsNameTheirRepositoryOrTicket() {
    String column = "repository_or_ticket";
    assertThat(latest("github", "push", column))
        .isNotEmpty()
        .allMatch(name -> name.startsWith("acme/"));
    assertThat(latest("jira", "jira:issue_created", column))
        .isNotEmpty()
        .allMatch(key -> key.matches("[A-Z]+-\\d+"));
    assertThat(latest("jira", "", "ticket_id")).isEmpty();
  }

  @Test
  void fewRowsAreReadAlsoFromPartsThatAreOlderThanTheIndexes() throws IOException {
    ClickHouseClient writer = database.writer();
    writer.text(
        """
        INSERT INTO normalized_events (org, source, event_id, delivery_id, payload_time, received_at)
        SELECT 'large', 'shop', lower(hex(MD5(toString(number)))), concat('d', toString(number)), now() - number * 200 AS at, at
        FROM numbers(200000) SETTINGS materialize_skip_indexes_on_insert = 0""",
        "TSV");
    writer.text("SYSTEM START MERGES normalized_events", "TSV"); // a mutation needs them
    for (String index : List.of("by_event_id", "by_delivery_id", "by_receipt")) {
      writer.text("ALTER TABLE normalized_events MATERIALIZE INDEX " + index, "TSV");
    }
    String running =
        "SELECT 1 FROM system.mutations WHERE database = currentDatabase() AND NOT is_done";
    await().atMost(Duration.ofMinutes(2)).until(() -> writer.text(running, "TSV").isEmpty());

    try (ClickHouseProxy proxy = new ClickHouseProxy(database.url().toString())) {
      ClickHouseClient counted = MigratedDatabase.writerAt(proxy.address(), database.server());
      assertThat(new EventLog(counted, "large").find("d123456", 10)).hasSize(1);
      assertThat(proxy.rowsRead()).isBetween(1L, 50_000L);
      TimeRange range = TimeRange.of(Instant.EPOCH, Instant.now());
      assertThat(
              new EventLog(counted, "large").latest(range, "", "", PeopleVisibility.HIDDEN).rows())
          .hasSize(100);
      assertThat(proxy.rowsRead()).isBetween(1L, 50_000L);
      String identity = "large:shop:E10ADC3949BA59ABBE56E057F20F883E";
      assertThat(new EventLog(counted, "large").find(identity, 10)).hasSize(1);
      assertThat(proxy.rowsRead()).isBetween(1L, 75_000L);
    }
  }

  private static List<String> outcomes(String id) {
    return find(id).deliveries().stream()
        .map(found -> found.outcome() + " " + found.reason())
        .toList();
  }

  private static TraceReader pages() {
    return new TraceReader(
        analyst, "acme", PeopleVisibility.HIDDEN, ZoneId.of("UTC"), Instant.now());
  }

  private static List<String> latest(String source, String type) {
    return latest(source, type, "id");
  }

  private static List<String> latest(String source, String type, String column) {
    return new EventLog(analyst, "acme")
        .latest(TimeRange.of(Instant.EPOCH, Instant.now()), source, type, PeopleVisibility.HIDDEN)
        .toJson()
        .findValuesAsText(column);
  }

  @Test
  void anIssueKeyFindsEachChangeWithItsStateAndLongestWait() {
    List<SearchResult.Change> changes = find("shop-1").changes();

    assertThat(changes)
        .extracting(change -> change.name() + " " + change.summary())
        .containsExactly(
            "acme/shop#6 closed without a merge on 2025-03-05 16:00 UTC",
            "acme/shop#5 waiting for the first review since 2025-03-05 14:00 UTC",
            "acme/shop#4 merged on 2025-03-05 13:00 UTC, not yet live in acme/shop",
            "acme/shop#2 reverted by acme/shop#3 on 2025-03-05 10:00 UTC",
            "acme/shop#1 live in acme/shop since 2025-03-05 03:00 UTC");
    assertThat(changes)
        .extracting(SearchResult.Change::longestWait)
        .containsExactly(
            new LongestWait("pickup", "for the first review", 3_600, "", false),
            new LongestWait("pickup", "for the first review", 10 * 3_600, "", true),
            new LongestWait("deploy", "for the deployment of acme/shop", 11 * 3_600, "", true),
            new LongestWait("deploy", "for the deployment of acme/shop", 3 * 3_600, "", false),
            new LongestWait("pickup", "for the first review", 48 * 3_600, "", false));
  }

  @Test
  void theLongestWaitIsInCalendarTimeAndNamesItsWorkingTime() {
    assertThat(onlyChange("parcel labels").longestWait())
        .isEqualTo(
            new LongestWait("pickup", "for the first review", 50 * 3_600, "2 working h", false));
  }

  @Test
  void aServiceOrATeamIsFoundByAPartOfItsNameInAnyCase() {
    String insert =
        """
        INSERT INTO fact_services (org, service, team, row_id)
        VALUES ('acme', 'ledger-api', 'Ökonomie', 1), ('acme', 'ledger', '', 2), ('other', 'ledgers', '', 3)""";
    database.writer().text(insert, "TSV");

    assertThat(find("LEDGER").subjects())
        .extracting(SearchResult.Subject::name)
        .containsExactly("ledger", "ledger-api");
    assertThat(find("team ökonomie").subjects())
        .containsExactly(new SearchResult.Subject("team", "Ökonomie"));
    assertThat(find("ledger").message()).isNull();
  }

  @Test
  void aRollbackAndAGuessAreNamed() {
    assertThat(onlyChange("SHOP-3").summary())
        .isEqualTo("deployed on 2025-03-03 04:00 UTC, then rolled back in acme/cart");
    assertThat(onlyChange("SHOP-13").summary()).contains("live in", "is a guess");
  }

  @Test
  void anIssueWithoutChangesSaysSoHoweverManyIssuesMentionIt() {
    assertThat(find("SHOP-2").message())
        .contains("SHOP-2 has the status", "No pull request or commit names it");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#1",
        "!1",
        "Shop#1",
        "shop #1",
        "PR #1",
        "(#1)",
        "acme/shop#1",
        "https://github.com/acme/shop/pull/1/files?w=1",
        "https://git.example/acme/shop/-/merge_requests/1",
        "http://git.example:3000/acme/shop/pulls/1/files",
        "PRICES round"
      })
  void aPullRequestIsFoundByNumberUrlOrTitle(String text) {
    assertThat(onlyChange(text).name()).isEqualTo("acme/shop#1");
  }

  @Test
  void aFormerNameOfTheRepositoryFindsItsPullRequestsAndIssues() {
    assertThat(onlyChange("https://github.com/acme/till/pull/3").name())
        .isEqualTo("acme/checkout#3");
    assertThat(find("Till#2").issues())
        .extracting(SearchResult.Issue::key)
        .containsExactly("acme/checkout#2");
  }

  @Test
  void aPullRequestIsFoundByACommitOfItsBranch() {
    String sha = HISTORY.inside.sha();
    assertThat(onlyChange(sha.substring(0, 7)).name()).isEqualTo("acme/shop#1");
    assertThat(onlyChange("https://github.com/acme/shop/commit/" + sha).name())
        .isEqualTo("acme/shop#1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop#8", "https://github.com/acme/shop/issues/8"})
  void aDirectCommitIsFoundByItsIssue(String text) {
    SearchResult.Change commit = onlyChange(text);

    assertThat(commit.name()).matches("acme/shop@[0-9a-f]{7}");
    assertThat(commit.summary()).startsWith("pushed on");
    assertThat(commit.url()).matches(".*/acme/shop/commit/[0-9a-f]{40}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%",
        "_",
        "\\n",
        "'x'",
        "\"y\"",
        "GRÖßE",
        "[SHOP-12]:",
        SearchedHistory.HOSTILE,
        "https://acme.example/browse/SHOP-12"
      })
  void specialCharactersMatchLiterally(String text) {
    assertThat(onlyChange(text).name()).isEqualTo("acme/shop#7");
  }

  @ParameterizedTest
  @ValueSource(strings = {"hop#1", "other/shop#1", "!8", "r_und", "' OR 1=1 --", "\\"})
  void aSimilarTextFindsNoOtherChange(String text) {
    assertThat(find(text).changes())
        .extracting(SearchResult.Change::title)
        .noneMatch(title -> title.matches(".*(prices|typo)"));
  }

  @Test
  void aLongListIsTruncated() {
    SearchResult result = find("bump");

    assertThat(result.changes()).hasSize(Search.MAX_RESULTS);
    assertThat(result.truncated()).isTrue();
  }

  private static SearchResult.Change onlyChange(String text) {
    List<SearchResult.Change> changes = find(text).changes();
    assertThat(changes).hasSize(1);
    return changes.get(0);
  }

  private static SearchResult find(String text) {
    return Search.find(
        analyst, "acme", text, ZoneId.of("UTC"), Instant.parse("2025-03-06T00:00:00Z"));
  }
}
