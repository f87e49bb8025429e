package dev.hookline.chaos.workload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Generates minimal GitHub bodies with the results that docs/reference/hourly-metrics.md
 * prescribes. They keep the pitfalls of real bodies, such as misleading times and merge commits of
 * unmerged pull requests.
 */
final class GitHubBodies {

  private static final String GITHUB = "github";
  private static final long MAX_REVIEW_MILLIS = 48L * 3_600_000;

  /** In each organisation. A new one makes the worker compute all the others again. */
  private static final int REPOSITORIES = 20;

  private final RandomGenerator random;
  private final EventTimes times;
  private int objects;

  GitHubBodies(RandomGenerator random, EventTimes times) {
    this.random = random;
    this.times = times;
  }

  /** Generates an event that has a metric. It credits a person, unless a bot caused it. */
  ExpectedEvent counted(String id) {
    return switch (random.nextInt(9)) {
      case 0, 1 -> pullRequest(id, "opened", false);
      case 2, 3 -> pullRequest(id, "closed", true);
      case 4 -> pullRequest(id, "closed", false);
      case 5, 6 -> review(id);
      case 7 -> reviewComment(id);
      default -> issue(id, random.nextBoolean() ? "opened" : "closed");
    };
  }

  private ExpectedEvent pullRequest(String id, String action, boolean merged) {
    long time = times.next();
    int author = Actors.any(random);
    boolean bot = random.nextInt(10) == 0;
    ObjectNode pull = pull(bot ? Actors.githubBot(random) : Actors.github(author), time);
    boolean closed = action.equals("closed");
    pull.put("state", closed ? "closed" : "open");
    pull.put("merged", merged);
    pull.put("merge_commit_sha", "%040x".formatted(random.nextLong(Long.MAX_VALUE)));
    if (closed) {
      // Only the relevant field has the event time. The other one lies in another hour.
      putTime(pull, "closed_at", merged ? time + 7_200_000 : time);
      putTime(pull, "created_at", time - 86_400_000);
      if (merged) {
        putTime(pull, "merged_at", time);
      } else {
        pull.putNull("merged_at");
      }
    } else {
      putTime(pull, "created_at", time);
    }
    ObjectNode body = body(id, action, Actors.github(Actors.any(random)));
    body.set("pull_request", pull);
    String metric = closed ? merged ? "pr_merged" : "pr_closed_unmerged" : "pr_opened";
    return credited(
        "pull_request", body, time, bot ? "" : Actors.githubId(author), Map.of(metric, 1L));
  }

  private ExpectedEvent review(String id) {
    long submitted = times.next();
    int author = Actors.any(random);
    int kind = random.nextInt(10);
    boolean own = kind == 0;
    boolean bot = kind == 1;
    boolean negative = kind == 2;
    int reviewer = own ? author : Actors.other(author, random);
    long latency = random.nextLong(MAX_REVIEW_MILLIS);
    ObjectNode pull = pull(Actors.github(author), submitted);
    putTime(pull, "created_at", negative ? submitted + 60_000 : submitted - latency);
    ObjectNode review = object();
    review.put("id", random.nextLong(1, 1L << 40));
    review.put("body", RandomText.any(random));
    review.put("state", random.nextBoolean() ? "approved" : "changes_requested");
    review.set("user", bot ? Actors.githubBot(random) : Actors.github(reviewer));
    putTime(review, "submitted_at", submitted);
    ObjectNode body = body(id, "submitted", Actors.github(reviewer));
    body.set("review", review);
    body.set("pull_request", pull);
    Map<String, Long> amounts = new LinkedHashMap<>(Map.of("reviews", 1L));
    if (!own && !negative) {
      amounts.put("review_latency_ms", latency);
      amounts.put("review_latency_count", 1L);
    }
    return credited(
        "pull_request_review", body, submitted, bot ? "" : Actors.githubId(reviewer), amounts);
  }

