package dev.hookline.tables.typed;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.tables.typed.InventedEvents.HOURS;
import static dev.hookline.tables.typed.InventedEvents.at;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/** A GitHub organisation's jobs and alerts. It keeps its answers as it invents them. */
final class InventedGitHub {
  private static final Map<String, List<String>> LABELS =
      Map.of("lint", List.of("ubuntu-latest"), "test", List.of("self-hosted", "linux"));

  private final String org;
  private final InventedEvents events;
  private final Random random;
  private final Map<String, List<Integer>> secondsByRunner = new HashMap<>();
  private final Map<String, List<Boolean>> flakyByJob = new HashMap<>();
  private final Map<String, List<Integer>> daysBySeverity = new HashMap<>();
  private int lastJob;

  InventedGitHub(String org, InventedEvents events, Random random) {
    this.org = org;
    this.events = events;
    this.random = random;
    for (int hour = 0; hour < HOURS - 12; hour += 12) {
      for (String name : List.of("lint", "test")) {
        runJob(hour, name);
      }
      alert(hour / 12, 1 + hour / 12 % 3);
    }
    send("repository", "deleted", 3, at(HOURS - 12), object());
  }

  List<String> minutes() {
    List<String> rows = new ArrayList<>();
    secondsByRunner.forEach(
        (runner, all) ->
            rows.add(
                "%s %s %d %s %d"
                    .formatted(
                        org,
                        runner,
                        all.size(),
                        number(all.stream().mapToInt(seconds -> seconds).sum() / 60.0),
                        all.stream().mapToInt(seconds -> Math.ceilDiv(seconds, 60)).sum())));
    return rows;
  }

  List<String> flakyJobs() {
    List<String> rows = new ArrayList<>();
    flakyByJob.forEach(
        (name, runs) -> {
          long flaky = runs.stream().filter(isFlaky -> isFlaky).count();
          rows.add(
              "%s %<s/r1 CI %s %d %d %s"
                  .formatted(org, name, flaky, runs.size(), number(100.0 * flaky / runs.size())));
        });
    return rows;
  }

  List<String> openAlerts() {
    List<String> rows = new ArrayList<>();
    daysBySeverity.forEach(
        (severity, all) ->
            rows.add(
                "%s %s %d %d %d %d %d"
                    .formatted(
                        org,
                        severity,
                        all.size(),
                        all.stream().filter(days -> days < 7).count(),
                        all.stream().filter(days -> days >= 7 && days < 30).count(),
                        all.stream().filter(days -> days >= 30).count(),
                        all.stream().mapToInt(days -> days).max().orElseThrow())));
    return rows;
  }

  private static String number(double value) {
    return String.valueOf(Math.rint(value * 10) / 10).replace(".0", "");
  }

  /** Both jobs of a run have two attempts, of which the second may only be a copy of the first. */
  private void runJob(int hour, String name) {
    List<String> conclusions =
        List.of("success", "success", "failure", "timed_out", "skipped", "cancelled");
    String first = conclusions.get(random.nextInt(conclusions.size()));
    ObjectNode job = attempt(hour, name, 1, first);
    boolean hasFailed = first.equals("failure") || first.equals("timed_out");
    boolean isFlaky = hasFailed && random.nextBoolean();
    if (hasFailed) {
      attempt(hour, name, 2, isFlaky ? "success" : "failure");
    } else if (random.nextBoolean()) {
      job.put("id", ++lastJob).put("run_attempt", 2).put("created_at", at(hour + 2).toString());
      send("workflow_job", "completed", 1, at(hour + 2), object("workflow_job", job));
    }
    if (hasFailed || first.equals("success")) {
      flakyByJob.computeIfAbsent(name, _ -> new ArrayList<>()).add(isFlaky);
    }
  }

  private ObjectNode attempt(int hour, String name, int attempt, String conclusion) {
    Instant start = at(hour + attempt);
    int seconds = 6 * (1 + random.nextInt(200));
    ObjectNode job =
        object(
            "id",
            ++lastJob,
            "run_id",
            hour + 1,
            "run_attempt",
            attempt,
            "name",
            name,
            "workflow_name",
            "CI",
            "labels",
            LABELS.get(name),
            "status",
            "queued",
            "created_at",
            start.toString(),
            "started_at",
            start.toString());
    send("workflow_job", "queued", 1, start, object("workflow_job", job));
    if (!conclusion.equals("skipped")
        && (!conclusion.equals("cancelled") || random.nextBoolean())) {
      job.put("status", "in_progress").put("runner_id", 5).put("runner_name", "Secret");
      send("workflow_job", "in_progress", 1, start, object("workflow_job", job));
      LocalDate monday = LocalDate.ofInstant(at(hour / 168 * 168), ZoneOffset.UTC);
      String runner = LABELS.get(name).stream().sorted().collect(Collectors.joining(", "));
      secondsByRunner.computeIfAbsent(monday + " " + runner, _ -> new ArrayList<>()).add(seconds);
    }
    Instant end = start.plusSeconds(seconds);
    job.put("status", "completed")
        .put("conclusion", conclusion)
        .put("completed_at", end.toString());
    send("workflow_job", "completed", 1, end, object("workflow_job", job));
    return job;
  }

  /** Repositories share their alerts' numbers, and the third is deleted in the end. */
  private void alert(int index, int repository) {
    int created = index * 24 - HOURS - 5;
    String severity = List.of("low", "high", "critical").get(random.nextInt(3));
    ObjectNode alert =
        object(
            "number",
            index / 3 + 1,
            "created_at",
            at(created).toString(),
            "security_advisory",
            object("severity", severity, "summary", "Secret"));
    List<String> actions =
        List.of("created", "dismissed", "reopened", "fixed", "reintroduced")
            .subList(0, 1 + random.nextInt(5));
    for (int i = 0; i < actions.size(); i++) {
      alert
          .put("state", i % 2 == 0 ? "open" : actions.get(i))
          .put("updated_at", at(created + i).toString());
      send("dependabot_alert", actions.get(i), repository, at(created + i), object("alert", alert));
    }
    if (actions.size() % 2 == 1 && repository != 3) {
      daysBySeverity.computeIfAbsent(severity, _ -> new ArrayList<>()).add((HOURS - created) / 24);
    }
  }

  private void send(String type, String action, int repository, Instant at, ObjectNode body) {
    body.put("action", action)
        .set("repository", object("id", repository, "full_name", org + "/r" + repository));
    events.add("github", org, type, at, body);
  }
}
