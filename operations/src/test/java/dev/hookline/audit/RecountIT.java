package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the recount of hand-written payloads against hand-computed cells. */
class RecountIT extends RecountedTables {

  private static final String COMMENT = "pull_request_review_comment";

  @Test
  void pullRequestsAreCreditedToTheirAuthorAtTheirOwnTimes() {
    github(PR, MetricPayloads.opened(MetricPayloads.HUMAN, TEN));
    github(
        PR, MetricPayloads.closed(MetricPayloads.HUMAN, true, ELEVEN, "\"2024-05-01T09:00:00Z\""));
    github(
        PR, MetricPayloads.closed(MetricPayloads.OTHER, false, "null", "\"2024-05-01T09:59:59Z\""));
    github(
        PR, MetricPayloads.opened(MetricPayloads.HUMAN, TEN).replace("\"opened\"", "\"reopened\""));
    assertThat(cells())
        .containsExactly(
            "github 7 2024-05-01T10:00 pr_opened 1",
            "github 7 2024-05-01T11:00 pr_merged 1",
            "github 8 2024-05-01T09:00 pr_closed_unmerged 1");
  }

  @Test
  void aMergeNeedsMergedAtAndMergedTrue() {
    github(PR, MetricPayloads.closed(MetricPayloads.HUMAN, true, "null", TEN));
    github(
        PR,
        MetricPayloads.closed(MetricPayloads.OTHER, true, TEN, TEN)
            .replace("\"merged\": true", "\"x\": 1"));
    assertThat(cells()).containsExactly("github 8 2024-05-01T10:00 pr_closed_unmerged 1");
  }

  @Test
  void reviewsAreCreditedToTheReviewerWithTheirLatency() {
    github(
        REVIEW,
        MetricPayloads.review(
            "submitted", MetricPayloads.OTHER, ELEVEN, MetricPayloads.HUMAN, TEN));
    github(
        REVIEW, MetricPayloads.review("submitted", MetricPayloads.OTHER, ELEVEN, "null", ELEVEN));
    github(
        REVIEW,
        MetricPayloads.review("edited", MetricPayloads.OTHER, ELEVEN, MetricPayloads.HUMAN, TEN));
    assertThat(cells())
        .containsExactly(
            "github 8 2024-05-01T11:00 review_latency_count 2",
            "github 8 2024-05-01T11:00 review_latency_ms 3600123",
            "github 8 2024-05-01T11:00 reviews 2");
  }

  @Test
  void aReviewByTheAuthorOrBeforeTheOpeningHasNoLatency() {
    github(
        REVIEW,
        MetricPayloads.review(
            "submitted", MetricPayloads.HUMAN, ELEVEN, MetricPayloads.HUMAN, TEN));
    github(
        REVIEW,
        MetricPayloads.review(
            "submitted", MetricPayloads.OTHER, TEN, MetricPayloads.HUMAN, ELEVEN));
    github(
        REVIEW,
        MetricPayloads.review(
            "submitted", MetricPayloads.OTHER, TEN, MetricPayloads.HUMAN, "null"));
    assertThat(cells())
        .containsExactly(
            "github 7 2024-05-01T11:00 reviews 1", "github 8 2024-05-01T10:00 reviews 2");
  }

  @Test
  void reviewCommentsAreCreditedToTheCommenter() {
    github(COMMENT, MetricPayloads.comment("created", MetricPayloads.HUMAN, TEN));
    github(COMMENT, MetricPayloads.comment("deleted", MetricPayloads.HUMAN, TEN));
    assertThat(cells()).containsExactly("github 7 2024-05-01T10:00 review_comments 1");
  }

  @Test
  void issuesAreCreditedToWhoOpenedAndToWhoClosedThem() {
    github(
        "issues",
        MetricPayloads.issue("opened", MetricPayloads.HUMAN, TEN, "null", MetricPayloads.OTHER));
    github(
        "issues",
        MetricPayloads.issue("closed", MetricPayloads.HUMAN, TEN, ELEVEN, MetricPayloads.OTHER));
    github(
        "issues",
        MetricPayloads.issue("labeled", MetricPayloads.HUMAN, TEN, ELEVEN, MetricPayloads.OTHER));
    assertThat(cells())
        .containsExactly(
            "github 7 2024-05-01T10:00 issues_created 1",
            "github 8 2024-05-01T11:00 issues_resolved 1");
  }

