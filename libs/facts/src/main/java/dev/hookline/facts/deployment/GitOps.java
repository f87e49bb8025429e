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

/** Turns deployments of a repository with manifests into deployments of one service's code. */
final class GitOps {
  private static final Comparator<Commit> NEWEST_FIRST =
      Comparator.comparing(Commit::pushedAt)
          .thenComparingLong(Commit::position)
          .thenComparing(Commit::sha)
          .reversed();

  private final History manifests;
  private final List<String> paths;
  private final List<String> hashes;
  private final History code;
  private final Map<String, BitSet> seenByEnvironment = new HashMap<>();

  GitOps(History manifests, String path, History code) {
    this.manifests = manifests;
    this.paths = List.of(path);
    this.hashes = manifests.graph().hashes();
    this.code = code;
  }

  /** Takes the next success. Returns nothing if it brings no change of the service's manifests. */
  Optional<Deployment> next(Deployment deployment) {
    List<Commit> touching = new ArrayList<>();
    BitSet seen = seenByEnvironment.computeIfAbsent(deployment.target(), unused -> new BitSet());
    IntConsumer collect =
        index -> {
          Commit commit = manifests.log().commits().get(hashes.get(index));
          if (commit != null && Service.touches(commit.paths(), paths)) {
            touching.add(commit);
          }
        };
    manifests.graph().visitNew(deployment.code().sha(), seen, collect, collect);
    if (touching.isEmpty()) {
      return Optional.empty();
    }
    touching.sort(NEWEST_FIRST);
    String sha =
        Stream.concat(
                deployment.code().hashes().stream(),
                touching.stream().flatMap(commit -> commit.mentions().hashes().stream()))
            .map(code.graph()::expand)
            .filter(code.graph()::isKnown)
            .findFirst()
            .orElse("");
    return Optional.of(deployment.ofCode(code.repository().source(), sha));
  }
}