  private ExpectedEvent reviewComment(String id) {
    long time = times.next();
    int commenter = Actors.any(random);
    ObjectNode comment = object();
    comment.put("id", random.nextLong(1, 1L << 40));
    comment.put("body", RandomText.any(random));
    comment.set("user", Actors.github(commenter));
    putTime(comment, "created_at", time);
    putTime(comment, "updated_at", time + 3_600_000);
    ObjectNode body = body(id, "created", Actors.github(commenter));
    body.set("comment", comment);
    body.set("pull_request", pull(Actors.github(Actors.any(random)), time - 7_200_000));
    return credited(
        "pull_request_review_comment",
        body,
        time,
        Actors.githubId(commenter),
        Map.of("review_comments", 1L));
  }

  private ExpectedEvent issue(String id, String action) {
    long time = times.next();
    boolean closed = action.equals("closed");
    int reporter = Actors.any(random);
    int sender = Actors.other(reporter, random);
    ObjectNode issue = object();
    issue.put("id", random.nextLong(1, 1L << 40));
    issue.put("title", RandomText.any(random));
    issue.set("user", Actors.github(reporter));
    putTime(issue, "created_at", closed ? time - 86_400_000 : time);
    putTime(issue, "updated_at", time + 3_600_000);
    if (closed) {
      putTime(issue, "closed_at", time);
    }
    ObjectNode body = body(id, action, Actors.github(sender));
    body.set("issue", issue);
    return closed
        ? credited("issues", body, time, Actors.githubId(sender), Map.of("issues_resolved", 1L))
        : credited("issues", body, time, Actors.githubId(reporter), Map.of("issues_created", 1L));
  }

  /** Generates a ping, which has no event time. */
  ExpectedEvent ping(String id) {
    return ExpectedEvent.row(GITHUB, "ping", object().put("zen", id), 0);
  }

  /** Generates an event whose type or action has no metric. */
  ExpectedEvent uncounted(String id) {
    long time = times.next();
    ObjectNode body = body(id, "created", Actors.github(Actors.any(random)));
    return switch (random.nextInt(7)) {
      case 0 -> {
        ObjectNode comment = object().put("id", random.nextLong(1, 1L << 40));
        putTime(comment, "created_at", time);
        body.set("comment", comment);
        yield ExpectedEvent.row(GITHUB, "issue_comment", body, time);
      }
      case 1 -> {
        body.put("action", "synchronize");
        ObjectNode pull = pull(Actors.github(Actors.any(random)), time - 3_600_000);
        putTime(pull, "created_at", time - 86_400_000);
        putTime(pull, "updated_at", time);
        body.set("pull_request", pull);
        yield ExpectedEvent.row(GITHUB, "pull_request", body, time);
      }
      // These have no time that the job knows how to read.
      case 2 -> ExpectedEvent.row(GITHUB, "create", body.put("ref", "main"), 0);
      case 3 -> ExpectedEvent.row(GITHUB, "delete", body.put("ref", "main"), 0);
      case 4 -> ExpectedEvent.row(GITHUB, "label", body, 0);
      case 5 -> {
        putTime(body, "created_at", time);
        yield ExpectedEvent.row(GITHUB, "never_heard_of", body, 0);
      }
      default -> {
        // The type has a metric, but the time is invalid.
        ObjectNode pull = pull(Actors.github(Actors.any(random)), time);
        pull.put("created_at", "yesterday");
        body.put("action", "opened");
        body.set("pull_request", pull);
        yield ExpectedEvent.row(GITHUB, "pull_request", body, 0);
      }
    };
  }

