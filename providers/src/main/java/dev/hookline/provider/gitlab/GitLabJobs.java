package dev.hookline.provider.gitlab;

import dev.hookline.model.ModelObject;
import dev.hookline.model.WorkflowJob;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reads GitLab CI jobs, either from the job list of a pipeline event or from an event about one
 * job. A failed job with {@code allow_failure} still has the conclusion {@code failure}, although
 * its pipeline succeeds.
 */
final class GitLabJobs {
  private static final String JOBS = "builds";
  private static final String PREFIX = "build_";
  private static final List<String> FIELDS =
      List.of("id", "name", "status", "created_at", "started_at", "finished_at", "queued_duration");

  /** The fields of an event about one job. */
  static final List<String> PATHS =
      Stream.concat(FIELDS.stream().map(field -> PREFIX + field), Stream.of("pipeline_id"))
          .toList();

  private GitLabJobs() {}

  static PathTree withJobs(PathTree tree) {
    List<String> fields = Stream.concat(FIELDS.stream(), Stream.of("allow_failure")).toList();
    return tree.withElements(JOBS, fields, job -> job.number("id").orElse(0) > 0);
  }

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields();
    long runId = fields.number("pipeline_id").orElse(0);
    if (runId == 0
        || fields.number(PREFIX + "id").orElse(0) == 0
        || event.time().source() == EventTimeSource.RECEIVED) {
      return List.of();
    }
    return List.of(job(event, fields, PREFIX, runId, event.time().payloadTime()));
  }

  /**
   * Returns the jobs listed in a pipeline event, without duplicates. {@code createdAt} is used for
   * a job that has no creation time.
   */
  static List<WorkflowJob> ofPipeline(ParsedEvent event, long runId, Instant createdAt) {
    Map<Long, WorkflowJob> jobs = new LinkedHashMap<>();
    for (Fields fields : event.fields().elements(JOBS)) {
      WorkflowJob job = job(event, fields, "", runId, createdAt);
      jobs.put(job.id(), job);
    }
    return List.copyOf(jobs.values());
  }

  /**
   * Returns whether a pipeline event lists a failed job that is not allowed to fail. Only the job
   * with the highest id counts for each name, because a retry has the same name and a higher id.
   */
  static boolean hasFailedJob(ParsedEvent event) {
    Map<String, Fields> newestByName = new HashMap<>();
    event.fields().elements(JOBS).stream()
        .sorted(Comparator.comparingLong(job -> job.number("id").orElse(0)))
        .forEachOrdered(job -> newestByName.put(job.text("name"), job));
    return newestByName.values().stream()
        .anyMatch(job -> job.string("status").equals("failed") && !job.isTrue("allow_failure"));
  }

  /**
   * Maps the status of a GitLab job or pipeline to GitHub's name for the result, such as {@code
   * failed} to {@code failure}. Returns the empty string if it has not ended.
   */
  static String conclusion(String status) {
    return switch (status) {
      case "success", "skipped" -> status;
      case "failed" -> "failure";
      case "canceled" -> "cancelled";
      default -> "";
    };
  }

  private static WorkflowJob job(
      ParsedEvent event, Fields fields, String prefix, long runId, Instant defaultCreatedAt) {
    String status = fields.string(prefix + "status");
    String conclusion = conclusion(status);
    boolean completed = !conclusion.isEmpty();
    boolean running = status.equals("running");
    String unfinishedStatus = running ? "in_progress" : "queued";
    // Skipped ranks below running: a skipped job runs after all if an earlier job is retried.
    int rank =
        switch (status) {
          case "skipped" -> 1;
          case "running" -> 2;
          default -> completed ? 3 : 0;
        };
    return new WorkflowJob(
        event.latest(Instant.EPOCH, rank),
        event.repoId(),
        runId,
        /* attempt= */ 1,
        fields.number(prefix + "id").orElse(0),
        fields.text(prefix + "name"),
        /* status= */ completed ? "completed" : unfinishedStatus,
        conclusion,
        fields.time(prefix + "created_at").orElse(defaultCreatedAt),
        fields.time(prefix + "started_at").orElse(null),
        /* completedAt= */ completed ? fields.time(prefix + "finished_at").orElse(null) : null,
        /* queuedSeconds= */ fields.seconds(prefix + "queued_duration"));
  }
}
