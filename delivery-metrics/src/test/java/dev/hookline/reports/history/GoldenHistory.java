package dev.hookline.reports.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.reports.panel.Panels;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedDeployment;
import dev.hookline.simulator.organisation.SimulatedIssue;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;

/**
 * A test scenario: the webhooks of a small company, and the rows that the views must return for
 * them. Times are written as the day of March 2026 and the time in UTC, such as {@code 2 09:30}.
 * The 2nd is a Monday.
 */
final class GoldenHistory {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-d HH:mm").withZone(ZoneOffset.UTC);

  final SimulatedOrganisation company;
  final User ada;
  final User bob;
  final User dependabot;
  final User copilot;
  final SimulatedRepository shop;

  private final String org;
  private final List<Webhook> webhooks = new ArrayList<>();
  private final Map<String, List<String>> expected = new LinkedHashMap<>();
  private String catalog = "{}";

  /**
   * Starts a history.
   *
   * @param id must differ between histories, so that they share no object ids
   */
  GoldenHistory(String org, long id) {
    this.org = org;
    this.company = new SimulatedOrganisation(org, id, webhooks::add);
    this.ada = company.user("ada");
    this.bob = company.user("bob");
    this.dependabot = company.bot("dependabot[bot]");
    this.copilot = company.bot("Copilot");
    this.shop = company.repository("shop");
  }

  /** Parses a time such as {@code 2 09:30}. */
  static Instant at(String dayAndTime) {
    return TIME.parse("2026-03-" + dayAndTime, Instant::from);
  }

  /** Applies a catalog, with ' in place of ". */
  void catalog(String json) {
    catalog = json.replace('\'', '"');
  }

  /** Pushes a commit to the default branch. */
  String push(String at) {
    shop.push(ada, at(at), "main", shop.commit(ada, at(at), "src/Cart.java"));
    return shop.head();
  }

  /** Opens a pull request whose commit was written an hour before, and pushed at once. */
  SimulatedPullRequest open(String at, String branch, String... files) {
    return shop.pullRequest(ada, at(at), branch, commit(at, files));
  }

  /** Like {@link #open}, but opens the pull request as a draft. */
  SimulatedPullRequest openDraft(String at, String branch) {
    return shop.draftPullRequest(ada, at(at), branch, commit(at));
  }

  /** Opens and merges a pull request. */
  SimulatedPullRequest merged(String openedAt, String mergedAt, String branch, String... files) {
    SimulatedPullRequest pullRequest = open(openedAt, branch, files);
    pullRequest.merge(bob, at(mergedAt), MergeMethod.SQUASH);
    return pullRequest;
  }

  /** Deploys a commit to production; this succeeds after 5 minutes. */
  SimulatedDeployment deploy(String at, String sha) {
    return deploy(at, sha, "production");
  }

  /** Deploys a commit; this succeeds after 5 minutes. */
  SimulatedDeployment deploy(String at, String sha, String environment) {
    SimulatedDeployment deployment = shop.deploy(at(at), environment, sha);
    deployment.status(at(at).plus(Duration.ofMinutes(5)), "success");
    return deployment;
  }

  /** Adds a webhook whose body is written by hand, with ' in place of ". */
  void receive(String source, String eventType, String at, String json) {
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    webhooks.add(new Webhook(source, eventType, "delivery-" + webhooks.size(), at(at), body));
  }

  /** Removes all webhooks of a type, as if the organisation did not send them. */
  void withoutEvents(String eventType) {
    webhooks.removeIf(webhook -> webhook.eventType().equals(eventType));
  }

  /** Sets an issue's description in all webhooks so far. */
  void describe(SimulatedIssue issue, String text) {
    String url = "\"html_url\":\"" + issue.url() + "\"";
    replace(url, url + ",\"body\":\"" + text + "\"");
  }

  /** Replaces a text in all webhooks so far. */
  void replace(String text, String replacement) {
    rewrite(body -> body.replace(text, replacement));
  }

  /** Changes the bodies of all webhooks so far. */
  void rewrite(UnaryOperator<String> change) {
    webhooks.replaceAll(
        webhook ->
            new Webhook(
                webhook.source(),
                webhook.eventType(),
                webhook.deliveryId(),
                webhook.at(),
                change.apply(new String(webhook.body(), UTF_8)).getBytes(UTF_8)));
  }

  /**
   * Adds a query and its expected rows.
   *
   * @param sql a view that is written as {@code FROM v_pull_requests} is filtered to this
   *     organisation
   * @param rows each with spaces between the columns, "-" for NULL, and times as in {@link #at}
   */
  void expect(String sql, String... rows) {
    expected.put(sql, List.of(rows));
  }

