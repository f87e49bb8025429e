package dev.hookline.facts.row;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An attempt of a workflow run: a row of {@code fact_workflow_runs}.
 *
 * @param source provider, such as github
 * @param repoId repository
 * @param repoName newest name of the repository
 * @param runId id of the run, which a re-run keeps
 * @param attempt number of the attempt, from 1
 * @param workflow name of the workflow
 * @param workflowId the provider's id of the workflow; 0 if it sends none
 * @param event what started it, such as {@code push} or {@code pull_request}
 * @param branch branch that it ran for
 * @param conclusion such as {@code success}, {@code failure}, {@code cancelled} or {@code
 *     action_required}; null until it is completed
 * @param startedAt when the attempt was requested
 * @param finishedAt when it was completed; null while it runs
 * @param queuedSeconds the time in which no job ran and a job waited for a runner; null if unknown
 * @param runSeconds the time in which at least one job ran, or the duration that the provider
 *     reports; null while it runs, or if neither is known
 * @param url its page
 * @param headSha commit that it ran for
 */
public record WorkflowRunFact(
    String org,
    String source,
    long repoId,
    String repoName,
    long runId,
    long attempt,
    String workflow,
    long workflowId,
    String event,
    String branch,
    @Nullable String conclusion,
    Instant startedAt,
    @Nullable Instant finishedAt,
    @Nullable Long queuedSeconds,
    @Nullable Long runSeconds,
    String url,
    String headSha)
    implements Fact {}
