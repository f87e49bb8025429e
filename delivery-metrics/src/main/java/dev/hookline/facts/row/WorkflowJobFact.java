package dev.hookline.facts.row;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A CI job that has started or ended: a row of {@code fact_workflow_jobs}. To save space, its
 * branch, commit and triggering event are stored only in the {@link WorkflowRunFact} of its run.
 *
 * @param source provider, such as github
 * @param repoId repository
 * @param repoName newest name of the repository
 * @param runId id of the run; for a job of a child pipeline, the id of the topmost parent
 * @param attempt attempt of the run
 * @param workflow name of the workflow
 * @param jobId the provider's id
 * @param job name of the job
 * @param conclusion such as success, failure or cancelled; null while it runs
 * @param startedAt when a runner started it; null if it never had a runner
 * @param finishedAt when it ended; null while it runs
 * @param queuedSeconds how long it waited for a runner; null if unknown
 * @param runSeconds how long it ran; null while it runs, or if it never had a runner
 * @param isFlaky whether it failed, and then passed on the same commit
 * @param url its page; empty if unknown
 */
public record WorkflowJobFact(
    String org,
    String source,
    long repoId,
    String repoName,
    long runId,
    long attempt,
    String workflow,
    long jobId,
    String job,
    @Nullable String conclusion,
    @Nullable Instant startedAt,
    @Nullable Instant finishedAt,
    @Nullable Long queuedSeconds,
    @Nullable Long runSeconds,
    boolean isFlaky,
    String url)
    implements Fact {}
