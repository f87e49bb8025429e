package dev.hookline.facts.deployment;

import dev.hookline.facts.graph.History;
import dev.hookline.model.Commit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates deployments of a GitOps manifest repository into deployments of one service's code.
 */
final class GitOpsTranslator {

  private static final Comparator<Commit> NEWEST_FIRST =
      Comparator.comparing(Commit::pushedAt)
          .thenComparingLong(Commit::position)
          .thenComparing(Commit::sha)
          .reversed();

  /**
   * The deployment state of one production environment. {@code live} and {@code previous} are
   * commits of the code repository, and are empty if unknown.
   */
  private static final class Environment {
    final BitSet seen = new BitSet();
    final Map<String, String> codeByManifests = new HashMap<>();
    String live = "";
    String previous = "";
  }

  private final History manifests;
  private final String path;
  private final History code;
  private final Map<String, Environment> environments = new HashMap<>();

  GitOpsTranslator(History manifests, String path, History code) {
    this.manifests = manifests;
    this.path = path;
    this.code = code;
  }

  /**
   * Translates a deployment of the manifests into a deployment of the service's code. Call it in
   * the order in which the deployments succeeded.
   *
   * <p>Returns nothing if the deployment does not change this service's manifests. That is common
   * with Flux, which reports every manifest commit for every service. A deployment from Hookline's
   * reporting API is always kept, because it names its service. A report from Flux or the API is
   * returned unchanged if its commit is not a known manifest commit.
   */
  Optional<Deployment> next(Deployment deployment) {
    boolean isReport = deployment.method().equals("api");
    boolean isOfFlux = deployment.method().equals("flux");
    String sha = manifests.graph().expand(deployment.code().sha());
    if ((isReport || isOfFlux) && !manifests.graph().isKnown(sha)) {
      return Optional.of(deployment);
    }
    Optional<String> codeSha =
        deployment.isLive() ? goLive(deployment, sha) : codeOfAttempt(deployment, sha);
    if (isReport) {
      String unchanged = deployment.isLive() ? environmentOf(deployment).live : "";
      return Optional.of(deployment.withCode(deployment.source(), codeSha.orElse(unchanged)));
    }
    String source = isOfFlux ? deployment.source() : code.repository().source();
    return codeSha.map(commit -> deployment.withCode(source, commit));
  }

  /**
   * Returns the code commit that a failed or non-production deployment was meant to deploy. Only
   * the manifest commit {@code sha} is examined, and nothing is returned if it does not touch the
   * service's manifests.
   */
  private Optional<String> codeOfAttempt(Deployment deployment, String sha) {
    return Optional.ofNullable(manifests.log().commit(sha))
        .filter(this::touches)
        .map(commit -> codeOf(deployment, List.of(commit), new Environment()));
  }

  private Optional<String> goLive(Deployment deployment, String sha) {
    Environment environment = environmentOf(deployment);
    List<Commit> touching = new ArrayList<>();
    IntConsumer collect =
        index -> {
          Commit commit = manifests.log().commit(manifests.graph().hashOf(index));
          if (touches(commit)) {
            touching.add(commit);
          }
        };
    manifests.graph().visitNew(sha, environment.seen, collect, collect);
    touching.sort(NEWEST_FIRST);
    // Redeploying an earlier manifest commit restores the code that ran with it.
    String codeSha =
        touching.isEmpty()
            ? environment.codeByManifests.getOrDefault(sha, environment.live)
            : codeOf(deployment, touching, environment);
    environment.codeByManifests.put(sha, codeSha);
    boolean replacesLiveCode = !codeSha.equals(environment.live);
    if (replacesLiveCode) {
      environment.previous = environment.live;
      environment.live = codeSha;
    }
    return touching.isEmpty() && (!replacesLiveCode || codeSha.isEmpty())
        ? Optional.empty()
        : Optional.of(codeSha);
  }

  /**
   * Returns the deployed commit of the code repository; empty if it is unknown. It is taken from
   * the deployment's payload, or else from the newest manifest commit whose message mentions a code
   * commit. If the message mentions two, as in "from A to B", the commit that is not live is used.
   * A revert of "deploy B" restores the commit that B replaced.
   */
  private String codeOf(Deployment deployment, List<Commit> touching, Environment environment) {
    Optional<String> inPayload = known(deployment.code().hashes()).findFirst();
    if (inPayload.isPresent()) {
      return inPayload.get();
    }
    for (Commit commit : touching) {
      List<String> named = known(commit.mentions().hashes()).toList();
      // The revert of a revert deploys what the title names.
      String title = commit.mentions().revertedTitle();
      if (named.size() == 1 && !title.isEmpty() && !title.startsWith("Revert ")) {
        return named.get(0).equals(environment.live) ? environment.previous : environment.live;
      }
      if (!named.isEmpty()) {
        return named.stream()
            .filter(sha -> !sha.equals(environment.live))
            .findFirst()
            .orElse(environment.live);
      }
    }
    return "";
  }

  private Stream<String> known(List<String> candidates) {
    return candidates.stream().map(code.graph()::expand).filter(code.graph()::isKnown);
  }

  private Environment environmentOf(Deployment deployment) {
    return environments.computeIfAbsent(deployment.environmentKey(), unused -> new Environment());
  }

  private boolean touches(@Nullable Commit commit) {
    return commit != null
        && commit.paths().stream().anyMatch(changedPath -> Service.touches(changedPath, path));
  }
}
