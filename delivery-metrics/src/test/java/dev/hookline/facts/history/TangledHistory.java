package dev.hookline.facts.history;

import dev.hookline.model.Account;
import dev.hookline.model.Commit;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Participants;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import dev.hookline.model.Push;
import dev.hookline.model.Release;
import dev.hookline.model.Repository;
import dev.hookline.model.Review;
import dev.hookline.model.Tag;
import dev.hookline.model.TeamChange;
import dev.hookline.model.WorkflowRun;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Generates objects from such a small pool of hashes, names and times that they often collide and
 * contradict each other. The seed also decides how orderly the history is.
 */
final class TangledHistory extends TangledValues {

  private static final List<String> CATALOGS =
      List.of(
          "",
          """
          services:
            cart: {repository: acme/shop, path: cart}
            web: {repository: acme/shop, path: web, environment: prod-eu}
          corrections:
            - {deployment: '3', counts: false, why: a test}
            - {deployment: '5', failed: true, why: seen in the logs}
            - {incident: i1, caused_by: '2', why: seen in the logs}
          """,
          """
          deployments: [{by: tag}, {by: release}, {by: workflow, name: Deploy}]
          services: {cart: {repository: acme/shop, path: cart}}
          """,
          "deployments: [{by: merge}, {by: deployment_status}]",
          """
          services:
            cart: {repository: acme/shop, deployed_from: {repository: acme/fleet, path: cart}}
            web: {repository: acme/shop, path: web}
          """);

  private static final long SHOP = 1;
  private static final long FLEET = 2;

  /** The current objects, by the key under which a newer object replaces them. */
  private final Map<String, ModelObject> objects = new LinkedHashMap<>();

  private final Map<String, String> tips = new HashMap<>();
  private final String catalog;

  TangledHistory(long seed) {
    super(seed);
    catalog = CATALOGS.get((int) (seed % CATALOGS.size()));
    objects.put("shop", new Repository(from(source), SHOP, "acme/shop", pick("main", "main", "")));
    objects.put("fleet", new Repository(from(source), FLEET, "acme/fleet", "main"));
    if (oneIn(4)) {
      importClone();
    }
  }

  String catalog() {
    return catalog;
  }

