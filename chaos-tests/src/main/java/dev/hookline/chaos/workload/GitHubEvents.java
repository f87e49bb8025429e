package dev.hookline.chaos.workload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates GitHub events with the simulator, each with the result that
 * docs/reference/events.md#hourly-activity-per-person prescribes. Only one field of a body has the
 * event time. All other times lie in other hours, so reading the wrong field is detected.
 */
final class GitHubEvents {

  private static final String GITHUB = "github";
  private static final long MAX_REVIEW_MILLIS = Duration.ofDays(2).toMillis();

  /**
   * The number of simulated repositories. It is high so that, in a short schedule, most deliveries
   * are the first for their repository.
   */
  private static final int REPOSITORIES = 1_000;

  private final RandomGenerator random;
  private final EventTimeGenerator times;
  private final SimulatedBodies bodies;
  private final List<SimulatedRepository> repositories;
  private int objectEvents;

  GitHubEvents(RandomGenerator random, EventTimeGenerator times, SimulatedBodies bodies) {
    this.random = random;
    this.times = times;
    this.bodies = bodies;
    this.repositories =
        IntStream.range(0, REPOSITORIES)
            .mapToObj(number -> bodies.organisation().repository("repository-" + number))
            .toList();
  }

  /**
   * Generates an event of a type that counts towards hourly activity. Nobody is credited if the
   * event is a bot's, or if its time is far in the future.
   */
  ExpectedEvent counted(String id) {
    Play play = new Play(id);
    return switch (random.nextInt(9)) {
      case 0, 1 -> play.openPullRequest();
      case 2, 3 -> play.mergePullRequest();
      case 4 -> play.closePullRequest();
      case 5, 6 -> play.review();
      case 7 -> play.commentOnLine();
      default -> random.nextBoolean() ? play.openIssue() : play.closeIssue();
    };
  }

  /** Generates an event whose type or action has no metric, or whose time is invalid. */
  ExpectedEvent uncounted(String id) {
    Play play = new Play(id);
    return switch (random.nextInt(7)) {
      case 0 -> play.commentOnIssue();
      case 1 -> play.pushToPullRequest();
      case 2 -> play.withoutKnownTime("create");
      case 3 -> play.withoutKnownTime("delete");
      case 4 -> play.withoutKnownTime("label");
      case 5 -> play.withoutKnownTime("never_heard_of");
      default -> {
        ObjectNode body = play.openPullRequest().body();
        body.withObject("/pull_request").put("created_at", "yesterday");
        yield ExpectedEvent.row(GITHUB, "pull_request", body, 0);
      }
    };
  }

  /**
   * Generates an event that creates an object such as a commit, a deployment or a release, cycling
   * through the kinds that {@link #counted} does not create. Every object is new, so a lost row
   * cannot be hidden by a later version of the same object.
   */
  ExpectedEvent objectEvent(String id) {
    Play play = new Play(id);
    return switch (objectEvents++ % 8) {
      case 0 -> play.push("refs/heads/main");
      case 1 -> play.push("refs/tags/" + id);
      case 2 -> play.deploy();
      case 3 -> play.release();
      case 4 -> play.requestRun();
      case 5 -> play.awaitApproval();
      case 6 -> play.labelIssue();
      default -> play.joinTeam();
    };
  }

  /** Generates a ping, which has no event time. */
  ExpectedEvent ping(String id) {
    return ExpectedEvent.row(
        GITHUB, "ping", JsonNodeFactory.instance.objectNode().put("zen", id), 0);
  }

  /**
   * Generates an event that the job must reject, because its main object, such as {@code
   * pull_request}, is replaced by a string or an array.
   */
  ExpectedEvent unreadable(String id) {
    ExpectedEvent event = counted(id);
    ObjectNode body = event.body();
    String mainObject =
        Stream.of("review", "comment", "pull_request", "issue")
            .filter(body::has)
            .findFirst()
            .orElseThrow();
    if (random.nextBoolean()) {
      body.put(mainObject, "a text where an object should be");
    } else {
      body.putArray(mainObject).add(1);
    }
    return ExpectedEvent.reject(GITHUB, event.eventType(), body);
  }

  /**
   * Performs the simulator actions that produce one delivery, such as opening and then merging a
   * pull request.
   */
  private final class Play {
    private final String id;
    private final long time = times.next();
    private final Instant dayBefore = Instant.ofEpochMilli(time).minus(Duration.ofDays(1));
    private final Instant hourAfter = Instant.ofEpochMilli(time).plus(Duration.ofHours(1));
    private final SimulatedRepository repository = repositories.get(random.nextInt(REPOSITORIES));
    private final User credited = bodies.anyPersonOrBot();
    private final User bystander = bodies.anyPersonBut(credited);

    Play(String id) {
      this.id = id;
    }

    ExpectedEvent openPullRequest() {
      pullRequest(credited, hourAfter);
      return sentByBystander(
          count("pr_opened", event("pull_request", "/pull_request", "created_at")));
    }

    ExpectedEvent mergePullRequest() {
      pullRequest(credited, dayBefore).merge(bystander, hourAfter, MergeMethod.SQUASH);
      return count("pr_merged", event("pull_request", "/pull_request", "merged_at"));
    }

    ExpectedEvent closePullRequest() {
      pullRequest(credited, dayBefore).close(bystander, hourAfter);
      return count("pr_closed_unmerged", event("pull_request", "/pull_request", "closed_at"));
    }

