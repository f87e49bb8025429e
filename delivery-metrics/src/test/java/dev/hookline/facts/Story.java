package dev.hookline.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.facts.TestObjects.Delivery;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.people.People;
import dev.hookline.model.Account;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;

/**
 * Builds a test scenario as a sequence of GitHub or GitLab webhooks. Commits have short names such
 * as "m1". Each event happens an hour after the one before. Deployments are numbered from 1.
 */
final class Story {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<String, Object> ADA = map("id", 7, "login", "ada", "username", "ada");

  private final String source;
  private final List<Delivery> deliveries = new ArrayList<>();
  private final Set<ModelObject> objects = new LinkedHashSet<>();
  private final Map<String, String> tips = new HashMap<>();
  private Instant now = Instant.parse("2026-03-02T00:00:00Z");
  private long repoId = 1;
  private String repository = "acme/shop";
  private String defaultBranch = "main";
  private int deployments;

  Story(String source) {
    this.source = source;
    push("main", commit("root", "Start", "README"));
  }

  static String sha(String name) {
    return UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString().replace("-", "") + "00000000";
  }

  static Map<String, Object> commit(String name, String message, String... paths) {
    return map("id", sha(name), "message", message, "modified", List.of(paths));
  }

  static Map<String, Object> imported(String name, String... parents) {
    return map("id", sha(name), "parents", List.of(parents).stream().map(Story::sha).toList());
  }

  /** Switches to the given repository for the following events. */
  void in(long id, String name, String branch) {
    repoId = id;
    repository = name;
    defaultBranch = branch;
  }

  void skip(int hours) {
    now = now.plus(Duration.ofHours(hours));
  }

  Instant now() {
    return now;
  }

  /** Creates a branch at a commit, without an event. */
  void branch(String branch, String commit) {
    tips.put(repoId + branch, sha(commit));
  }

  void push(String branch, Map<?, ?>... commits) {
    String after = String.valueOf(commits[commits.length - 1].get("id"));
    String before = tips.getOrDefault(repoId + branch, "0".repeat(40));
    tips.put(repoId + branch, after);
    send(
        "push",
        map(
            "ref",
            "refs/heads/" + branch,
            "before",
            before,
            "after",
            after,
            "commits",
            List.of(commits)));
  }

  /** Pushes an annotated tag. */
  void tag(String name, String commit) {
    send(
        isGitLab() ? "tag_push" : "push",
        map(
            "ref",
            "refs/tags/" + name,
            "after",
            sha(name),
            "checkout_sha",
            sha(commit),
            "head_commit",
            map("id", sha(commit))));
  }

  /** Opens and merges a pull request. It sends no push. */
  void merge(int number, String branch, String head, String base, String mergeCommit) {
    String created = now.plus(Duration.ofHours(1)).toString();
    for (boolean merged : List.of(false, true)) {
      String at = now.plus(Duration.ofHours(1)).toString();
      Map<String, Object> request =
          map(
              "id",
              100 * repoId + number,
              "title",
              "Change " + number,
              "created_at",
              created,
              "updated_at",
              at);
      if (merged) {
        request.putAll(map("merged", true, "merged_at", at, "merge_commit_sha", sha(mergeCommit)));
      }
      if (isGitLab()) {
        request.putAll(
            map(
                "iid",
                number,
                "author_id",
                7,
                "action",
                merged ? "merge" : "open",
                "state",
                merged ? "merged" : "opened"));
        request.putAll(
            map(
                "source_project_id",
                repoId,
                "source_branch",
                branch,
                "target_branch",
                base,
                "last_commit",
                map("id", sha(head))));
        send("merge_request", map("object_attributes", request));
      } else {
        request.putAll(
            map(
                "number",
                number,
                "user",
                ADA,
                "state",
                merged ? "closed" : "open",
                "base",
                map("ref", base)));
        request.put("head", map("ref", branch, "sha", sha(head), "repo", map("id", repoId)));
        send("pull_request", map("action", merged ? "closed" : "opened", "pull_request", request));
      }
    }
  }

  /**
   * Pushes the commit "hN" to a new branch, and squash-merges it as the commit "mN", where N is the
   * pull request's number.
   */
  void squash(int number, String base, String path) {
    push("topic-" + number, commit("h" + number, "Work", path));
    merge(number, "topic-" + number, "h" + number, base, "m" + number);
    push(base, commit("m" + number, "Change " + number, path));
  }

  void deploy(String commit) {
    deploy(commit, defaultBranch, "production", "success");
  }

