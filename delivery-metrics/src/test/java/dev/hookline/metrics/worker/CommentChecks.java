package dev.hookline.metrics.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.simulator.receiver.Receiver.Received;
import dev.hookline.worker.rule.RuleRunner;
import dev.hookline.worker.rule.RuleRunner.RuleStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAdjusters;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Tests the shipped rules for comments and for the weekly digest, as part of {@link
 * DeliveryRulesIT} and on its servers.
 */
abstract class CommentChecks extends DeliveryRuleFixture {
  private final Map<String, String> variables = new HashMap<>();

  CommentChecks() throws IOException {
    variables.put("HOOKLINE_ALERT_NETWORK", "private");
  }

  private void enable(String provider, String variablePrefix) throws IOException {
    shipped("live-on-" + provider);
    variables.put(variablePrefix + "_COMMENTS_URL", receiver.url() + "/" + provider + "/");
    variables.put(variablePrefix + "_COMMENTS_AUTH", "Bearer " + provider);
  }

  /** Deploys a first commit two days ago, so that later changes count. */
  private void startOnGitHub() throws Exception {
    enable("github", "HOOKLINE_GITHUB");
    shop.push(ada, minutesAgo(3000), "main", shop.commit(ada, minutesAgo(3001), "README"));
    deploy(2900, "production", shop.head());
    receive();
    turnOnLongAgo(variables);
  }

  private SimulatedPullRequest merge(int minutes, String message, String... files) {
    SimulatedPullRequest request =
        shop.pullRequest(
            ada,
            minutesAgo(minutes + 5),
            "b" + minutes,
            shop.commit(ada, minutesAgo(minutes + 6), files).message(message));
    request.merge(ada, minutesAgo(minutes), MergeMethod.SQUASH);
    return request;
  }

  private void deploy(int minutes, String environment, String sha) {
    shop.deploy(minutesAgo(minutes + 1), environment, sha).status(minutesAgo(minutes), "success");
  }

  private String since(int minutes, String zone) {
    return DateTimeFormatter.ofPattern("'since' HH:mm 'on' uuuu-MM-dd (VV)")
        .format(minutesAgo(minutes).atZone(ZoneId.of(zone)));
  }

  /** Returns the path and the body of each new comment. */
  private List<String> comments() throws InterruptedException {
    receive();
    List<Received> requests = deliver(variables);
    for (Received request : requests) {
      assertThat(request.headers().getFirst("Authorization"))
          .isEqualTo("Bearer " + request.path().split("/", 3)[1]);
    }
    return requests.stream()
        .map(
            request ->
                request.path() + " " + request.body().replaceAll("^\\{\"body\":\"| ?\"}$", ""))
        .toList();
  }

  /**
   * Returns the new comments after restarting the runner. The old runner would skip the rows that
   * it has already read, whereas a new one relies on the outbox to drop them.
   */
  private List<String> commentsAfterRestart() throws InterruptedException {
    stopRunner();
    return comments();
  }

  @Test
  void optionalRulesAreOffAndSayHowToTurnThemOn() throws Exception {
    shipped("live-on-github", "live-on-gitlab", "live-on-jira", "weekly-digest");
    // The second configuration is that of a user whose file lacks these destinations.
    for (var config : List.of(shippedConfig(Map.of()), config("slack"))) {
      try (RuleRunner runner = runner(config, List::of)) {
        runner.runOnce();
        assertThat(runner.statuses()).extracting(RuleStatus::state).containsOnly("off");
        assertThat(runner.statuses())
            .hasSize(4)
            .allMatch(status -> status.detail().contains("set HOOKLINE_"));
      }
    }
  }

  @Test
  void aPullRequestAndItsKnownTicketsGetACommentWithoutItsTitle() throws Exception {
    enable("jira", "HOOKLINE_JIRA");
    startOnGitHub();
    catalog("{'timezone': 'Asia/Kolkata', 'services': {'checkout': {'repository': 'acme/shop'}}}");
    acme.jiraProject("SHOP").issue(ada, minutesAgo(200), "Bug", "High");
    shop.issue(ada, minutesAgo(200), "Bug");
    SimulatedPullRequest first =
        merge(100, "SHOP-1 SHOP-9 @all /close\n\nFixes #1, fixes evil/repo#1", "a");
    SimulatedPullRequest second = merge(90, "SHOP-1 again", "b");
    deploy(60, "production", shop.head());

    String live = " Live in checkout " + since(60, "Asia/Kolkata");
    assertThat(comments())
        .containsExactlyInAnyOrder(
            "/github/repos/acme/shop/issues/1/comments" + live + ". " + first.url(),
            "/github/repos/acme/shop/issues/2/comments" + live + ".",
            "/github/repos/acme/shop/issues/3/comments" + live + ".",
            "/jira/rest/api/2/issue/SHOP-1/comment" + live + ": acme/shop#2 " + first.url(),
            "/jira/rest/api/2/issue/SHOP-1/comment" + live + ": acme/shop#3 " + second.url());

    // Hookline's own comment comes back as a webhook from the token's ordinary account, and must
    // not count as a review.
    first.comment(acme.user("bob"), minutesAgo(59));
    assertThat(comments()).isEmpty();
    assertThat(
            config("slack")
                .clickhouse()
                .auditor()
                .query(
                    Sql.of(
                            "SELECT count(first_review_at) AS reviewed FROM v_pull_requests WHERE org = {org:String}")
                        .bind("org", org))
                .at("/data/0/reviewed")
                .asInt(-1))
        .isZero();
  }

