package dev.hookline.facts.shipping;

import static dev.hookline.facts.shipping.Journal.JSON;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A repository on GitHub. Each action takes some minutes and sends its webhooks. */
final class Remote {

  /** An open pull request. Its commits are those that no other branch has. */
  record Request(
      long number, String title, String branch, String base, Instant at, List<Revision> commits) {}

  private final Journal journal;
  private final long id;
  private final String name;
  private final String defaultBranch;
  private final Map<String, Revision> tips = new HashMap<>();
  private final Set<String> pushed = new HashSet<>();

  Remote(Journal journal, String name, String defaultBranch) {
    this.journal = journal;
    this.id = journal.nextId();
    this.name = name;
    this.defaultBranch = defaultBranch;
    String sha = journal.nextSha();
    Revision root = new Revision(sha, "Start", "README.md", journal.now(), Set.of(sha));
    push(defaultBranch, root, List.of(root));
  }

  Revision tip(String branch) {
    return requireNonNull(tips.get(branch), branch);
  }

  void branch(String branch, String from) {
    push(branch, tip(from), List.of());
  }

  /** Pushes one to three commits without a pull request. */
  void pushDirectly(String branch, String path) {
    List<Revision> commits = write(tip(branch), path);
    push(branch, last(commits), commits);
    commits.forEach(commit -> journal.land(commit, commit.subject(), true));
  }

  /** Opens a pull request with one to three new commits. */
  Request propose(String base, String path) {
    return propose(base, write(tip(base), path));
  }

  /** Opens a pull request with one commit. */
  Request propose(String base, String path, String message) {
    return propose(base, List.of(commit(tip(base), message, path)));
  }

  private Request propose(String base, List<Revision> commits) {
    String branch = "topic-" + journal.nextId();
    push(branch, last(commits), commits);
    return open(commits.get(0).subject(), branch, base, commits);
  }

  /** Merges new work by a merge commit, a squash or a rebase. */
  Revision merge(Request request) {
    List<Revision> commits = new ArrayList<>();
    Revision tip = tip(request.base());
    switch (journal.below(3)) {
      case 0 -> {
        commits.addAll(request.commits());
        commits.add(mergeCommit(request));
      }
      case 1 -> commits.add(squashed(request));
      default -> {
        for (Revision original : request.commits()) {
          tip = commit(tip, original.message(), original.path());
          commits.add(tip);
        }
      }
    }
    return close(request, commits, true);
  }

  /** Merges a change of manifests. */
  Revision mergeManifest(Request request) {
    return close(request, List.of(squashed(request)), false);
  }

  /** Merges one lasting branch into another by a pull request. */
  void promote(String branch, String base) {
    Request request = open("Bring " + branch + " to " + base, branch, base, List.of());
    close(request, List.of(mergeCommit(request)), false);
  }

  /** Brings one commit, without its ancestors, to a branch: {@code git cherry-pick -x}. */
  void backport(Revision original, String base) {
    String message = original.subject() + "\n\n(cherry picked from commit " + original.sha() + ")";
    Revision pick = commit(tip(base), message, original.path()).holding(Set.of(original.sha()));
    Request request = propose(base, List.of(pick));
    close(request, List.of(pick, mergeCommit(request)), false);
  }

  /** Reports a deployment of a branch's commit, which has just ended with a state. */
  void deploy(String branch, Revision commit, String environment, String state) {
    ObjectNode body = event().put("action", "created");
    body.putObject("deployment")
        .put("id", journal.nextId())
        .put("sha", commit.sha())
        .put("ref", branch)
        .put("task", "deploy")
        .put("environment", environment)
        .put("production_environment", environment.startsWith("production"))
        .put("created_at", journal.pass(10).toString());
    String end = journal.pass(10).toString();
    body.putObject("deployment_status")
        .put("id", journal.nextId())
        .put("state", state)
        .put("environment", environment)
        .put("created_at", end)
        .put("updated_at", end);
    journal.send("deployment_status", body);
  }