    /**
     * Generates a review. No review latency is expected if the reviewer is the pull request's
     * author, or if the review is dated before the pull request was opened.
     */
    ExpectedEvent review() {
      boolean ownReview = random.nextInt(10) == 0;
      long latency = random.nextInt(10) == 0 ? -60_000 : random.nextLong(MAX_REVIEW_MILLIS);
      String state = random.nextBoolean() ? "approved" : "changes_requested";
      pullRequest(ownReview ? credited : bystander, dayBefore).review(credited, hourAfter, state);
      ExpectedEvent event = event("pull_request_review", "/review", "submitted_at");
      putTime(event.body().withObject("/pull_request"), "created_at", time - latency);
      Map<String, Long> amounts = new HashMap<>(Map.of("reviews", 1L));
      if (!ownReview && latency >= 0) {
        amounts.put("review_latency_ms", latency);
        amounts.put("review_latency_count", 1L);
      }
      return sentByBystander(credit(amounts, event));
    }

    ExpectedEvent commentOnLine() {
      pullRequest(bystander, dayBefore).reviewComment(credited, hourAfter);
      return count(
          "review_comments", event("pull_request_review_comment", "/comment", "created_at"));
    }

    ExpectedEvent openIssue() {
      repository.issue(credited, hourAfter, "Bug");
      return sentByBystander(count("issues_created", event("issues", "/issue", "created_at")));
    }

    ExpectedEvent closeIssue() {
      repository.issue(bystander, dayBefore, "Bug").close(credited, hourAfter);
      return count("issues_resolved", event("issues", "/issue", "closed_at"));
    }

    ExpectedEvent commentOnIssue() {
      repository.issue(bystander, dayBefore, "Bug").comment(credited, hourAfter);
      return event("issue_comment", "/comment", "created_at");
    }

    ExpectedEvent pushToPullRequest() {
      pullRequest(credited, dayBefore);
      repository.push(credited, hourAfter, id, commit());
      return event("pull_request", "/pull_request", "updated_at");
    }

    /**
     * Generates an event of a type from which the job reads no event time, although its body
     * contains timestamps.
     */
    ExpectedEvent withoutKnownTime(String eventType) {
      ObjectNode body = openIssue().body().put("action", "created").put("ref", "main");
      putTime(body.without("issue"), "created_at", time);
      return ExpectedEvent.row(GITHUB, eventType, body, 0);
    }

    ExpectedEvent push(String ref) {
      repository.push(credited, hourAfter, "main", commit());
      ExpectedEvent event = event("push", "/repository", "pushed_at");
      event.body().put("ref", ref);
      return event;
    }

    ExpectedEvent deploy() {
      repository.deploy(dayBefore, "production", repository.head()).status(hourAfter, "success");
      return event("deployment_status", "/deployment_status", "created_at");
    }

    ExpectedEvent release() {
      repository.release(credited, hourAfter, id);
      return event("release", "/release", "published_at");
    }

    ExpectedEvent requestRun() {
      repository.workflowRun(credited, hourAfter, "build", "push", "main");
      return event("workflow_run", "/workflow_run", "run_started_at");
    }

    ExpectedEvent awaitApproval() {
      repository.workflowRun(credited, dayBefore, "build", "push", "main").job(hourAfter, "test");
      ExpectedEvent event = event("workflow_job", "/workflow_job", "created_at");
      event.body().put("action", "waiting").withObject("/workflow_job").put("status", "waiting");
      return event;
    }

    ExpectedEvent labelIssue() {
      repository.issue(bystander, dayBefore, "Bug");
      ExpectedEvent event = event("issues", "/issue", "updated_at");
      event.body().put("action", "labeled").putObject("label").put("name", "bug");
      return event;
    }

    ExpectedEvent joinTeam() {
      bodies.organisation().team(id).add(bystander, hourAfter);
      return ExpectedEvent.row(GITHUB, "membership", bodies.latest("membership", id), 0);
    }

    private SimulatedCommit commit() {
      return repository.commit(bystander, dayBefore, "Main.java");
    }

    private SimulatedPullRequest pullRequest(User author, Instant openedAt) {
      return repository.pullRequest(author, openedAt, id, commit());
    }

    /**
     * Creates an event from the simulator's latest body of this type, and writes the event time
     * into {@code timeField} of the JSON object at {@code objectPointer}.
     */
    private ExpectedEvent event(String eventType, String objectPointer, String timeField) {
      ObjectNode body = bodies.latest(eventType, id);
      putTime(body.withObject(objectPointer), timeField, time);
      // Use a random number, because the simulator numbers from 1 in each schedule while the
      // schedules share their repositories.
      Stream.of("/pull_request", "/issue")
          .filter(pointer -> body.at(pointer).isObject())
          .forEach(pointer -> body.withObject(pointer).put("number", random.nextInt(1, 100_000)));
      return ExpectedEvent.row(GITHUB, eventType, body, time);
    }

    private ExpectedEvent count(String metric, ExpectedEvent event) {
      return credit(Map.of(metric, 1L), event);
    }

    private ExpectedEvent credit(Map<String, Long> amounts, ExpectedEvent event) {
      boolean counts = bodies.isPerson(credited) && !times.isFuture(time);
      return counts ? event.creditedTo(Long.toString(credited.id()), amounts) : event;
    }

    /**
     * Replaces the payload's {@code sender} with an unrelated user, to check that the job does not
     * take the credited person from that field.
     */
    private ExpectedEvent sentByBystander(ExpectedEvent event) {
      event
          .body()
          .putObject("sender")
          .put("id", bystander.id())
          .put("login", bystander.login())
          .put("type", "User");
      return event;
    }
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
}