  @Test
  void botsAndGhostsAreNotCredited() {
    for (String user :
        List.of(
            MetricPayloads.BOT_BY_TYPE,
            MetricPayloads.BOT_BY_NAME,
            MetricPayloads.GHOST,
            "null",
            "{}")) {
      github(PR, MetricPayloads.opened(user, TEN));
      github(REVIEW, MetricPayloads.review("submitted", user, ELEVEN, MetricPayloads.HUMAN, TEN));
    }
    assertThat(cells()).isEmpty();
  }

  @Test
  void jiraIssuesAreCreditedToTheirCreatorOrElseToTheUser() {
    String cloud = "{\"accountId\": \"5c5\", \"key\": \"k\", \"name\": \"n\"}";
    String server = "{\"key\": \"JIRAUSER1\", \"name\": \"fay\"}";
    String old = "{\"name\": \"old\"}";
    jira(
        "jira:issue_created",
        MetricPayloads.jiraCreated(server, cloud, "\"2024-05-01T01:20:00.5-0900\"", 1));
    jira(
        "jira:issue_created",
        MetricPayloads.jiraCreated(server, "null", "\"2024-05-01T10:20:00.5+0000\"", 1));
    jira("jira:issue_created", MetricPayloads.jiraCreated(old, "{}", "null", 1_714_561_200_000L));
    assertThat(cells())
        .containsExactly(
            "jira 5c5 2024-05-01T10:00 issues_created 1",
            "jira JIRAUSER1 2024-05-01T10:00 issues_created 1",
            "jira old 2024-05-01T11:00 issues_created 1");
  }

  @Test
  void aJiraIssueIsResolvedWhenItsEmptyResolutionIsSet() {
    String user = "{\"accountId\": \"5c5\"}";
    String none = "null";
    long eleven = 1_714_561_200_000L;
    String status = MetricPayloads.item("status", "status", "\"3\"", "\"5\"");
    String resolved = MetricPayloads.item("resolution", "resolution", none, "\"10000\"");
    jira(MetricPayloads.jiraUpdated(user, TEN, eleven, status + "," + resolved));
    jira(
        MetricPayloads.jiraUpdated(
            user, none, eleven, MetricPayloads.item(null, "resolution", none, "\"1\"")));
    jira(MetricPayloads.jiraUpdated(user, TEN, eleven, status));
    jira(MetricPayloads.jiraUpdated(user, TEN, eleven, ""));
    jira(
        MetricPayloads.jiraUpdated(
            user, TEN, eleven, MetricPayloads.item("resolution", "r", "\"1\"", "\"2\"")));
    jira(
        MetricPayloads.jiraUpdated(
            user, TEN, eleven, MetricPayloads.item("resolution", "r", "\"1\"", none)));
    jira(
        MetricPayloads.jiraUpdated(
            user, TEN, eleven, MetricPayloads.item("c_1", "resolution", none, "\"1\"")));
    assertThat(cells())
        .containsExactly(
            "jira 5c5 2024-05-01T10:00 issues_resolved 1",
            "jira 5c5 2024-05-01T11:00 issues_resolved 1");
  }

  @Test
  void jiraAppsAndDeletedAccountsAreNotCredited() {
    for (String user :
        List.of(
            "{\"accountId\": \"a\", \"accountType\": \"app\"}",
            "{\"name\": \"x[bot]\"}",
            "{\"accountId\": \"unknown\", \"displayName\": \"Former user\"}",
            "{}",
            "null")) {
      jira("jira:issue_created", MetricPayloads.jiraCreated(user, user, TEN, 1));
    }
    assertThat(cells()).isEmpty();
  }

  @Test
  void anUnpairedSurrogateDoesNotPreventTheRecount() {
    String body = MetricPayloads.opened(MetricPayloads.HUMAN, TEN);
    github(PR, body.replaceFirst("\\{", "{\"title\": \"\\\\ud83d and \\\\\\\\ud83d \\\\u0000\", "));
    assertThat(cells()).containsExactly("github 7 2024-05-01T10:00 pr_opened 1");
  }

  private void jira(String body) {
    jira("jira:issue_updated", body);
  }

  private void jira(String eventType, String body) {
    insert("jira", eventType, body, RECEIVED_AT);
  }
}
