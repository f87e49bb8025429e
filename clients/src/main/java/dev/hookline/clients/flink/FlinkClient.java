package dev.hookline.clients.flink;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.hookline.clients.flink.SavepointOutcome.State;
import dev.hookline.config.Urls;
import dev.hookline.provider.Providers;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A client of the REST API of a Flink cluster in application mode, which runs exactly one job.
 * Thread-safe.
 */
public final class FlinkClient {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Keeps a request's URL within Flink's limit of 4,096 characters, assuming that a metric id has
   * at most 120 characters.
   */
  private static final int MAX_METRICS_PER_REQUEST = 25;

  private static final Pattern SINK = Pattern.compile(": (Writer|Committer)");

  private final JobManagers jobManagers;

  /**
   * Creates a client of the leader and any standby JobManagers.
   *
   * @param urls such as {@code http://127.0.0.1:8082}
   * @param timeout the timeout of each request
   */
  public FlinkClient(Urls urls, Duration timeout) {
    this.jobManagers = new JobManagers(urls, timeout);
  }

  /** Creates a client with a timeout of 10 s for each request. */
  public FlinkClient(Urls urls) {
    this(urls, DEFAULT_TIMEOUT);
  }

  /** Creates a client of a single JobManager, with a timeout of 10 s for each request. */
  public FlinkClient(URI url) {
    this(Urls.of(url));
  }

  /**
   * The id and state of the cluster's job.
   *
   * @param id 32 hex digits
   * @param state Flink's job status, such as {@code RUNNING} or {@code RESTARTING}
   * @param allTasksRunning whether all its tasks are running, which a checkpoint needs
   */
  public record Job(String id, String state, boolean allTasksRunning) {}

  /**
   * The checkpoints that the current JobManager knows.
   *
   * @param completed the number of completed checkpoints
   * @param statuses the status of the last ten, by checkpoint id: {@code IN_PROGRESS}, {@code
   *     COMPLETED} or {@code FAILED}
   * @param restored whether the job has restored a checkpoint or a savepoint
   */
  public record Checkpoints(long completed, Map<Long, String> statuses, boolean restored) {}

  /**
   * The number of checkpoints completed since the current leader submitted the job.
   *
   * @param submittedAt the job's start time in epoch milliseconds, which identifies the submission
   */
  public record CheckpointCount(long submittedAt, long completed) {}

  /**
   * A completed checkpoint.
   *
   * @param completedAt when the last task had confirmed it
   * @param stateBytes the size of the full state
   */
  public record CompletedCheckpoint(
      long id, Instant triggeredAt, Instant completedAt, long stateBytes) {}

  /**
   * One task of the job.
   *
   * @param subtask the subtask's index, from 0
   * @param state Flink's execution state, such as {@code RUNNING} or {@code INITIALIZING}
   * @param taskManager the resource id of its TaskManager; empty while it is not deployed
   */
  public record Subtask(int subtask, String state, String taskManager) {}

  /**
   * A metric of one subtask.
   *
   * @param group the operator's name, and any metric groups below it
   * @param path the subtask's path in the REST API
   */
  public record SubtaskMetric(String group, String name, String value, String path) {}

  private interface Call<T> {
    T run() throws IOException;
  }

  /** Runs a call. If it throws an IOException, returns its message as the result's reason. */
  private static <T> FlinkResult<T> attempt(Call<T> call) {
    try {
      return FlinkResult.of(call.run());
    } catch (IOException e) {
      return FlinkResult.none(e.getMessage());
    }
  }

  /** Returns the URL of a JobManager that responds, or any configured URL if none does. */
  public URI respondingUrl() {
    return jobManagers.responding();
  }

  public FlinkResult<Job> job() {
    return attempt(this::newestJob);
  }

  private JsonNode newestOverview() throws IOException {
    JsonNode newest = NullNode.getInstance();
    for (JsonNode job : get("/jobs/overview").path("jobs")) {
      if (job.path("start-time").asLong() >= newest.path("start-time").asLong()) {
        newest = job;
      }
    }
    if (newest.isNull()) {
      throw new IOException("Flink at " + jobManagers.urls() + " has no job yet");
    }
    return newest;
  }

  private Job newestJob() throws IOException {
    JsonNode newest = newestOverview();
    String state = newest.path("state").asText();
    int tasks = newest.at("/tasks/total").asInt();
    boolean allTasksRunning = tasks > 0 && newest.at("/tasks/running").asInt() == tasks;
    return new Job(newest.path("jid").asText(), state, state.equals("RUNNING") && allTasksRunning);
  }

