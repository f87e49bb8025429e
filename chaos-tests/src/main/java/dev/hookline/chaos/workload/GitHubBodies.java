package dev.hookline.chaos.workload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * GitHub's bodies, cut down to what a reader may look at, and beside each what it means by
 * docs/hourly-metrics.md. Traps of real bodies are kept: times that look like the right one, a
 * merge commit on what was not merged, people who sound like bots.
 */
final class GitHubBodies {

  private static final String GITHUB = "github";
  private static final long LONGEST_REVIEW_MILLIS = 48L * 3_600_000;

  private final RandomGenerator random;
  private final Moments moments;
  private int objects;

  GitHubBodies(RandomGenerator random, Moments moments) {
    this.random = random;
    this.moments = moments;
  }

  /** An event that counts for a person, or would if it were a person's. */
  Meant counted(String id) {
    return switch (random.nextInt(9)) {
      case 0, 1 -> pullRequest(id, "opened", false);
      case 2, 3 -> pullRequest(id, "closed", true);
      case 4 -> pullRequest(id, "closed", false);
      case 5, 6 -> review(id);
      case 7 -> reviewComment(id);
      default -> issue(id, random.nextBoolean() ? "opened" : "closed");
    };
  }

  private Meant pullRequest(String id, String action, boolean merged) {
    long time = moments.next();
    int author = Actors.any(random);
    boolean bot = random.nextInt(10) == 0;
    ObjectNode pull = pull(bot ? Actors.githubBot(random) : Actors.github(author), time);
    boolean closed = action.equals("closed");
    pull.put("state", closed ? "closed" : "open");
    pull.put("merged", merged);
    pull.put("merge_commit_sha", "%040x".formatted(random.nextLong(Long.MAX_VALUE)));
    if (closed) {
      // only the one of the two that decides has the time; the other would be another hour
      write(pull, "closed_at", merged ? time + 7_200_000 : time);
      write(pull, "created_at", time - 86_400_000);
      if (merged) {
        write(pull, "merged_at", time);
      } else {
        pull.putNull("merged_at");
      }
    } else {
      write(pull, "created_at", time);
    }
    ObjectNode body = body(id, action, Actors.github(Actors.any(random)));
    body.set("pull_request", pull);
    String metric = closed ? merged ? "pr_merged" : "pr_closed_unmerged" : "pr_opened";
    return count(
        "pull_request", body, time, bot ? "" : Actors.githubId(author), Map.of(metric, 1L));
  }

  private Meant review(String id) {
    long submitted = moments.next();
    int author = Actors.any(random);
    int kind = random.nextInt(10);
    boolean own = kind == 0;
    boolean bot = kind == 1;
    boolean negative = kind == 2;
    int reviewer = own ? author : Actors.other(author, random);
    long latency = random.nextLong(LONGEST_REVIEW_MILLIS);
    ObjectNode pull = pull(Actors.github(author), submitted);
    write(pull, "created_at", negative ? submitted + 60_000 : submitted - latency);
    ObjectNode review = object();
    review.put("id", random.nextLong(1, 1L << 40));
    review.put("body", Texts.any(random));
    review.put("state", random.nextBoolean() ? "approved" : "changes_requested");
    review.set("user", bot ? Actors.githubBot(random) : Actors.github(reviewer));
    write(review, "submitted_at", submitted);
    ObjectNode body = body(id, "submitted", Actors.github(reviewer));
    body.set("review", review);
    body.set("pull_request", pull);
    Map<String, Long> amounts = new LinkedHashMap<>(Map.of("reviews", 1L));
    if (!own && !negative) {
      amounts.put("review_latency_ms", latency);
      amounts.put("review_latency_count", 1L);
    }
    return count(
        "pull_request_review", body, submitted, bot ? "" : Actors.githubId(reviewer), amounts);
  }

  private Meant reviewComment(String id) {
    long time = moments.next();
    int commenter = Actors.any(random);
    ObjectNode comment = object();
    comment.put("id", random.nextLong(1, 1L << 40));
    comment.put("body", Texts.any(random));
    comment.set("user", Actors.github(commenter));
    write(comment, "created_at", time);
    write(comment, "updated_at", time + 3_600_000);
    ObjectNode body = body(id, "created", Actors.github(commenter));
    body.set("comment", comment);
    body.set("pull_request", pull(Actors.github(Actors.any(random)), time - 7_200_000));
    return count(
        "pull_request_review_comment",
        body,
        time,
        Actors.githubId(commenter),
        Map.of("review_comments", 1L));
  }

  private Meant issue(String id, String action) {
    long time = moments.next();
    boolean closed = action.equals("closed");
    int reporter = Actors.any(random);
    int sender = Actors.other(reporter, random);
    ObjectNode issue = object();
    issue.put("id", random.nextLong(1, 1L << 40));
    issue.put("title", Texts.any(random));
    issue.set("user", Actors.github(reporter));
    write(issue, "created_at", closed ? time - 86_400_000 : time);
    write(issue, "updated_at", time + 3_600_000);
    if (closed) {
      write(issue, "closed_at", time);
    }
    ObjectNode body = body(id, action, Actors.github(sender));
    body.set("issue", issue);
    return closed
        ? count("issues", body, time, Actors.githubId(sender), Map.of("issues_resolved", 1L))
        : count("issues", body, time, Actors.githubId(reporter), Map.of("issues_created", 1L));
  }

