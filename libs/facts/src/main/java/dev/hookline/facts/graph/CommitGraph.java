package dev.hookline.facts.graph;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Commits with edges "contains". An edge is certain or a guess. The graph may have cycles, because
 * it is made of what senders claim.
 */
public final class CommitGraph {
  /** The minimum length of an abbreviated hash. */
  private static final int MIN_HASH_LENGTH = 7;

  /** The maximum number of commits to visit in all checks of gaps. Later ones stay open. */
  private static final long MAX_GAP_VISITS = 20_000_000;

  /** Two commits that followed each other on a branch, with unreported pushes between them. */
  record Gap(Instant at, String later, String earlier) {}

  static final class Node {
    final int index;
    final List<Node> contained = new ArrayList<>(2);
    List<Node> guessed = List.of();

    /** No commit contains one with a higher rank. */
    int rank;

    long lastSearch;

    Node(int index) {
      this.index = index;
    }
  }

  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final NavigableSet<String> sortedHashes = new TreeSet<>();

  /**
   * All edges as indexes, because each service of a monorepo walks the whole graph. Those of commit
   * i start at {@code firstEdge[i]}. A guess is stored as the complement of its index.
   */
  private int[] edges = {};

  private int[] firstEdge = {};
  private long searches;
  private long visits;

  CommitGraph() {}

  /** Returns a new list of the known commits. A commit's position in it is its index. */
  public List<String> hashes() {
    return List.copyOf(nodes.keySet());
  }

  /** Returns whether an event gave this commit's position. */
  public boolean isKnown(String sha) {
    return nodes.containsKey(sha);
  }

  /** Returns the only known commit that starts with this hash, or else the hash itself. */
  public String expand(String hash) {
    if (hash.length() < MIN_HASH_LENGTH || isKnown(hash)) {
      return hash;
    }
    if (sortedHashes.isEmpty()) {
      sortedHashes.addAll(nodes.keySet());
    }
    Set<String> matches = sortedHashes.subSet(hash, hash + Character.MAX_VALUE);
    List<String> first = matches.stream().limit(2).toList();
    return first.size() == 1 ? first.get(0) : hash;
  }

  /** Returns whether a commit certainly contains another one, or is that one. */
  public boolean contains(String sha, String other) {
    Node start = nodes.get(sha);
    Node target = nodes.get(other);
    if (start == null || target == null) {
      return false;
    }
    searches++;
    Deque<Node> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      Node node = open.remove();
      visits++;
      if (node.index == target.index) {
        return true;
      }
      if (node.rank >= target.rank && node.lastSearch != searches) {
        node.lastSearch = searches;
        open.addAll(node.contained);
      }
    }
    return false;
  }

  /**
   * Visits the commits that one contains, itself included, and adds them to those seen.
   *
   * @param seen commits of earlier calls, which are not visited again
   * @param certain gets the {@link #hashes indexes} of the commits that certain edges lead to
   * @param guessed then gets those that only a guess leads to
   */
  public void visitNew(String sha, BitSet seen, IntConsumer certain, IntConsumer guessed) {
    Node start = nodes.get(sha);
    if (start != null) {
      List<Integer> guesses = new ArrayList<>();
      visit(start.index, guesses, seen, certain);
      for (int i = 0; i < guesses.size(); i++) {
        visit(guesses.get(i), guesses, seen, guessed);
      }
    }
  }

  private void visit(int start, List<Integer> guesses, BitSet seen, IntConsumer visitor) {
    int[] open = {start};
    int size = 1;
    while (size > 0) {
      int commit = open[--size];
      if (!seen.get(commit)) {
        seen.set(commit);
        visitor.accept(commit);
        for (int i = firstEdge[commit]; i < firstEdge[commit + 1]; i++) {
          if (edges[i] < 0) {
            guesses.add(~edges[i]);
          } else {
            open = size < open.length ? open : Arrays.copyOf(open, 2 * size);
            open[size++] = edges[i];
          }
        }
      }
    }
  }

  /** Adds a commit and, unless the other hash is empty, an edge to that. */
  void addEdge(String sha, String contained) {
    if (!sha.isEmpty()) {
      Node node = node(sha);
      if (!contained.isEmpty() && !contained.equals(sha)) {
        node.contained.add(node(contained));
      }
    }
  }

  void addGuess(String sha, String contained) {
    if (!sha.isEmpty() && !contained.isEmpty()) {
      Node node = node(sha);
      if (node.guessed.isEmpty()) {
        node.guessed = new ArrayList<>(1);
      }
      node.guessed.add(node(contained));
    }
  }

  /** Ends the building. Bridges each gap, unless the earlier commit contains the later one. */
  void complete(List<Gap> gaps) {
    // Ranks that hold with all bridges also hold with some. Only a bridge in a cycle needs a
    // search.
    gaps.forEach(gap -> node(gap.later()).contained.add(node(gap.earlier())));
    Ranks.assign(nodes.values());
    for (Gap gap : gaps) {
      List<Node> contained = node(gap.later()).contained;
      contained.remove(contained.size() - 1);
    }
    for (Gap gap : gaps) {
      if (node(gap.later()).rank > node(gap.earlier()).rank
          || (visits < MAX_GAP_VISITS && !contains(gap.earlier(), gap.later()))) {
        addEdge(gap.later(), gap.earlier());
      }
    }
    firstEdge = new int[nodes.size() + 1];
    IntStream.Builder all = IntStream.builder();
    for (Node node : nodes.values()) {
      node.contained.forEach(next -> all.add(next.index));
      node.guessed.forEach(next -> all.add(~next.index));
      firstEdge[node.index + 1] =
          firstEdge[node.index] + node.contained.size() + node.guessed.size();
    }
    edges = all.build().toArray();
  }

  private Node node(String sha) {
    return nodes.computeIfAbsent(sha, key -> new Node(nodes.size()));
  }
}
