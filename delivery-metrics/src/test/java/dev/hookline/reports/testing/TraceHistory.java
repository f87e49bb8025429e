package dev.hookline.reports.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.JiraIssue;
import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.JiraProject.Parent;
import dev.hookline.simulator.organisation.JiraStatus;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Three weeks of test data for a monorepo with the services cart and web, and for a repository with
 * malicious texts.
 */
public final class TraceHistory {
  public static final String ORG = "traced";

  /** A malicious text with HTML, a right-to-left override, and a word that is too long to wrap. */
  private static final String HOSTILE =
      "</script><img src=x onerror=alert(1)> " + (char) 0x202E + "evil " + "W".repeat(5_000);

  private static final String CATALOG =
      """
      {"services": {"cart": {"repository": "acme/shop", "paths": ["cart/", "libs/"]},
                    "web": {"repository": "acme/shop", "paths": ["web/", "libs/"]}}}
      """;

  private final LocalDate monday =
      LocalDate.now(ZoneOffset.UTC).with(DayOfWeek.MONDAY).minusWeeks(3);
  private final List<Webhook> webhooks = new ArrayList<>();
  private final SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, webhooks::add);
  private final User author = acme.user("secret-author");
  private final User reviewer = acme.user("secret-reviewer");
  private final SimulatedRepository shop = acme.repository("shop");
  private final JiraProject project = acme.jiraProject("SHOP");

  private TraceHistory() {}

  /** Adds the events and the catalog as the organisation {@link #ORG}. */
  public static void addTo(MigratedDatabase database) {
    TraceHistory history = new TraceHistory();
    history.addSlowReview();
    history.addRevert();
    history.addUnfinished();
    history.addHostile();
    database.events().addAll(ORG, history.webhooks.stream()).flush();
    CatalogRows.insert(database.writer(), ORG, CATALOG);
  }

  /** Returns the key of a pull request of acme/shop. */
  public static String changeKey(ClickHouseClient clickhouse, int number) {
    String query =
        """
        SELECT change_key FROM fact_pull_requests
        WHERE org = {org:String} AND repo_name = 'acme/shop' AND number = {number:UInt64}
        """;
    return clickhouse
        .query(Sql.of(query).bind("org", ORG).bind("number", number))
        .at("/data/0/change_key")
        .asText();
  }

  /** shop#1 for SHOP-1 waits six days for its review, and then breaks web. */
  private void addSlowReview() {
    shop.push(
        author, at(0, "08:00"), "main", commit(at(0, "07:30"), "libs/a", "Add the money type"));
    deploy("cart", at(0, "09:00"));
    deploy("web", at(0, "09:00"));
    JiraIssue ticket = project.issue(author, at(-365, "10:00"), "Story", "High");
    ticket.transition(author, at(1, "09:00"), JiraStatus.IN_PROGRESS);
    SimulatedCommit first = commit(at(2, "10:00"), "libs/b", "SHOP-1 Round prices half to even");
    SimulatedCommit assisted =
        commit(
            at(2, "10:05"),
            "libs/b",
            "Add tests\n\nCo-Authored-By: Claude <noreply@anthropic.com>");
    SimulatedPullRequest request =
        shop.draftPullRequest(author, at(2, "10:10"), "secret-author/rounding", first, assisted);
    var run =
        shop.workflowRun(author, at(2, "10:11"), "tests", "pull_request", "secret-author/rounding");
    run.complete(at(2, "10:17"), "failure");
    run.rerun(at(2, "10:20"));
    run.complete(at(2, "10:27"), "success");
    request.readyForReview(author, at(2, "10:30"));
    request.review(reviewer, at(8, "10:30"), "changes_requested");
    request.review(reviewer, at(8, "10:50"), "approved");
    request.merge(reviewer, at(8, "10:55"), MergeMethod.SQUASH);
    deploy("cart", at(8, "11:05"));
    deploy("web", at(9, "09:00"));
    incident("web", "Totals are off by one cent", at(9, "09:40"), at(9, "12:00"));
    ticket.resolve(author, at(9, "15:00"));
  }

  /** shop#2 for SHOP-2 goes live, and shop#3 reverts it. */
  private void addRevert() {
    project.titledIssue(
        author, at(10, "08:00"), "Cache", "Story", "High", new Parent("PLAN-1", "Speed"));
    project.issue(author, at(10, "08:00"), "Bug", "Low");
    SimulatedCommit cache = commit(at(10, "09:00"), "cart/a", "Cache the basket");
    shop.pullRequest(author, at(10, "11:00"), "shop-2-cache", cache)
        .merge(reviewer, at(10, "11:20"), MergeMethod.SQUASH);
    String revert = "Revert \"Cache the basket (#2)\"\n\nThis reverts commit " + shop.head() + ".";
    deploy("cart", at(10, "12:00"));
    shop.pullRequest(
            author,
            at(10, "14:00"),
            "revert-2-shop-2-cache",
            commit(at(10, "13:55"), "cart/a", revert))
        .merge(reviewer, at(10, "14:05"), MergeMethod.SQUASH);
    deploy("cart", at(10, "14:15"));
  }

  /** shop#4 still waits for web, shop#5 has 200 reviews and runs, and shop#6 is closed. */
  private void addUnfinished() {
    SimulatedPullRequest partly =
        shop.pullRequest(
            author,
            at(15, "09:00"),
            "tax",
            commit(at(14, "14:00"), "libs/c", "SHOP-1 Round taxes too"));
    partly.review(reviewer, at(15, "15:00"), "approved");
    partly.merge(reviewer, at(16, "09:00"), MergeMethod.SQUASH);
    deploy("cart", at(16, "13:00"));
    SimulatedCommit fromTheFuture = commit(at(16, "10:00"), "web/a", "Rewrite the checkout");
    SimulatedPullRequest busy =
        shop.pullRequest(author, at(16, "09:00"), "checkout", fromTheFuture);
    for (int i = 1; i <= 200; i++) {
      Instant at = at(16, "11:00").plusSeconds(i * 1_500L);
      busy.review(reviewer, at, i % 9 == 0 ? "changes_requested" : "commented");
      shop.workflowRun(author, at, "tests", "pull_request", "checkout")
          .complete(at.plusSeconds(400), i % 10 == 0 ? "failure" : "success");
    }
    shop.pullRequest(
            author, at(17, "09:00"), "idea", commit(at(17, "08:00"), "web/b", "Try a new font"))
        .close(author, at(18, "09:00"));
  }

  private void addHostile() {
    SimulatedRepository hostile = acme.repository("hostile");
    project.titledIssue(
        author, at(3, "08:00"), HOSTILE, "Sub-task", "Low", new Parent("SHOP-9", HOSTILE));
    SimulatedCommit commit =
        hostile.commit(author, at(3, "09:00"), "a").message("SHOP-4 " + HOSTILE);
    SimulatedPullRequest request =
        hostile.pullRequest(author, at(3, "10:00"), "b".repeat(250), commit);
    hostile
        .workflowRun(author, at(3, "10:01"), HOSTILE, "pull_request", "b".repeat(250))
        .complete(at(3, "10:09"), "success");
    request.merge(reviewer, at(3, "10:30"), MergeMethod.SQUASH);
    hostile.deploy(at(3, "11:00"), "production", hostile.head()).status(at(3, "11:05"), "success");
    incident("acme/hostile", HOSTILE.substring(0, 200), at(3, "12:00"), at(3, "13:00"));
    webhooks.replaceAll(
        hook -> {
          String body =
              new String(hook.body(), UTF_8).replace(request.url(), "javascript:alert(1)");
          return new Webhook(
              hook.source(), hook.eventType(), hook.deliveryId(), hook.at(), body.getBytes(UTF_8));
        });
  }

  private SimulatedCommit commit(Instant at, String file, String message) {
    return shop.commit(author, at, file).message(message);
  }

  private void deploy(String service, Instant at) {
    report(
        "deployment",
        service,
        at,
        "'repository': 'acme/shop', 'commit': '%s', 'at': '%s'".formatted(shop.head(), at));
  }

  private void incident(String service, String title, Instant from, Instant to) {
    report(
        "incident",
        service,
        to,
        "'title': '%s', 'opened_at': '%s', 'resolved_at': '%s'".formatted(title, from, to));
  }

  private void report(String type, String service, Instant at, String fields) {
    UUID id = UUID.nameUUIDFromBytes((service + fields).getBytes(UTF_8));
    String body = "{'id': '%s', 'service': '%s', %s}".formatted(id, service, fields);
    webhooks.add(
        new Webhook("api", type, id.toString(), at, body.replace('\'', '"').getBytes(UTF_8)));
  }

  /** Day 0 is a Monday. */
  private Instant at(int day, String time) {
    return monday.plusDays(day).atTime(LocalTime.parse(time)).toInstant(ZoneOffset.UTC);
  }
}
