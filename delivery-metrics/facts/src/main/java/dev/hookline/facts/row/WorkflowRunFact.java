package dev.hookline.facts.row;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An attempt of a workflow run: a row of {@code fact_workflow_runs}.
 *
 * @param source provider, such as github
 * @param repoId repository
 * @param repoName newest name of the repository
 * @param runId run; a re-run keeps the id
 * @param attempt number of the attempt, from 1
 * @param workflow name of the workflow
 * @param workflowId the provider's id of the workflow; 0 if it sends none
 * @param event what started it, such as push or pull_request
 * @param branch branch that it ran for
 * @param conclusion such as success, failure, cancelled or action_required; null until it is
 *     completed
 * @param startedAt when the attempt was requested
 * @param finishedAt when it was completed; null while it runs
 * @param queuedSeconds the time in which no job ran and a job waited for a runner; null if unknown
 * @param runSeconds the time in which at least one job ran; without known jobs, the provider's
 *     duration; null while it runs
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