  /**
   * Cycles through the object tables that the counted events leave empty. Every object is new, so
   * no later version can hide a lost row.
   */
  ExpectedEvent objectEvent(String id) {
    long time = times.next();
    String at = times.github(time);
    ObjectNode body = body(id, "created", Actors.github(Actors.any(random)));
    ObjectNode entity = object().put("id", random.nextLong(1, 1L << 40));
    entity.put("created_at", at).put("updated_at", at);
    return switch (objects++ % 7) {
      case 0 -> {
        ObjectNode commit = object().put("id", id).put("distinct", true).put("timestamp", at);
        body.put("ref", "refs/heads/main").remove("action");
        body.set("head_commit", commit);
        body.putArray("commits").add(commit);
        ((ObjectNode) body.get("repository")).put("pushed_at", time / 1_000);
        yield ExpectedEvent.row(GITHUB, "push", body, time);
      }
      case 1 -> {
        body.set("deployment", entity.deepCopy());
        yield withEntity("deployment_status", entity.put("state", "success"), body, time);
      }
      case 2 -> withEntity("release", entity.put("published_at", at), body, time);
      case 3 -> withEntity("workflow_run", entity, body.put("action", "requested"), time);
      case 4 ->
          withEntity("workflow_job", entity.put("run_id", 1), body.put("action", "queued"), time);
      case 5 -> {
        body.put("ref", "refs/tags/" + id).put("after", id).remove("action");
        body.putObject("head_commit").put("id", id).put("timestamp", at);
        ((ObjectNode) body.get("repository")).put("pushed_at", time / 1_000);
        yield ExpectedEvent.row(GITHUB, "push", body, time);
      }
      default -> {
        body.put("action", "added").set("team", entity);
        body.set("member", Actors.github(Actors.any(random)));
        yield ExpectedEvent.row(GITHUB, "membership", body, 0);
      }
    };
  }

  private static ExpectedEvent withEntity(
      String eventType, ObjectNode entity, ObjectNode body, long time) {
    body.set(eventType, entity);
    return ExpectedEvent.row(GITHUB, eventType, body, time);
  }

  /** Generates well-formed JSON with a string or an array in variant of the main object. */
  ExpectedEvent unreadable(String id) {
    String[] variant =
        List.of(
                new String[] {"pull_request", "pull_request", "opened"},
                new String[] {"pull_request_review", "review", "submitted"},
                new String[] {"pull_request_review_comment", "comment", "created"},
                new String[] {"issues", "issue", "opened"})
            .get(random.nextInt(4));
    ObjectNode body = body(id, variant[2], Actors.github(Actors.any(random)));
    if (random.nextBoolean()) {
      body.put(variant[1], "a text where an object should be");
    } else {
      body.putArray(variant[1]).add(1);
    }
    return ExpectedEvent.reject(GITHUB, variant[0], body);
  }

  private ExpectedEvent credited(
      String eventType, ObjectNode body, long time, String person, Map<String, Long> amounts) {
    ExpectedEvent row = ExpectedEvent.row(GITHUB, eventType, body, time);
    return person.isEmpty() || times.isFuture(time) ? row : row.creditedTo(person, amounts);
  }

  private ObjectNode pull(ObjectNode author, long updated) {
    ObjectNode pull = object();
    pull.put("id", random.nextLong(1, 1L << 40));
    pull.put("number", random.nextInt(1, 100_000));
    pull.put("title", RandomText.any(random));
    pull.set("user", author);
    putTime(pull, "created_at", updated);
    putTime(pull, "updated_at", updated + 3_600_000);
    return pull;
  }

  private ObjectNode body(String id, String action, ObjectNode sender) {
    ObjectNode body = object();
    body.put("action", action);
    body.put("chaos", id);
    ObjectNode repository = object();
    repository.put("id", random.nextInt(1, REPOSITORIES + 1));
    repository.put("full_name", "chaos/repository");
    repository.put("description", RandomText.any(random));
    body.set("repository", repository);
    body.set("sender", sender);
    return body;
  }

  /** Writes a time, sometimes in epoch seconds as in some of GitHub's fields. */
  private void putTime(ObjectNode object, String name, long millis) {
    // Always draw both values, so that later random numbers do not depend on the clock.
    boolean asSeconds = random.nextInt(3) == 0;
    String text = times.github(millis);
    if (asSeconds && millis % 1_000 == 0) {
      object.put(name, millis / 1_000);
    } else {
      object.put(name, text);
    }
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
