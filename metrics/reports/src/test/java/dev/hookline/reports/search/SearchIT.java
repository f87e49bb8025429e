package dev.hookline.reports.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.reports.testing.SimulatedDatabase;
import dev.hookline.reports.trace.LongestWait;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the search finds in {@link SearchedHistory}, and what it says about each change. */
class SearchIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final SearchedHistory HISTORY = new SearchedHistory();

  private static ClickHouseClient analyst;

  @BeforeAll
  static void insertEvents() {
    MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());
    new SimulatedDatabase(database.writer()).add("acme", HISTORY.webhooks.stream()).computeFacts();
    analyst = database.analyst();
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
            new LongestWait("deploy", "for the deployment", 11 * 3_600, "", true),
            new LongestWait("deploy", "for the deployment", 3 * 3_600, "", false),
            new LongestWait("pickup", "for the first review", 48 * 3_600, "", false));
  }

  @Test
  void aWeekendDoesNotDecideTheLongestWait() {
    assertThat(onlyChange("parcel labels").longestWait())
        .isEqualTo(new LongestWait("coding", "in coding", 5 * 3_600, "", false));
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
