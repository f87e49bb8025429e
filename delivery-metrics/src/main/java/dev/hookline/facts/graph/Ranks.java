package dev.hookline.facts.graph;

import java.util.BitSet;

/**
 * A topological ranking of commits, in which no commit contains a commit of a higher rank. Commits
 * on a cycle share a rank. It is computed with an iterative version of Tarjan's algorithm for
 * strongly connected components.
 */
final class Ranks {
  private final IntLists edges;

  /**
   * The {@link CommitGraph#indexOf indexes} of the commits, sorted by rank. A commit's rank is the
   * position in this array just after the last commit with that rank.
   */
  private final int[] ranked;

  private final int[] ranks;
  private int rankedCount;

  Ranks(IntLists edges, int commits) {
    this.edges = edges;
    this.ranked = new int[commits];
    this.ranks = new int[commits];
    Search search = new Search(commits);
    for (int commit = 0; commit < commits; commit++) {
      if (ranks[commit] == 0) {
        search.startAt(commit);
      }
    }
  }

  int of(int commit) {
    return ranks[commit];
  }

  /** Returns the given commits and all their descendants. The result may include extra commits. */
  BitSet withDescendants(BitSet commits) {
    BitSet foundRanks = new BitSet();
    for (int commit : ranked) {
      boolean isFound = commits.get(commit);
      for (int edge = edges.first(commit); edge != IntLists.END; edge = edges.next(edge)) {
        isFound |= foundRanks.get(ranks[Edge.targetOf(edges.value(edge))]);
      }
      if (isFound) {
        foundRanks.set(ranks[commit]);
      }
    }
    BitSet found = (BitSet) commits.clone();
    for (int commit : ranked) {
      if (foundRanks.get(ranks[commit])) {
        found.set(commit);
      }
    }
    return found;
  }

  private final class Search {
    private final int[] entered;
    private final int[] lowest;
    private final int[] nextEdge;
    private final int[] path;
    private final int[] unranked;
    private int pathLength;
    private int unrankedCount;
    private int steps;

    Search(int commits) {
      entered = new int[commits];
      lowest = new int[commits];
      nextEdge = new int[commits];
      path = new int[commits];
      unranked = new int[commits];
    }

    void startAt(int root) {
      enter(root);
      while (pathLength > 0) {
        int commit = path[pathLength - 1];
        int edge = nextEdge[commit];
        if (edge == IntLists.END) {
          leave(commit);
          continue;
        }
        nextEdge[commit] = edges.next(edge);
        int target = Edge.targetOf(edges.value(edge));
        if (entered[target] == 0) {
          enter(target);
        } else if (ranks[target] == 0) {
          lowest[commit] = Math.min(lowest[commit], entered[target]);
        }
      }
    }

    private void enter(int commit) {
      entered[commit] = ++steps;
      lowest[commit] = steps;
      nextEdge[commit] = edges.first(commit);
      path[pathLength++] = commit;
      unranked[unrankedCount++] = commit;
    }

    private void leave(int commit) {
      pathLength--;
      if (lowest[commit] != entered[commit]) {
        int parent = path[pathLength - 1];
        lowest[parent] = Math.min(lowest[parent], lowest[commit]);
        return;
      }
      int start = rankedCount;
      do {
        ranked[rankedCount++] = unranked[--unrankedCount];
      } while (ranked[rankedCount - 1] != commit);
      for (int i = start; i < rankedCount; i++) {
        ranks[ranked[i]] = rankedCount;
      }
    }
  }
}