  /** What GitHub sends when a hook is made. It has no time. */
  Meant ping(String id) {
    return Meant.row(GITHUB, "ping", object().put("zen", id), 0);
  }

  /** An event that counts for no person: of a type, or of an action, that has no metric. */
  Meant uncounted(String id) {
    long time = moments.next();
    ObjectNode body = body(id, "created", Actors.github(Actors.any(random)));
    return switch (random.nextInt(7)) {
      case 0 -> {
        ObjectNode comment = object().put("id", random.nextLong(1, 1L << 40));
        write(comment, "created_at", time);
        body.set("comment", comment);
        yield Meant.row(GITHUB, "issue_comment", body, time);
      }
      case 1 -> {
        body.put("action", "synchronize");
        ObjectNode pull = pull(Actors.github(Actors.any(random)), time - 3_600_000);
        write(pull, "created_at", time - 86_400_000);
        write(pull, "updated_at", time);
        body.set("pull_request", pull);
        yield Meant.row(GITHUB, "pull_request", body, time);
      }
      // no time of their own, or none that anybody knows how to read
      case 2 -> Meant.row(GITHUB, "create", body.put("ref", "main"), 0);
      case 3 -> Meant.row(GITHUB, "delete", body.put("ref", "main"), 0);
      case 4 -> Meant.row(GITHUB, "label", body, 0);
      case 5 -> {
        write(body, "created_at", time);
        yield Meant.row(GITHUB, "never_heard_of", body, 0);
      }
      default -> {
        // of a counted kind, but its time is none, so it feeds no metric
        ObjectNode pull = pull(Actors.github(Actors.any(random)), time);
        pull.put("created_at", "yesterday");
        body.put("action", "opened");
        body.set("pull_request", pull);
        yield Meant.row(GITHUB, "pull_request", body, 0);
      }
    };
  }

  /**
   * An event for each object table that the counted events leave empty, in turn. Every object is
   * new, so no later version can hide a lost row.
   */
  Meant ofObject(String id) {
    long time = moments.next();
    String at = moments.github(time);
    ObjectNode body = body(id, "created", Actors.github(Actors.any(random)));
    ObjectNode thing = object().put("id", random.nextLong(1, 1L << 40));
    thing.put("created_at", at).put("updated_at", at);
    return switch (objects++ % 6) {
      case 0 -> {
        ObjectNode commit = object().put("id", id).put("distinct", true).put("timestamp", at);
        body.put("ref", "refs/heads/main").remove("action");
        body.set("head_commit", commit);
        body.putArray("commits").add(commit);
        ((ObjectNode) body.get("repository")).put("pushed_at", time / 1_000);
        yield Meant.row(GITHUB, "push", body, time);
      }
      case 1 -> {
        body.set("deployment", thing.deepCopy());
        yield about("deployment_status", thing.put("state", "success"), body, time);
      }
      case 2 -> about("release", thing.put("published_at", at), body, time);
      case 3 -> about("workflow_run", thing, body.put("action", "requested"), time);
      case 4 -> about("workflow_job", thing.put("run_id", 1), body.put("action", "queued"), time);
      default -> {
        body.put("action", "added").set("team", thing);
        body.set("member", Actors.github(Actors.any(random)));
        yield Meant.row(GITHUB, "membership", body, 0);
      }
    };
  }

  private static Meant about(String eventType, ObjectNode thing, ObjectNode body, long time) {
    body.set(eventType, thing);
    return Meant.row(GITHUB, eventType, body, time);
  }

  /** Well-formed JSON whose main object is none. */
  Meant unreadable(String id) {
    String[] place =
        List.of(
                new String[] {"pull_request", "pull_request", "opened"},
                new String[] {"pull_request_review", "review", "submitted"},
                new String[] {"pull_request_review_comment", "comment", "created"},
                new String[] {"issues", "issue", "opened"})
            .get(random.nextInt(4));
    ObjectNode body = body(id, place[2], Actors.github(Actors.any(random)));
    if (random.nextBoolean()) {
      body.put(place[1], "a text where an object should be");
    } else {
      body.putArray(place[1]).add(1);
    }
    return Meant.reject(GITHUB, place[0], body);
  }

  private Meant count(
      String eventType, ObjectNode body, long time, String person, Map<String, Long> amounts) {
    Meant row = Meant.row(GITHUB, eventType, body, time);
    return person.isEmpty() || moments.isFuture(time) ? row : row.countingFor(person, amounts);
  }

  private ObjectNode pull(ObjectNode author, long updated) {
    ObjectNode pull = object();
    pull.put("id", random.nextLong(1, 1L << 40));
    pull.put("number", random.nextInt(1, 100_000));
    pull.put("title", Texts.any(random));
    pull.set("user", author);
    write(pull, "created_at", updated);
    write(pull, "updated_at", updated + 3_600_000);
    return pull;
  }

  private ObjectNode body(String id, String action, ObjectNode sender) {
    ObjectNode body = object();
    body.put("action", action);
    body.put("chaos", id);
    ObjectNode repository = object();
    repository.put("id", random.nextInt(1, 1_000));
    repository.put("full_name", "chaos/repository");
    repository.put("description", Texts.any(random));
    body.set("repository", repository);
    body.set("sender", sender);
    return body;
  }

  /** A time, now and then as the seconds since 1970 that some of GitHub's fields hold. */
  private void write(ObjectNode object, String name, long millis) {
    // All is drawn in any case: what comes next must not depend on the clock.
    boolean asSeconds = random.nextInt(3) == 0;
    String text = moments.github(millis);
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