  @Test
  void aCommentIsNotRepeatedWhateverHappensToItsServiceOrDeployment() throws Exception {
    startOnGitHub();
    String previous = shop.head();
    merge(100, "Change", "a");
    deploy(60, "production", shop.head());
    assertThat(comments()).singleElement().asString().contains("Live in acme/shop since");
    table.database.update("UPDATE outbox SET created_at = now() - interval '31 days'");
    table.admin.clean();
    assertThat(table.rows("id")).isEmpty();

    deploy(50, "production", previous);
    deploy(45, "production", shop.head());
    assertThat(commentsAfterRestart()).as("a rollback and a redeployment").isEmpty();
    shop.rename(ada, minutesAgo(40), "store");
    deploy(70, "production", shop.head());
    assertThat(commentsAfterRestart())
        .as("a new name, and a late event that moves the link")
        .isEmpty();
    catalog("{'services': {'checkout': {'repository': 'acme/store'}}}");
    assertThat(commentsAfterRestart()).as("a new service").isEmpty();
    catalog("{'services': {'pay': {'repository': 'acme/store'}}}");
    assertThat(commentsAfterRestart()).as("a renamed service").isEmpty();
    deploy(30, "blue", shop.head());
    catalog("{'production': ['blue', '!*'], 'services': {'pay': {'repository': 'acme/store'}}}");
    assertThat(commentsAfterRestart()).as("another production environment").isEmpty();

    merge(20, "Next", "b");
    deploy(10, "blue", shop.head());
    assertThat(comments())
        .containsExactly(
            "/github/repos/acme/store/issues/2/comments Live in pay " + since(10, "UTC") + ".");
  }

  @Test
  void eachServiceOfAChangeGetsACommentWhileItRunsTheChange() throws Exception {
    startOnGitHub();
    catalog(
        "{'services': {'eu': {'repository': 'acme/shop', 'environment': 'production'},"
            + " 'us': {'repository': 'acme/shop', 'environment': 'prod-us'}}}");
    String previous = shop.head();
    deploy(2890, "prod-us", previous);
    merge(2000, "Change", "a");
    deploy(60, "production", shop.head());
    assertThat(comments()).singleElement().asString().contains("Live in eu " + since(60, "UTC"));

    deploy(50, "prod-us", shop.head());
    deploy(40, "prod-us", previous);
    assertThat(comments()).as("it is rolled back already").isEmpty();
    deploy(30, "prod-us", shop.head());
    assertThat(comments()).singleElement().asString().contains("Live in us since");
  }

  @Test
  void anImportAGuessAndTurningTheDestinationOnSendNothing() throws Exception {
    startOnGitHub();
    merge(200, "Imported", "a");
    deploy(190, "production", shop.head());
    webhooks.replaceAll(
        sent ->
            new Webhook(
                sent.source(),
                sent.eventType(),
                "import:1:" + sent.deliveryId(),
                sent.at(),
                sent.body()));
    assertThat(comments()).isEmpty();

    merge(100, "Guessed", "b");
    deploy(90, "production", "f".repeat(40));
    assertThat(comments()).isEmpty();

    merge(50, "Live", "c");
    deploy(40, "production", shop.head());
    assertThat(comments()).singleElement().asString().contains("/issues/3/");

    String url = variables.remove("HOOKLINE_GITHUB_COMMENTS_URL");
    table.database.update("DELETE FROM outbox");
    merge(20, "While it is off", "d");
    deploy(10, "production", shop.head());
    assertThat(comments()).isEmpty();
    variables.put("HOOKLINE_GITHUB_COMMENTS_URL", url);
    assertThat(comments()).isEmpty();
  }

  @Test
  void aDirectCommitIsNamedOnItsTicket() throws Exception {
    enable("jira", "HOOKLINE_JIRA");
    startOnGitHub();
    acme.jiraProject("SHOP").issue(ada, minutesAgo(200), "Bug", "High");
    shop.push(
        ada, minutesAgo(100), "main", shop.commit(ada, minutesAgo(101), "a").message("SHOP-1"));
    deploy(60, "production", shop.head());

    assertThat(comments())
        .singleElement()
        .asString()
        .contains(": acme/shop commit " + shop.head().substring(0, 7));
  }

  @Test
  void aDeploymentThatIsReportedToTheApiGetsAComment() throws Exception {
    startOnGitHub();
    merge(100, "Change", "a");
    raw(
        "api",
        "deployment",
        "{'id': '1', 'service': 'shop', 'commit': '%s'}".formatted(shop.head()));

    assertThat(comments())
        .singleElement()
        .asString()
        .contains("/issues/1/comments Live in shop since");
  }