  private List<Revision> write(Revision parent, String path) {
    List<Revision> commits = new ArrayList<>();
    Revision tip = parent;
    for (int left = journal.below(3); left >= 0; left--) {
      journal.pass(60);
      tip = commit(tip, "Improve part " + journal.nextId(), path);
      commits.add(tip);
    }
    return commits;
  }

  private Revision commit(Revision parent, String message, String path) {
    String sha = journal.nextSha();
    return new Revision(sha, message, path, journal.now(), Set.of(sha)).holding(parent.holds());
  }

  private Revision mergeCommit(Request request) {
    Revision head = tip(request.branch());
    String message = "Merge pull request #" + request.number() + " from acme/" + request.branch();
    return commit(tip(request.base()), message + "\n\n" + request.title(), head.path())
        .holding(head.holds());
  }

  private Revision squashed(Request request) {
    Revision first = request.commits().get(0);
    String body = first.message().substring(first.subject().length());
    String message = request.title() + " (#" + request.number() + ")" + body;
    return commit(tip(request.base()), message, first.path());
  }

  private Request open(String title, String branch, String base, List<Revision> commits) {
    Request request = new Request(journal.nextId(), title, branch, base, journal.pass(10), commits);
    ObjectNode body = event().put("action", "opened");
    describe(body, request).put("state", "open").put("merged", false);
    journal.send("pull_request", body);
    return request;
  }

  private Revision close(Request request, List<Revision> commits, boolean isNewWork) {
    String at = journal.pass(60).toString();
    Revision result = last(commits);
    ObjectNode body = event().put("action", "closed");
    describe(body, request)
        .put("state", "closed")
        .put("merged", true)
        .put("merged_at", at)
        .put("closed_at", at)
        .put("merge_commit_sha", result.sha());
    journal.send("pull_request", body);
    sendPush(request.base(), result, commits);
    journal.land(result, request.title(), isNewWork);
    return result;
  }

  private ObjectNode describe(ObjectNode body, Request request) {
    ObjectNode json =
        body.putObject("pull_request")
            .put("id", 1000 + request.number())
            .put("number", request.number())
            .put("title", request.title())
            .put("draft", false)
            .put("created_at", request.at().toString())
            .put("updated_at", journal.now().toString());
    json.set("user", body.get("sender"));
    json.set("head", side(request.branch()));
    json.set("base", side(request.base()));
    return json;
  }

  private ObjectNode side(String branch) {
    ObjectNode json = JSON.createObjectNode().put("ref", branch).put("sha", tip(branch).sha());
    json.putObject("repo").put("id", id);
    return json;
  }

  private void push(String branch, Revision after, List<Revision> commits) {
    journal.pass(10);
    sendPush(branch, after, commits);
  }

  private void sendPush(String branch, Revision after, List<Revision> commits) {
    Revision before = tips.put(branch, after);
    ObjectNode body =
        event()
            .put("ref", "refs/heads/" + branch)
            .put("before", before == null ? "0".repeat(40) : before.sha())
            .put("after", after.sha())
            .put("created", before == null)
            .put("forced", false);
    ArrayNode list = body.putArray("commits");
    for (Revision commit : commits) {
      list.addObject()
          .put("id", commit.sha())
          .put("distinct", pushed.add(commit.sha()))
          .put("message", commit.message())
          .put("timestamp", commit.authoredAt().toString())
          .putArray("modified")
          .add(commit.path());
    }
    ((ObjectNode) body.get("repository")).put("pushed_at", journal.now().getEpochSecond());
    journal.send("push", body);
  }

  private ObjectNode event() {
    ObjectNode body = JSON.createObjectNode();
    body.putObject("repository")
        .put("id", id)
        .put("full_name", name)
        .put("default_branch", defaultBranch);
    body.putObject("sender").put("id", 1).put("login", "ada").put("type", "User");
    return body;
  }

  private static Revision last(List<Revision> commits) {
    return commits.get(commits.size() - 1);
  }
}
