package dev.hookline.facts.graph;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Says that one commit contains another commit. An edge from a commit to itself only makes the
 * commit known.
 *
 * @param gapAt set if unreported pushes lie between the commits. Such a gap is bridged only if that
 *     closes no cycle.
 */
record Edge(String sha, String contained, Basis basis, @Nullable Instant gapAt) {

  /** Why a commit is held to contain another commit. */
  enum Basis {
    /** The provider or git states it. Only such an edge is certain. */
    STATED(0),
    /** The commits followed each other on one branch. */
    ORDER(1),
    /** The first commit's branch was probably cut from the other commit. */
    BRANCH_START(2);

    private final int code;

    Basis(int code) {
      this.code = code;
    }

    /** Packs this basis and the index of the contained commit into one number. */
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