  /** Sends a deployment with the given states, all within the same second. */
  void deploy(String commit, String ref, String environment, String... states) {
    int id = ++deployments;
    String at = now.plus(Duration.ofHours(1)).toString();
    skip(1);
    for (int i = 0; i < states.length; i++) {
      skip(-1);
      if (isGitLab()) {
        send(
            "deployment",
            map(
                "deployment_id",
                id,
                "status",
                states[i].replace("failure", "failed"),
                "status_changed_at",
                at,
                "environment",
                environment,
                "ref",
                ref,
                "commit_url",
                "https://git.example/commit/" + sha(commit)));
      } else {
        send(
            "deployment_status",
            map(
                "action",
                "created",
                "deployment",
                map(
                    "id",
                    id,
                    "sha",
                    sha(commit),
                    "ref",
                    ref,
                    "environment",
                    environment,
                    "created_at",
                    at),
                "deployment_status",
                map(
                    "id",
                    10 * id + i,
                    "state",
                    states[i],
                    "environment",
                    environment,
                    "created_at",
                    at)));
      }
    }
  }

  /** Completes a successful run of a workflow on GitHub. */
  void workflowRun(String workflow, String commit) {
    String at = now.plus(Duration.ofHours(1)).toString();
    Map<String, Object> run = map("id", ++deployments, "name", workflow, "head_sha", sha(commit));
    run.putAll(map("status", "completed", "conclusion", "success", "run_attempt", 1));
    run.putAll(map("created_at", at, "run_started_at", at, "updated_at", at));
    send("workflow_run", map("action", "completed", "workflow_run", run));
  }

  /** Drops the last webhook, as if its delivery had failed. */
  void loseLastWebhook() {
    deliveries.remove(deliveries.size() - 1);
  }

  /** Adds fields to the last webhook, also to its nested objects. */
  void amend(Map<String, ?> fields) {
    Delivery last = deliveries.remove(deliveries.size() - 1);
    try {
      String body = JSON.updateValue(JSON.readTree(last.body()), fields).toString();
      deliveries.add(new Delivery(last.source(), last.eventType(), body, last.receivedAt()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Publishes a release on GitHub. */
  void release(String tag, String target, boolean isPrerelease) {
    String at = now.plus(Duration.ofHours(1)).toString();
    send(
        "release",
        map(
            "action",
            "published",
            "release",
            map(
                "id",
                ++deployments,
                "tag_name",
                tag,
                "target_commitish",
                target,
                "prerelease",
                isPrerelease,
                "published_at",
                at)));
  }

  /** Reports a deployment to the API, with an abbreviated commit. */
  void report(String service, String named, String commit, String status) {
    reportHash(service, named, sha(commit).substring(0, 7), status);
  }

  void reportHash(String service, String named, String hash, String status) {
    skip(1);
    String id = Integer.toString(++deployments);
    Origin origin = new Origin(TestObjects.ORG, "api", id, 1);
    objects.add(
        new DeploymentReport(
            origin, id, service, named, hash, "production", status, now, "", "", Instant.EPOCH));
  }

  /** Adds objects that do not come from webhooks, such as those of an imported clone. */
  void add(List<ModelObject> others) {
    objects.addAll(others);
  }

  /**
   * Computes the rows, and checks that reversed input and incremental updates yield the same rows.
   */
  CaseRows rows(String yaml) {
    Catalog catalog = TestCatalogs.parse(yaml);
    List<ModelObject> all = new ArrayList<>(TestObjects.of(deliveries));
    all.addAll(objects);
    People people = People.of(catalog, TestObjects.only(Account.class, all), List.of());
    CaseRows rows =
        new CaseRows(DeliveryFacts.compute(TestObjects.ORG, catalog, people, all).all());
    Collections.reverse(all);
    assertThat(DeliveryFacts.compute(TestObjects.ORG, catalog, people, all).all())
        .containsExactlyInAnyOrderElementsOf(rows.facts());
    if (all.size() < 1_000) {
      Increments.assertEqualToNewComputations(catalog, all, new Random(1));
    }
    return rows;
  }

  /** Computes the rows scope by scope, as the fact store does. */
  CaseRows rowsByScope(String yaml) {
    List<ModelObject> all = new ArrayList<>(TestObjects.of(deliveries));
    all.addAll(objects);
    return new CaseRows(CaseRows.compute(TestCatalogs.parse(yaml), all));
  }

  /** Adds a webhook of any provider, as JSON in which NOW stands for its time. */
  void webhook(String provider, String event, String body) {
    skip(1);
    deliveries.add(new Delivery(provider, event, body.replace("NOW", now.toString()), now));
  }

  private boolean isGitLab() {
    return source.equals("gitlab");
  }

  private void send(String event, Map<String, Object> body) {
    skip(1);
    body.put(isGitLab() ? "user" : "sender", ADA);
    body.put(
        isGitLab() ? "project" : "repository",
        map(
            "id",
            repoId,
            isGitLab() ? "path_with_namespace" : "full_name",
            repository,
            "default_branch",
            defaultBranch));
    deliveries.add(new Delivery(source, event, JSON.valueToTree(body).toString(), now));
  }

  private static Map<String, Object> map(Object... keysAndValues) {
    Map<String, Object> map = new HashMap<>();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      map.put((String) keysAndValues[i], keysAndValues[i + 1]);
    }
    return map;
  }
}
