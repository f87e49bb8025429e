package dev.hookline.provider.gitlab;

import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.model.WorkflowTransition;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads a GitLab CI pipeline and its jobs. A retried pipeline keeps its id and has no attempt
 * number, so the retry replaces its row. Each failure or cancellation is therefore also stored as a
 * {@link WorkflowTransition}.
 */
final class GitLabPipelines {
  static final List<String> PATHS =
      PathTree.paths(
          """
    object_attributes: id name source ref sha url created_at finished_at duration queued_duration
    source_pipeline: pipeline_id
    """);

  private static final Set<String> PULL_REQUEST_SOURCES =
      Set.of("merge_request_event", "external_pull_request_event");

  private GitLabPipelines() {}

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields().at("object_attributes");
    long id = fields.number("id").orElse(0);
    Optional<Instant> finishedAt = fields.time("finished_at");
    Optional<Instant> createdAt = fields.time("created_at").or(() -> finishedAt);
    if (id == 0 || createdAt.isEmpty()) {
      return List.of();
    }
    List<WorkflowJob> jobs = GitLabJobs.ofPipeline(event, id, createdAt.get());
    String conclusion = conclusion(event);
    boolean completed = !conclusion.isEmpty();
    Instant changedAt =
        Stream.concat(finishedAt.stream(), jobs.stream().flatMap(GitLabPipelines::times))
            .max(Comparator.naturalOrder())
            .orElseGet(() -> completed ? estimateEnd(fields, createdAt.get()) : createdAt.get());
    String source = fields.string("source");
    String name = fields.text("name");
    Origin origin = event.latest(changedAt, rank(conclusion));
    Long runSeconds = completed ? fields.seconds("duration") : null;
    // A pipeline that another project triggered has a source pipeline too, but is no child.
    long parentId =
        source.equals("parent_pipeline")
            ? event.fields().number("source_pipeline.pipeline_id").orElse(0)
            : 0;
    List<ModelObject> objects = new ArrayList<>();
    objects.add(
        new WorkflowRun(
            origin,
            event.repoId(),
            /* runId= */ id,
            /* attempt= */ 1,
            /* workflow= */ name.isEmpty() ? "pipeline" : name,
            /* workflowId= */ 0,
            /* runName= */ name,
            /* event= */ PULL_REQUEST_SOURCES.contains(source) ? "pull_request" : source,
            /* branch= */ fields.text("ref"),
            fields.string("sha"),
            /* status= */ completed ? "completed" : "in_progress",
            conclusion,
            /* startedAt= */ createdAt.get(),
            /* updatedAt= */ changedAt,
            /* queuedSeconds= */ fields.seconds("queued_duration"),
            runSeconds,
            fields.text("url"),
            /* parentRunId= */ parentId));
    if (conclusion.equals("failure") || conclusion.equals("cancelled")) {
      objects.add(
          new WorkflowTransition(
              origin, event.repoId(), id, /* jobId= */ 0, conclusion, changedAt, runSeconds));
    }
    objects.addAll(jobs);
    return objects;
  }

  /**
   * Returns the pipeline's result, or the empty string if it is still running. A pipeline with the
   * status {@code manual} may wait forever, so it counts as ended: with {@code failure} if one of
   * its jobs has failed, and otherwise with {@code action_required}.
   */
  private static String conclusion(ParsedEvent event) {
    if (!event.action().equals("manual")) {
      return GitLabJobs.conclusion(event.action());
    }
    return GitLabJobs.hasFailedJob(event) ? "failure" : "action_required";
  }

  private static Stream<Instant> times(WorkflowJob job) {
    return Stream.concat(Stream.ofNullable(job.startedAt()), Stream.ofNullable(job.completedAt()));
  }

  private static Instant estimateEnd(Fields fields, Instant createdAt) {
    return createdAt.plusSeconds(
        Stream.of("queued_duration", "duration")
            .flatMap(path -> Stream.ofNullable(fields.seconds(path)))
            .reduce(0L, Long::sum));
  }

  private static int rank(String conclusion) {
    return switch (conclusion) {
      case "" -> 0;
      case "success" -> 3;
      case "failure", "cancelled" -> 2;
      default -> 1;
    };
  }
}