  /** Adds a query of {@code v_dora} with the given arguments, and its expected rows. */
  void expectDora(String columns, String arguments, String... rows) {
    expected.put(
        "SELECT %s FROM v_dora(org = '%s', %s)".formatted(columns, org, arguments), List.of(rows));
  }

  /** Adds a query of a panel's columns for all of March, and its expected rows. */
  void expectPanel(String name, String columns, String... rows) {
    expect(ofMarch(columns, Panels.all().get(name).sql()), rows);
  }

  /** Like {@link #expectPanel}, but for the candidates in a metric's explanation. */
  void expectExplanation(String metric, String columns, String... rows) {
    expect(ofMarch(columns, Panels.explanations().get(metric).sql()), rows);
  }

  private String ofMarch(String columns, String sql) {
    return "SELECT %s FROM (%s) ORDER BY 1"
        .formatted(columns, sql)
        .replace("{org:String}", "'" + org + "'")
        .replace("{repo_id:UInt64}", "0")
        .replace("{team:String}", "''")
        .replace("{service:String}", "''")
        .replace("{series:String}", "''")
        .replace("{period:String}", "'week'")
        .replace("{tz:String}", "'UTC'")
        .replace("at = now()", "at = '2026-03-31 00:00:00'")
        .replace("{before:DateTime64(3, 'UTC')}", "toDateTime64('2026-02-01', 3, 'UTC')")
        .replace("{from:DateTime64(3, 'UTC')}", "toDateTime64('2026-03-01', 3, 'UTC')")
        .replace("{to:DateTime64(3, 'UTC')}", "toDateTime64('2026-04-01', 3, 'UTC')");
  }

  String org() {
    return org;
  }

  String catalog() {
    return catalog;
  }

  Map<String, List<String>> expected() {
    return expected;
  }

  /** Runs a query, and returns its rows in the format of the expected rows. */
  List<String> rows(EventDatabase database, String sql) {
    String mine =
        sql.replaceAll(
            "FROM (v_\\w+)\\b(?!\\(| AS )",
            "FROM (SELECT * FROM $1 WHERE org = '" + org + "') AS $1");
    return database.run(mine).stream()
        .map(row -> row.replaceAll("2026-03-0?(\\d+ \\d\\d:\\d\\d):00\\.000", "$1"))
        .toList();
  }

  /**
   * Returns the events in the order in which they were sent.
   *
   * @param organisation the organisation that receives them
   */
  List<NormalizedEvent> events(String organisation) {
    return webhooks.stream().map(webhook -> event(organisation, webhook, webhook.at())).toList();
  }

  /**
   * Returns the same events as {@link #events}, but each received up to three times and up to three
   * days late. The first delivery of an event without a time in its payload is not delayed, because
   * its time of receipt is its event time.
   */
  List<NormalizedEvent> lateEvents(String organisation, Random random) {
    List<NormalizedEvent> events = new ArrayList<>();
    for (Webhook webhook : webhooks) {
      NormalizedEvent event = event(organisation, webhook, webhook.at());
      boolean hasTime = event.time().source() == EventTimeSource.PAYLOAD;
      int copies = random.nextInt(1, 4);
      for (int copy = 0; copy < copies; copy++) {
        Duration delay = Duration.ofSeconds(random.nextInt(3 * 24 * 3600));
        events.add(
            copy == 0 && !hasTime ? event : event(organisation, webhook, webhook.at().plus(delay)));
      }
    }
    return events;
  }

  /** All webhooks in the order in which they were sent. */
  List<Webhook> webhooks() {
    return webhooks;
  }

  /** Normalizes a webhook as the job does. */
  static NormalizeResult normalize(String organisation, Webhook webhook, Instant receivedAt) {
    return Bodies.NORMALIZER.normalize(
        new WebhookRecord(
            new EventIdentity(organisation, webhook.source(), webhook.deliveryId()),
            "h1",
            webhook.deliveryId(),
            webhook.eventType(),
            ContentType.JSON,
            receivedAt,
            ContentHash.of(webhook.body()),
            webhook.body()),
        0,
        0);
  }

  private static NormalizedEvent event(String organisation, Webhook webhook, Instant receivedAt) {
    return Bodies.event(normalize(organisation, webhook, receivedAt));
  }

  private SimulatedCommit commit(String at, String... files) {
    return shop.commit(
        ada, at(at).minus(Duration.ofHours(1)), files.length > 0 ? files : new String[] {"README"});
  }
}
