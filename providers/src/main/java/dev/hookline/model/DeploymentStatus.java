package dev.hookline.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One status of a deployment.
 *
 * @param deploymentId the provider's id of the deployment
 * @param id id of the status; orders statuses with the same time
 * @param state such as {@code pending}, {@code in_progress}, {@code success} or {@code failure}
 * @param at when the deployment got this status
 * @param environment environment, as the provider names it
 * @param isMarkedProduction whether the provider says that the environment is production
 * @param isMarkedNonProduction whether the provider says that the environment is not production
 * @param sha deployed commit
 * @param ref branch, tag or commit that was requested
 * @param payloadHashes strings in the deployment's custom payload that look like commit hashes
 * @param deploymentCreatedAt when the deployment was created
 * @param url page of the deployment, such as its log
 * @param pullRequestRunAt when the CI run that deploys started; null unless a pull request
 *     triggered that run
 * @param workflow name of the CI workflow that deploys; may be empty
 * @param job name of the CI job that deploys; may be empty
 */
public record DeploymentStatus(
    Origin origin,
    long repoId,
    String deploymentId,
    long id,
    String state,
    Instant at,
    String environment,
    boolean isMarkedProduction,
    boolean isMarkedNonProduction,
    String sha,
    String ref,
    List<String> payloadHashes,
    Instant deploymentCreatedAt,
    String url,
    @Nullable Instant pullRequestRunAt,
    String workflow,
    String job)
    implements RepositoryObject {

  public DeploymentStatus {
    deploymentId = Limits.id(deploymentId);
    state = Limits.text(state);
    environment = Limits.text(environment);
    sha = Limits.id(sha);
    ref = Limits.id(ref);
    payloadHashes = Limits.list(payloadHashes);
    url = Limits.url(url);
    workflow = Limits.text(workflow);
    job = Limits.text(job);
  }
}