  /** Adds or replaces the objects of one event, or removes an object. Returns all objects. */
  List<ModelObject> next() {
    now = now.plusSeconds(pick(0, 0, 60, 600, 10_000, 300_000));
    long repoId = catalog.contains("fleet") && oneIn(3) ? FLEET : SHOP;
    switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> push(repoId, branch(), newHash());
      case 4, 5, 6 -> pullRequest();
      case 7, 8, 9 -> deploy(repoId);
      case 10 -> publish();
      case 11 -> report();
      case 12 -> changeNames();
      case 13 -> review();
      default -> {
        // The first two objects are the repositories.
        List<String> keys = new ArrayList<>(objects.keySet());
        if (keys.size() > 2) {
          objects.remove(keys.get(2 + random.nextInt(keys.size() - 2)));
        }
      }
    }
    return List.copyOf(objects.values());
  }

  private void importClone() {
    objects.put("clone", new Repository(from("git"), 9, "acme/shop", "main"));
    Origin origin = from("git");
    for (int i = 1; i <= 6; i++) {
      now = now.plusSeconds(pick(0, 600));
      List<String> parents = oneIn(4) ? List.of(hash(i - 1), oldHash()) : List.of(hash(i - 1));
      objects.put("cloned " + i, commit(origin, 9, newHash(), i, branch(), now, parents));
    }
    objects.put("cloned tag", new Tag(origin, 9, "v0.1.0", oldHash(), now));
  }

  private void push(long repoId, String branch, String after) {
    Origin origin = from(source);
    Instant at = time();
    String tip = tips.getOrDefault(repoId + branch, "");
    String before = oneIn(oddity) ? pick("", oldHash()) : tip;
    tips.put(repoId + branch, after);
    int count = pick(0, 1, 1, 1, 2, 3);
    for (int i = 1; i <= count; i++) {
      String sha = i == count ? after : oneIn(2) ? oldHash() : newHash();
      List<String> parents = oneIn(8) ? List.of(oldHash()) : List.of();
      objects.put(origin.eventId() + "/" + i, commit(origin, repoId, sha, i, branch, at, parents));
    }
    objects.put(
        origin.eventId(),
        new Push(
            origin,
            repoId,
            branch,
            false,
            branch.equals("main"),
            at,
            before,
            after,
            before.isEmpty() && !oneIn(3),
            oneIn(30),
            oneIn(2 * oddity),
            false,
            account(),
            oneIn(8),
            count));
  }

  private Commit commit(
      Origin origin,
      long repoId,
      String sha,
      int position,
      String branch,
      Instant at,
      List<String> parents) {
    String message = message();
    return new Commit(
        origin,
        repoId,
        sha,
        position,
        branch,
        branch.equals("main"),
        at,
        !oneIn(5),
        oneIn(2) ? Instant.parse("2026-03-01T00:00:00Z") : time(),
        account(),
        false,
        Mentions.subject(message),
        pick(List.of(), List.of("cart/a"), List.of("web/a"), List.of("cart/", "b")),
        parents,
        Mentions.parse(message));
  }

  private void pullRequest() {
    Origin origin = from(source);
    long number = number();
    String state = pick("open", "closed", "merged", "merged", "merged");
    String branch = pick("topic", "topic", "hotfix/a", "develop", branch());
    String base = branch();
    String head = oneIn(oddity) ? oldHash() : tips.getOrDefault(SHOP + branch, oldHash());
    String baseSha = pick("", oldHash());
    boolean isMerged = state.equals("merged");
    String merge = isMerged ? pick(head, newHash(), newHash(), oneIn(oddity) ? "" : head) : "";
    Instant at = time();
    String message = message();
    objects.put(
        "request " + number,
        new PullRequest(
            origin,
            SHOP,
            number,
            100 + number,
            Mentions.subject(message),
            account(),
            "",
            false,
            state,
            oneIn(6),
            at.minusSeconds(pick(0, 900_000)),
            isMerged ? at : null,
            state.equals("open") ? null : at,
            merge,
            oneIn(5) ? 7 : SHOP,
            branch,
            head,
            base,
            baseSha,
            null,
            null,
            null,
            "https://" + pick("a", "b") + ".example/pull/" + number,
            Mentions.parse(message),
            List.of(),
            Participants.UNKNOWN));
    String action = pick("opened", "updated", "closed");
    objects.put(
        "state " + number + at + action + head,
        new PullRequestChange(
            origin, SHOP, number, 100 + number, at, action, state, oneIn(6), head, base, baseSha));
    if (!state.equals("open") && !oneIn(3)) {
      push(SHOP, base, merge.isEmpty() || oneIn(4) ? newHash() : merge);
    }
  }

  private void deploy(long repoId) {
    Origin origin = from(source);
    String id = Integer.toString(oneIn(oddity) ? random.nextInt(8) : events);
    long statusId = random.nextInt(3);
    objects.put(
        "status " + repoId + "/" + id + "/" + statusId,
        new DeploymentStatus(
            origin,
            repoId,
            id,
            statusId,
            oneIn(5) ? pick("failure", "pending", "inactive") : "success",
            time(),
            environment(),
            false,
            false,
            deployedHash(repoId),
            pick("", branch()),
            oneIn(2) ? List.of(deployedHash(SHOP)) : List.of(),
            time(),
            "",
            oneIn(10) ? time() : null,
            "ci",
            oneIn(4) ? pick("deploy", "build") : ""));
  }

  private void publish() {
    Origin origin = from(source);
    int id = random.nextInt(20);
    String tag = "v1." + id + ".0";
    String sha = tips.getOrDefault(SHOP + branch(), oldHash());
    Instant at = time();
    switch (random.nextInt(3)) {
      case 0 -> objects.put(tag + sha, new Tag(origin, SHOP, tag, sha, at));
      case 1 ->
          objects.put(
              tag,
              new Release(
                  origin, SHOP, id, tag, branch(), pick("", sha), oneIn(8), at, at, "", false));
      default ->
          objects.put(
              "run " + id,
              new WorkflowRun(
                  origin,
                  SHOP,
                  id,
                  1,
                  pick("Deploy", "Deploy", "Rollback"),
                  0,
                  "",
                  "push",
                  branch(),
                  sha,
                  "completed",
                  oneIn(5) ? "failure" : "success",
                  at,
                  at,
                  null,
                  null,
                  "",
                  0));
    }
  }

  private void report() {
    String service = pick("cart", "web", "acme/shop");
    if (oneIn(2)) {
      String id = "d" + random.nextInt(8);
      objects.put(
          id,
          new DeploymentReport(
              from("api"),
              id,
              service,
              pick("", "acme/shop"),
              deployedHash(SHOP),
              environment(),
              pick("success", "success", "failure", "void"),
              time(),
              "",
              "",
              Instant.EPOCH));
    } else {
      String id = "i" + random.nextInt(3);
      objects.put(
          id,
          new IncidentReport(
              from("api"), id, service, "", "", time(), oneIn(2) ? null : now, "", oneIn(8), ""));
    }
  }

  private void changeNames() {
    Origin origin = from(source);
    String id = account();
    if (oneIn(5)) {
      objects.put("project", new Repository(from("jira"), 5, pick("SHOP", "OPS"), ""));
    } else if (oneIn(2)) {
      String login = account();
      objects.put(id + " as " + login, new Account(origin, id, login, pick("human", "bot")));
    } else {
      int team = 1 + random.nextInt(2);
      objects.put(
          origin.eventId(), new TeamChange(origin, time(), team, "team-" + team, id, !oneIn(3)));
    }
  }

  private void review() {
    String kind = pick("review", "review", "comment");
    long number = number();
    int id = random.nextInt(2);
    objects.put(
        kind + id + "/" + number,
        new Review(
            from(source),
            SHOP,
            number,
            kind,
            id,
            time(),
            oneIn(4),
            account(),
            false,
            false,
            false,
            pick("approved", "commented", "dismissed"),
            oneIn(8)));
  }

  private String deployedHash(long repoId) {
    return mayAbbreviate(
        oneIn(oddity)
            ? pick("", oldHash(), hash(commits + 1))
            : tips.getOrDefault(repoId + branch(), ""));
  }
}