  /**
   * Returns the job if all its tasks are running. Otherwise the result has no value, and its reason
   * gives the job's state and, if known, the cause.
   */
  public FlinkResult<Job> runningJob() {
    return attempt(
        () -> {
          Job job = newestJob();
          if (!job.allTasksRunning()) {
            String state = job.state().equals("RUNNING") ? "starting its tasks" : job.state();
            throw new IOException("the job is " + state + whyNotRunning(job));
          }
          return job;
        });
  }

  /**
   * Returns why the job is not running, as a suffix for a message: that it was stopped on request,
   * or else its latest failure. Empty if neither is known.
   */
  private String whyNotRunning(Job job) {
    return switch (job.state()) {
      case "FINISHED", "CANCELLING", "CANCELED" -> ": it was stopped by a request to Flink";
      default -> latestFailure().value().map(failure -> ": " + failure.cause()).orElse("");
    };
  }

  public FlinkResult<Checkpoints> checkpoints() {
    return attempt(
        () -> {
          JsonNode response = get(jobPath() + "/checkpoints");
          Map<Long, String> statuses = new HashMap<>();
          for (JsonNode checkpoint : response.path("history")) {
            statuses.put(checkpoint.path("id").asLong(), checkpoint.path("status").asText());
          }
          boolean restored = response.path("latest").hasNonNull("restored");
          return new Checkpoints(response.at("/counts/completed").asLong(), statuses, restored);
        });
  }

  /** Returns how many checkpoints have completed since the current leader submitted the job. */
  public FlinkResult<CheckpointCount> checkpointCount() {
    return attempt(
        () -> {
          JsonNode job = newestOverview();
          JsonNode response = get("/jobs/" + job.path("jid").asText() + "/checkpoints");
          return new CheckpointCount(
              job.path("start-time").asLong(), response.at("/counts/completed").asLong());
        });
  }

  public FlinkResult<CompletedCheckpoint> latestCheckpoint() {
    return attempt(
        () -> {
          JsonNode response = get(jobPath() + "/checkpoints");
          JsonNode latest = required(response.at("/latest/completed"), "completed checkpoint");
          return new CompletedCheckpoint(
              latest.path("id").asLong(),
              Instant.ofEpochMilli(latest.path("trigger_timestamp").asLong()),
              Instant.ofEpochMilli(latest.path("latest_ack_timestamp").asLong()),
              latest.path("state_size").asLong());
        });
  }

  /** Returns the path of the checkpoint or savepoint that the current JobManager restored last. */
  public FlinkResult<String> restoredFrom() {
    return attempt(
        () -> {
          JsonNode response = get(jobPath() + "/checkpoints");
          return required(response.at("/latest/restored/external_path"), "restored state").asText();
        });
  }

  /** Returns the version of the job's providers; 0 if the job does not say. */
  public FlinkResult<Integer> providersVersion() {
    return attempt(
        () ->
            get(jobPath() + "/config")
                .at("/execution-config/user-config/" + Providers.VERSION_PARAMETER)
                .asInt());
  }

  /** Returns the job's tasks, one for each vertex and subtask. */
  public FlinkResult<List<Subtask>> tasks() {
    return attempt(
        () -> {
          List<Subtask> tasks = new ArrayList<>();
          String job = jobPath();
          for (JsonNode vertex : get(job).path("vertices")) {
            String path = job + "/vertices/" + vertex.path("id").asText();
            for (JsonNode subtask : get(path).path("subtasks")) {
              tasks.add(
                  new Subtask(
                      subtask.path("subtask").asInt(),
                      subtask.path("status").asText(),
                      taskManagerOf(subtask)));
            }
          }
          return tasks;
        });
  }

  /** Returns how long the job's Kafka source has been running since its last start. */
  public FlinkResult<Duration> sourceUptime() {
    return attempt(
        () -> Duration.ofMillis(Math.max(0, get(jobPath()).at("/vertices/0/duration").asLong())));
  }

  /**
   * Returns the sum of an operator's metric over its subtasks. Flink refreshes its metrics only
   * after a request, so the value is as old as the previous request.
   */
  public FlinkResult<Long> sumOfMetric(String metric) {
    return attempt(
        () -> {
          String job = jobPath();
          for (JsonNode vertex : get(job).path("vertices")) {
            String path = job + "/vertices/" + vertex.path("id").asText() + "/subtasks/metrics";
            for (String name : get(path).findValuesAsText("id")) {
              if (name.endsWith("." + metric)) {
                String query = "?agg=sum&get=" + URLEncoder.encode(name, StandardCharsets.UTF_8);
                return required(get(path + query).at("/0/sum"), "metric " + metric).asLong();
              }
            }
          }
          throw new IOException("the metric " + metric + " is not available yet");
        });
  }

  /** Returns the resource id of a TaskManager that runs a task of the job. */
  public FlinkResult<String> workingTaskManager() {
    FlinkResult<List<Subtask>> tasks = tasks();
    return tasks.value().orElse(List.of()).stream()
        .filter(task -> task.state().equals("RUNNING"))
        .findFirst()
        .map(task -> FlinkResult.of(task.taskManager()))
        .orElseGet(() -> FlinkResult.none("no task runs. " + tasks.reason()));
  }

