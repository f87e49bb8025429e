package dev.hookline.facts.graph;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An edge of the commit graph, which states that commit {@code sha} contains commit {@code
 * contained}. An edge from a commit to itself merely registers the commit as known.
 *
 * @param gapAt when a gap of unreported pushes between the two commits was noticed; null for a
 *     normal edge. An edge across a gap is used only if it creates no cycle.
 */
record Edge(String sha, String contained, Basis basis, @Nullable Instant gapAt) {

  /** The evidence on which an edge is based. */
  enum Basis {
    /** The provider or git states the relationship. Only these edges are certain. */
    STATED(0),
    /** Guessed because the commits followed each other on the same branch. */
    ORDER(1),
    /**
     * Guessed because the containing commit's branch was probably cut from the contained commit.
     */
    BRANCH_START(2);

    private final int code;

    Basis(int code) {
      this.code = code;
    }

    /**
     * Packs this basis and the {@link CommitGraph#indexOf index} of an edge's contained commit into
     * one {@code int}.
     */
    int pack(int target) {
      return target << 2 | code;
    }

    boolean isOf(int packed) {
      return (packed & 3) == code;
    }
  }

  static int targetOf(int packed) {
    return packed >>> 2;
  }
}
