package dev.hookline.facts.row;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A deployment and its outcome: a row of {@code fact_deployments}.
 *
 * @param service name of the service in the catalog, or else of the repository
 * @param deploymentId the provider's id of the deployment, workflow run or release
 * @param sha deployed commit; null if unknown
 * @param isShaGuessed whether that commit is only assumed, because a rollback workflow does not
 *     report what it restored
 * @param isRepositoryGuessed whether the repository was inferred from the reported commit hash
 * @param isChangeGuessed whether Flux may have applied the commit without changing the service
 * @param counted whether the deployment counts for the DORA metrics
 * @param whyNot the reason if it does not
 * @param correction the reason given in the catalog for manually correcting the deployment or its
 *     rollout; null if there is no correction
 */
public record DeploymentFact(
    String org,
    RepositoryRef repository,
    String service,
    String deploymentId,
    Ids ids,
    Target target,
    @Nullable String sha,
    boolean isShaGuessed,
    boolean isRepositoryGuessed,
    boolean isChangeGuessed,
    Status status,
    InRollout rollout,
    Stability stability,
    boolean counted,
    @Nullable String whyNot,
    @Nullable String correction)
    implements Fact {

  /**
   * How a deployment was found, and how events and other rows refer to it.
   *
   * @param method {@code deployment_status}, {@code workflow}, {@code release}, {@code tag}, {@code
   *     merge}, {@code api} or {@code flux}
   * @param deploymentKey opaque id, unique in the organisation
   * @param entityId {@code entity_id} of its events, such as {@code deployment:1234}; for a
   *     workflow run, that of its first attempt
   * @param url its page, such as its log
   */
  public record Ids(String method, String deploymentKey, String entityId, String url) {}

  /**
   * Where a deployment went.
   *
   * @param environment as the provider names it
   * @param isProduction whether it is a production deployment
   * @param environmentDecidedBy what classified the environment: {@code catalog}, {@code provider},
   *     {@code default} or {@code nobody}
   */
  public record Target(String environment, boolean isProduction, String environmentDecidedBy) {}

  /**
   * What the provider reported about a deployment.
   *
   * @param state last state, such as {@code success} or {@code failure}; never {@code inactive}
   * @param succeededAt when it first succeeded; null if it did not
   * @param lastFailedAt when it last reported the state {@code failure} or {@code error}; null if
   *     it did not
   */
  public record Status(
      @Nullable String state,
      Instant createdAt,
      @Nullable Instant succeededAt,
      @Nullable Instant lastFailedAt) {}

  /**
   * The rollout that a deployment is part of.
   *
   * @param rolloutId {@code deployment_id} of the rollout's first successful deployment; null if
   *     there is no rollout
   * @param teams the one team that the deployment counts for, or none
   * @param changes number of changes that the rollout delivered
   * @param isRollback whether the rollout brought back an older commit
   */
  public record InRollout(
      @Nullable String rolloutId, List<String> teams, long changes, boolean isRollback) {}

  /**
   * What went wrong after a deployment, and whether it repaired another deployment.
   *
   * @param failed whether it succeeded and then needed intervention
   * @param failure why it failed: "incident", "rolled back", "reverted", "failure status", "hotfix"
   *     or "correction"; null if it did not
   * @param rolledBackAt when a rollback replaced it, even if {@code failure} gives another reason
   * @param recoveredAt when a failed deployment was fixed: by a rollback, a revert, a hotfix, the
   *     resolution of its incidents, or else the next success
   * @param recoverySeconds from its success to its recovery
   * @param incidents number of its incidents
   * @param isRework whether it was a rollback, a revert or a hotfix, or was made between a failure
   *     and its recovery
   */
  public record Stability(
      boolean failed,
      @Nullable String failure,
      @Nullable Instant rolledBackAt,
      @Nullable Instant recoveredAt,
      @Nullable Long recoverySeconds,
      long incidents,
      boolean isRework) {}
}
