package dev.hookline.facts.deployment;

import dev.hookline.model.Tag;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An attempt to deploy a commit, in a common form for all the ways of detecting deployments.
 *
 * @param method {@code deployment_status}, {@code workflow}, {@code release}, {@code tag}, {@code
 *     merge}, {@code api} or {@code flux}
 * @param environment may be empty
 * @param createdAt when it began
 */
public record Deployment(
    String source,
    String method,
    String id,
    String environment,
    ProductionStatus production,
    Code code,
    Instant createdAt,
    Progress progress,
    String url,
    String entityId) {

  /** Sorts by first success, with unsuccessful deployments last. Numeric ids sort like numbers. */
  static final Comparator<Deployment> ORDER =
      Comparator.comparing(Deployment::liveAt)
          .thenComparing(Deployment::createdAt)
          .thenComparing(deployment -> deployment.id().length())
          .thenComparing(Deployment::id)
          .thenComparing(Deployment::method)
          .thenComparing(Deployment::environment);

  /**
   * What was deployed. Each string may be empty.
   *
   * @param ref the branch or tag that was requested
   * @param hashes hashes from the deployment's payload, which with GitOps may be commits of the
   *     code repository
   * @param isGuess whether the commit is only assumed, because a rollback workflow does not report
   *     what it restored
   * @param isRepositoryGuessed whether the repository was inferred from the reported commit hash
   * @param isChangeGuessed whether Flux may have applied this commit without changing the service
   */
  public record Code(
      String sha,
      String ref,
      String tag,
      List<String> hashes,
      boolean isGuess,
      boolean isRepositoryGuessed,
      boolean isChangeGuessed) {
    private static final Pattern REF_PREFIX = Pattern.compile("^refs/(heads|tags)/");

    public Code {
      ref = ref.startsWith("refs/") ? REF_PREFIX.matcher(ref).replaceFirst("") : ref;
    }

    Code(String sha, String ref, String tag, List<String> hashes) {
      this(sha, ref, tag, hashes, false, false, false);
    }

    static Code of(String sha, String ref) {
      return new Code(sha, ref, "", List.of());
    }
  }

  /**
   * The states that a deployment reported.
   *
   * @param state the last state; may be empty
   * @param successes when it reported success, oldest first
   * @param failures when it reported a failure, oldest first
   * @param isUndated whether the time of the success is only a lower bound, as for an {@linkplain
   *     Tag#isUndated undated tag}
   */
  public record Progress(
      String state, List<Instant> successes, List<Instant> failures, boolean isUndated) {
    public Progress(String state, List<Instant> successes, List<Instant> failures) {
      this(state, successes, failures, /* isUndated= */ false);
    }

    static Progress success(Instant at) {
      return new Progress("success", List.of(at), List.of());
    }
  }

  static Deployment ofTag(Tag tag, String environment, ProductionStatus production) {
    return new Deployment(
        tag.origin().source(),
        "tag",
        tag.name(),
        environment,
        production,
        new Code(tag.sha(), "", tag.name(), List.of()),
        tag.pushedAt(),
        new Progress("success", List.of(tag.pushedAt()), List.of(), tag.isUndated()),
        "",
        "");
  }

  /** Returns whether this is a production deployment, successful or not. */
  public boolean isProduction() {
    return production.isProduction();
  }

  /**
   * Returns the time of the first success; {@link Instant#MAX} if the deployment never succeeded.
   */
  public Instant liveAt() {
    return progress.successes().isEmpty() ? Instant.MAX : progress.successes().get(0);
  }

  /**
   * Returns whether this deployment ever succeeded in production, even if it was replaced since.
   */
  public boolean isLive() {
    return isProduction() && !progress.successes().isEmpty();
  }

  /** Returns the environment's name in lower case, or {@code production} if it has no name. */
  String environmentKey() {
    return environment.isEmpty() ? "production" : environment.toLowerCase(Locale.ROOT);
  }

  /** Returns a copy of this deployment that is marked as not production for the given reason. */
  Deployment excluded(String reason) {
    return withProduction(production.unless(true, reason));
  }

  Deployment withProduction(ProductionStatus status) {
    return new Deployment(
        source, method, id, environment, status, code, createdAt, progress, url, entityId);
  }

  Deployment withCode(String codeSource, String sha) {
    return withCode(codeSource, sha, code.isGuess());
  }

  Deployment withCode(String codeSource, String sha, boolean isGuess) {
    return new Deployment(
        codeSource,
        method,
        id,
        environment,
        production,
        new Code(sha, "", "", List.of(), isGuess, code.isRepositoryGuessed(), false),
        createdAt,
        progress,
        url,
        entityId);
  }
}
