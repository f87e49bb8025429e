package dev.hookline.facts;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.model.Account;
import dev.hookline.model.Commit;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Incident;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import dev.hookline.model.Review;
import dev.hookline.model.ServiceAlert;
import dev.hookline.model.Tag;
import dev.hookline.model.TeamChange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Generates random objects from a small pool of ids and names, so that they often replace and refer
 * to each other.
 */
final class RandomOrganisation {
  static final Catalog CATALOG =
      TestCatalogs.parse(
          """
          deployments:
            - {by: deployment_status}
            - {by: tag, repository: acme/web}
            - {by: tag, repository: acme/docs}
          services:
            orders: {repository: acme/orders, deployed_from: {repository: acme/fleet, path: orders}}
            web: {repository: acme/web, project: SHOP}
            app: {repository: acme/app, project: SHOP}
          people: {mira: ['github:mira']}
          teams: {core: ['github:jan']}
          corrections:
            - {incident: P1, caused_by: d1, why: seen in the logs}
            - {incident: 'acme/docs#1', caused_by: d2, why: seen in the logs}
            - {incident: A1, caused_by: d1, why: seen in the logs}
            - {incident: A2, caused_by: d3, why: seen in the logs}
            - {incident: r1, caused_by: v1.0.1, why: seen in the logs}
            - {deployment: v1.0.0, failed: true, why: rolled back by hand}
          """);

  private static final Instant NOON = Instant.parse("2026-11-02T12:00:00Z");
  private static final List<String> REPOSITORIES =
      List.of(
          "acme/web",
          "acme/app",
          "acme/orders",
          "acme/fleet",
          "acme/docs",
          "labs/docs",
          "acme/search");
  private static final List<String> SERVICES =
      List.of("web", "app", "orders", "docs", "search", "billing");
  private static final List<String> LOGINS = List.of("mira", "jan", "Copilot", "ci-bot");

  private final Random random;
  private int events;

  RandomOrganisation(long seed) {
    random = new Random(seed);
  }

  /** Returns the objects of one event, by the key under which a newer object replaces them. */
  Map<String, ModelObject> nextEvent() {
    events++;
    int id = random.nextInt(4);
    long repoId = 1L + random.nextInt(5);
    Instant at = NOON.plusSeconds(60L * random.nextInt(600));
    return switch (random.nextInt(15)) {
      case 0, 1 ->
          Map.of(
              "account" + id,
              new Account(
                  from("github"),
                  "u" + id,
                  pick(LOGINS),
                  random.nextInt(5) == 0 ? "bot" : "human"));
      case 2 ->
          Map.of(
              "team" + id,
              new TeamChange(
                  from("github"),
                  at,
                  1,
                  pick(List.of("core", "ops")),
                  "u" + id,
                  random.nextBoolean()));
      case 3, 4 ->
          repository(
              "github",
              repoId,
              random.nextInt(3) == 0 ? pick(REPOSITORIES) : REPOSITORIES.get((int) repoId - 1));
      case 5 ->
          random.nextBoolean()
              ? repository("git", repoId, pick(REPOSITORIES))
              : repository("jira", 1 + id % 2, pick(List.of("SHOP", "OPS")));
      case 6 -> Map.of("d" + id, report(id, at));
      case 7 -> Map.of("P" + id, incident(id, at));
      case 8 ->
          Map.of(
              "r" + id,
              new IncidentReport(
                  from("api"),
                  "r" + id,
                  pick(SERVICES),
                  "",
                  "",
                  at,
                  null,
                  "",
                  random.nextInt(4) == 0,
                  ""));
      case 9 -> issue(id, repoId, at);
      case 10 ->
          Map.of(
              "review" + id,
              new Review(
                  from("github"),
                  id + 1,
                  1,
                  "review",
                  id,
                  at,
                  false,
                  "u" + random.nextInt(4),
                  false,
                  false,
                  random.nextBoolean(),
                  "approved",
                  false));
      case 11, 12, 13 -> Map.of("A" + id, alert(id, at));
      default -> push(repoId, at);
    };
  }

  private Map<String, ModelObject> repository(String source, long repoId, String name) {
    return Map.of(
        source + repoId + name,
        new Repository(from(source), repoId, name, random.nextInt(8) == 0 ? "trunk" : "main"));
  }

  private DeploymentReport report(int id, Instant at) {
    String repository = random.nextBoolean() ? "" : pick(REPOSITORIES);
    String status = random.nextInt(5) == 0 ? "void" : "success";
    return new DeploymentReport(
        from("api"),
        "d" + id,
        pick(SERVICES),
        repository,
        "",
        "production",
        status,
        at,
        "",
        "",
        Instant.EPOCH);
  }

  private ServiceAlert alert(int id, Instant at) {
    String service = pick(List.of("web", "docs", "acme/docs"));
    return new ServiceAlert(
        from("alertmanager"),
        "A" + id,
        service + id % 2,
        "",
        random.nextInt(6) == 0 ? "warning" : "critical",
        List.of("service=" + service),
        at,
        random.nextInt(4) == 0 ? null : at.plusSeconds(12_000),
        "");
  }

  private Incident incident(int id, Instant at) {
    String target = random.nextBoolean() ? "" : "P" + random.nextInt(4);
    return new Incident(
        from("pagerduty"),
        "P" + id,
        id,
        pick(SERVICES),
        "",
        "high",
        at,
        at.plusSeconds(events),
        target,
        "");
  }

  private Map<String, ModelObject> issue(int id, long repoId, Instant at) {
    String source = id < 2 ? "github" : "jira";
    List<String> labels =
        List.of(
            random.nextInt(5) == 0 ? "question" : "incident",
            random.nextBoolean() ? "urgent" : pick(SERVICES));
    Issue issue =
        new Issue(
            from(source),
            id,
            id < 2 ? repoId : 1 + repoId % 2,
            (id < 2 ? "#" : "SHOP-") + id,
            "",
            "",
            false,
            "",
            "closed",
            "done",
            "",
            labels,
            "",
            at,
            null,
            null,
            "",
            false,
            "",
            "",
            List.of(pick(SERVICES)),
            "",
            "",
            null);
    return random.nextBoolean()
        ? Map.of("issue" + id, issue)
        : Map.of("closed" + id, IssueTransition.closed(issue, at.plusSeconds(36_000)));
  }

  /**
   * Returns a direct commit that closes an issue of a random repository, and a tag on that commit.
   */
  private Map<String, ModelObject> push(long repoId, Instant at) {
    Origin origin = from("github");
    String sha = "%040x".formatted(events);
    Mentions mentions = Mentions.parse("SHOP-1 OPS-2\n\nCloses " + pick(REPOSITORIES) + "#7");
    String tag = "v1.0." + random.nextInt(4);
    return Map.of(
        "push" + events,
            new Push(
                origin,
                repoId,
                "main",
                false,
                true,
                at,
                "f".repeat(40),
                sha,
                false,
                false,
                false,
                false,
                "u" + random.nextInt(4),
                false,
                1),
        "commit" + events,
            new Commit(
                origin,
                repoId,
                sha,
                1,
                "main",
                true,
                at,
                true,
                at,
                pick(LOGINS),
                false,
                "Change",
                List.of("orders/a"),
                List.of(),
                mentions),
        repoId + tag, new Tag(origin, repoId, tag, sha, at));
  }

  /** Returns an origin with a slightly randomised version, so that events arrive out of order. */
  private Origin from(String source) {
    return new Origin("acme", source, "event-" + events, events + random.nextInt(30));
  }

  private String pick(List<String> values) {
    return values.get(random.nextInt(values.size()));
  }
}