  /** Returns the data port of each TaskManager by resource id. A restart changes the port. */
  public FlinkResult<Map<String, Integer>> taskManagers() {
    return attempt(
        () -> {
          Map<String, Integer> dataPorts = new HashMap<>();
          for (JsonNode taskManager : get("/taskmanagers").path("taskmanagers")) {
            dataPorts.put(taskManager.path("id").asText(), taskManager.path("dataPort").asInt());
          }
          return dataPorts;
        });
  }

  /**
   * Returns the named metrics of all sinks. Flink refreshes its metrics only after a request, so
   * the values are as old as the previous request.
   */
  public FlinkResult<List<SubtaskMetric>> sinkMetrics(Set<String> names) {
    return attempt(
        () -> {
          List<SubtaskMetric> metrics = new ArrayList<>();
          String job = jobPath();
          for (JsonNode vertex : get(job).path("vertices")) {
            if (SINK.matcher(vertex.path("name").asText()).find()) {
              String path = job + "/vertices/" + vertex.path("id").asText();
              metrics.addAll(metrics(path, names));
            }
          }
          return metrics;
        });
  }

  /**
   * Reads the named metrics of one vertex, given its REST path. Flink's metric ids are {@code
   * subtask.group.name}.
   */
  private List<SubtaskMetric> metrics(String vertex, Set<String> names) throws IOException {
    String path = vertex + "/metrics";
    List<String> ids =
        get(path).findValuesAsText("id").stream()
            .filter(id -> names.contains(id.substring(id.lastIndexOf('.') + 1)))
            .map(id -> URLEncoder.encode(id, StandardCharsets.UTF_8))
            .toList();
    List<SubtaskMetric> metrics = new ArrayList<>();
    for (int from = 0; from < ids.size(); from += MAX_METRICS_PER_REQUEST) {
      List<String> batch = ids.subList(from, Math.min(ids.size(), from + MAX_METRICS_PER_REQUEST));
      for (JsonNode metric : get(path + "?get=" + String.join(",", batch))) {
        String id = metric.path("id").asText();
        int name = id.lastIndexOf('.');
        String group = id.substring(id.indexOf('.') + 1, name);
        String subtask = vertex + "/subtasks/" + id.substring(0, id.indexOf('.'));
        metrics.add(
            new SubtaskMetric(
                group, id.substring(name + 1), metric.path("value").asText(), subtask));
      }
    }
    return metrics;
  }

  /** Returns the resource id of the TaskManager that reports a metric; empty if it is gone. */
  public FlinkResult<String> taskManagerOf(SubtaskMetric metric) {
    return attempt(() -> taskManagerOf(get(metric.path())));
  }

  private static String taskManagerOf(JsonNode subtask) {
    return subtask.path("taskmanager-id").asText("").replace("(unassigned)", "");
  }

  /** Returns the failure that caused the job's last restart. */
  public FlinkResult<JobFailure> latestFailure() {
    return attempt(
        () -> {
          JsonNode entry = get(jobPath() + "/exceptions").at("/exceptionHistory/entries/0");
          return JobFailure.of(required(entry, "failure"));
        });
  }

  /**
   * Stops the job with a savepoint. It does not drain the job, so windows stay open.
   *
   * @param timeout how long the savepoint may take
   */
  public SavepointOutcome stopWithSavepoint(Duration timeout) {
    FlinkResult<JsonNode> trigger =
        attempt(() -> jobManagers.post(jobPath() + "/stop", "{\"drain\": false}"));
    if (trigger.value().isEmpty()) {
      return new SavepointOutcome(State.UNKNOWN, trigger.reason());
    }
    String savepoint = "/savepoints/" + trigger.value().get().path("request-id").asText();
    // After a timeout or an error response the savepoint may still complete.
    FlinkResult<JsonNode> completed =
        FlinkResult.await(
            timeout,
            () ->
                attempt(() -> get(jobPath() + savepoint))
                    .filter(response -> response.at("/status/id").asText().equals("COMPLETED")));
    return completed
        .value()
        .map(response -> SavepointOutcome.of(response.path("operation")))
        .orElseGet(() -> new SavepointOutcome(State.UNKNOWN, completed.reason()));
  }

  private static JsonNode required(JsonNode node, String what) throws IOException {
    if (node.isMissingNode() || node.isNull()) {
      throw new IOException("the job has no " + what);
    }
    return node;
  }

  private String jobPath() throws IOException {
    return "/jobs/" + newestJob().id();
  }

  private JsonNode get(String path) throws IOException {
    return jobManagers.get(path);
  }
}