  @Test
  void gitLabGetsNotesOnTheMergeRequestAndTheIssue() throws Exception {
    enable("gitlab", "HOOKLINE_GITLAB");
    enable("github", "HOOKLINE_GITHUB");
    turnOnLongAgo(variables);
    String project =
        "'project': {'id': 7, 'path_with_namespace': 'acme/web/shop', 'default_branch': 'main'}";
    String sha = "a".repeat(40);
    raw(
        "gitlab",
        "issue",
        "{'object_kind': 'issue', %s, 'object_attributes': {'id': 50, 'iid': 5, 'state': 'opened', 'updated_at': '%s'}}"
            .formatted(project, minutesAgo(200)));
    raw(
        "gitlab",
        "merge_request",
        """
        {'object_kind': 'merge_request', %s, 'object_attributes': {'id': 60, 'iid': 5, 'action': 'merge',
         'state': 'merged', 'description': 'Closes #5', 'source_branch': 'fix', 'target_branch': 'main',
         'merge_commit_sha': '%s', 'updated_at': '%s', 'url': 'https://gitlab.test/5'}}"""
            .formatted(project, sha, minutesAgo(100)));
    raw(
        "gitlab",
        "deployment",
        """
        {'object_kind': 'deployment', %s, 'deployment_id': 1, 'status': 'success', 'environment': 'production',
         'ref': 'main', 'commit_url': 'https://gitlab.test/commit/%s', 'status_changed_at': '%s'}"""
            .formatted(project, sha, minutesAgo(60)));

    String live = " Live in acme/web/shop " + since(60, "UTC") + ".";
    assertThat(comments())
        .containsExactlyInAnyOrder(
            "/gitlab/projects/7/merge_requests/5/notes" + live,
            "/gitlab/projects/7/issues/5/notes" + live + " https://gitlab.test/5");
  }

  @Test
  void eachTeamGetsOneDigestAWeekWithItsFindingsAndWhatWaits() throws Exception {
    // Fix the rule's clock at next Monday, and do not let the digest wait for Kafka.
    Instant monday =
        LocalDate.now(ZoneOffset.UTC)
            .with(TemporalAdjusters.next(DayOfWeek.MONDAY))
            .atTime(9, 0)
            .toInstant(ZoneOffset.UTC);
    rule(
        "weekly-digest",
        Files.readString(ROOT.resolve("delivery-metrics/conf/rules/weekly-digest.sql"))
            .replace("now()", "toDateTime(" + monday.getEpochSecond() + ")")
            .replace("due_at AS at", "now() - INTERVAL 1 HOUR AS at")
            .replace("-- complete: true\n", ""));
    shop.pullRequest(ada, minutesAgo(60), "<!channel>", shop.commit(ada, minutesAgo(70), "a"));
    shop.pullRequest(
        ada, minutesAgo(60_000), "Inactive", shop.commit(ada, minutesAgo(60_010), "b"));
    receive();
    catalog(
        "{'services': {'cart': {'repository': 'acme/shop', 'team': 'web'}}, 'teams': {'web': ['ada']}, 'people': {'ada': ['github:ada']}}");
    Map<String, String> digest =
        Map.of(
            "HOOKLINE_DIGEST_URL", receiver.url() + "/chat", "HOOKLINE_ALERT_NETWORK", "private");
    turnOnLongAgo(digest);
    // Restart the runner, because it has dropped the digests as older than the rule and would not
    // read them again.
    stopRunner();
    database.run(
        """
        INSERT INTO findings FORMAT JSONEachRow {"org": "%s", "computed_at": "%s 08:00:00",
            "findings": [{"teams": ["web"], "text": "Since May, cart is slow."}, {"teams": ["other"], "text": "Elsewhere."},
                {"teams": ["web"], "text": "An effect."}],
            "main_positions": [1, 2, 1], "effect_lines": [["Also slower: team web"], [], []]}
        """
            .formatted(org, LocalDate.ofInstant(monday, ZoneOffset.UTC)));

    assertThat(deliver(digest))
        .map(Received::body)
        .hasSize(2)
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains(
                        "• Since May, cart is slow. Also slower: team web.",
                        "1 pull request for reviewers",
                        "acme/shop#1")
                    .doesNotContain("<!channel>", "ada", "An effect", "Inactive"))
        .anySatisfy(
            text -> assertThat(text).contains("digest of team web").doesNotContain("Elsewhere"));
    catalog(
        "{'timezone': 'Asia/Tokyo', 'services': {'cart': {'repository': 'acme/shop', 'team': 'web'}}}");
    stopRunner();
    assertThat(deliver(digest)).isEmpty();
  }

  private void raw(String source, String type, String json) {
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    webhooks.add(new Webhook(source, type, UUID.randomUUID().toString(), now, body));
  }
}
