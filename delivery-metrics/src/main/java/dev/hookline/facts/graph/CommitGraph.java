package dev.hookline.facts.graph;

import dev.hookline.facts.graph.Edge.Basis;
import dev.hookline.facts.incremental.Dataflow;
import dev.hookline.facts.incremental.Relation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The ancestry of a repository's commits. An edge means that one commit contains another, and is
 * either certain or guessed. The graph may have cycles, because it is built from unverified webhook
 * data.
 *
 * <p>Lookups are recorded in the {@link Dataflow}, which reruns the code that queried a commit when
 * that commit or one of its ancestors changes.
 */
public final class CommitGraph {
  /** The minimum length of an abbreviated hash. */
  private static final int MIN_HASH_LENGTH = 7;

  /**
   * Limits how many commits are visited per update to check whether guessed edges across unreported
   * pushes would create a cycle. Once the limit is reached, edges that need this check are left
   * out.
   */
  private static final long MAX_GAP_VISITS = 20_000_000;

  private static final Comparator<Edge> GAP_ORDER =
      Comparator.comparing(Edge::gapAt).thenComparing(Edge::sha).thenComparing(Edge::contained);

  private static final class Node {
    final int index;

    /** The number of edges from or to the commit. A commit without edges counts as unknown. */
    int edges;

    Node(int index) {
      this.index = index;
    }
  }

  private final Map<String, Node> nodes = new HashMap<>();
  private final List<String> hashes = new ArrayList<>();
  private final NavigableSet<String> sortedHashes = new TreeSet<>();
  private final IntLists edges = new IntLists();
  private final BitSet changed = new BitSet();
  private final Dataflow.Keys keys;
  private final Supplier<List<Edge>> gaps;
  private Set<Edge> bridges = Set.of();
  private Ranks ranks = new Ranks(edges, 0);
  private long[] lastSearch = {};
  private long searches;
  private long visits;

  CommitGraph(Dataflow flow, Relation<Edge> allEdges) {
    keys = flow.newKeys();
    gaps = allEdges.filter(edge -> edge.gapAt() != null).sorted(GAP_ORDER);
    allEdges.observe(this::update);
    flow.addStep(this::complete);
  }

  /**
   * Returns the number that stands for a commit in bit sets and arrays. It is assigned on first
   * use, and never changes.
   */
  public int indexOf(String sha) {
    return node(sha).index;
  }

  public String hashOf(int index) {
    return hashes.get(index);
  }

  /**
   * Returns whether the graph has an edge for this commit, from a push, a pull request or an
   * import.
   */
  public boolean isKnown(String sha) {
    return known(sha) != null;
  }

  /**
   * Expands an abbreviated hash. Returns the argument unchanged unless it is the prefix of exactly
   * one known commit.
   */
  public String expand(String hash) {
    if (hash.length() < MIN_HASH_LENGTH || isKnown(hash)) {
      return hash;
    }
    if (sortedHashes.isEmpty()) {
      sortedHashes.addAll(hashes);
    }
    keys.read(prefixOf(hash));
    Set<String> matches = sortedHashes.subSet(hash, hash + Character.MAX_VALUE);
    List<String> firstTwo = matches.stream().filter(this::isKnown).limit(2).toList();
    return firstTwo.size() == 1 ? firstTwo.get(0) : hash;
  }

  /**
   * Returns whether {@code ancestor} is the commit {@code sha} or one of its ancestors. The search
   * follows edges guessed from the order of commits on a branch, but not guesses about where a
   * branch starts, which are wrong too often.
   */
  public boolean contains(String sha, String ancestor) {
    Node start = known(sha);
    Node target = known(ancestor);
    if (start == null || target == null) {
      return false;
    }
    // The search is breadth-first, so that the number of visits does not depend on the order of the
    // edges.
    searches++;
    List<Integer> level = List.of(start.index);
    while (!level.isEmpty() && !level.contains(target.index)) {
      List<Integer> next = new ArrayList<>();
      for (int commit : level) {
        if (ranks.of(commit) >= ranks.of(target.index) && lastSearch[commit] != searches) {
          lastSearch[commit] = searches;
          for (int edge = edges.first(commit); edge != IntLists.END; edge = edges.next(edge)) {
            if (!Basis.BRANCH_START.isOf(edges.value(edge))) {
              next.add(Edge.targetOf(edges.value(edge)));
            }
          }
        }
      }
      visits += level.size();
      level = next;
    }
    return !level.isEmpty();
  }

  /**
   * Visits a commit and the commits that it contains, and adds them to {@code seen}.
   *
   * @param seen the commits visited by earlier calls, which are skipped
   * @param certain receives the {@link #indexOf indexes} of the commits that are reachable through
   *     certain edges
   * @param guessed receives the indexes of the commits that are reachable only through a guessed
   *     edge, after all certain commits were visited
   */
  public void visitNew(String sha, BitSet seen, IntConsumer certain, IntConsumer guessed) {
    Node start = known(sha);
    if (start != null) {
      List<Integer> guesses = new ArrayList<>();
      visit(start.index, guesses, seen, certain);
      for (int i = 0; i < guesses.size(); i++) {
        visit(guesses.get(i), guesses, seen, guessed);
      }
    }
  }

  /** Like {@link #visitNew}, but follows only certain edges. */
  public void visitCertain(String sha, BitSet seen, IntConsumer visitor) {
    Node start = known(sha);
    if (start != null) {
      visit(start.index, new ArrayList<>(), seen, visitor);
    }
  }

  /**
   * Marks the given commits and their descendants as changed, so that the {@link Dataflow} reruns
   * the code that queried them. Clears {@code commits}.
   */
  public void invalidate(BitSet commits) {
    if (!commits.isEmpty()) {
      ranks.withDescendants(commits).stream().mapToObj(hashes::get).forEach(keys::change);
      commits.clear();
    }
  }

  /**
   * Visits the commits reachable through certain edges, and adds the target of each guessed edge to
   * {@code guesses}.
   */
  private void visit(int start, List<Integer> guesses, BitSet seen, IntConsumer visitor) {
    int[] open = {start};
    int size = 1;
    while (size > 0) {
      int commit = open[--size];
      if (!seen.get(commit)) {
        seen.set(commit);
        visitor.accept(commit);
        for (int edge = edges.first(commit); edge != IntLists.END; edge = edges.next(edge)) {
          if (Basis.STATED.isOf(edges.value(edge))) {
            open = size < open.length ? open : Arrays.copyOf(open, 2 * size);
            open[size++] = Edge.targetOf(edges.value(edge));
          } else {
            guesses.add(Edge.targetOf(edges.value(edge)));
          }
        }
      }
    }
  }

  private void update(Edge edge, boolean isAdded) {
    for (String sha : List.of(edge.sha(), edge.contained())) {
      Node node = node(sha);
      boolean wasKnown = node.edges > 0;
      node.edges += isAdded ? 1 : -1;
      if (wasKnown != (node.edges > 0)) {
        changed.set(node.index);
        keys.change(prefixOf(sha));
      }
    }
    if (!edge.sha().equals(edge.contained())) {
      changed.set(indexOf(edge.sha()));
      if (edge.gapAt() == null) {
        link(edge, isAdded);
      }
    }
  }

  /**
   * Finishes an update of the edges. It recomputes the topological {@link Ranks}, decides which
   * gaps (unreported pushes) get a guessed edge, and invalidates the commits that changed.
   */
  private void complete() {
    if (changed.isEmpty()) {
      return;
    }
    List<Edge> allGaps = gaps.get();
    Set<Edge> previousBridges = bridges;
    previousBridges.forEach(gap -> link(gap, false));
    rankAsIfBridged(allGaps);
    bridge(allGaps);
    allGaps.stream()
        .filter(gap -> bridges.contains(gap) != previousBridges.contains(gap))
        .forEach(gap -> changed.set(indexOf(gap.sha())));
    invalidate(changed);
  }

  /**
   * Computes the topological {@link Ranks} as if every gap of unreported pushes had a guessed edge.
   * The ranks remain valid if only some gaps get one.
   */
  private void rankAsIfBridged(List<Edge> allGaps) {
    allGaps.forEach(gap -> link(gap, true));
    ranks = new Ranks(edges, hashes.size());
    allGaps.forEach(gap -> link(gap, false));
  }

  /**
   * Adds a guessed edge across each gap of unreported pushes, oldest first, unless the edge might
   * create a cycle.
   */
  private void bridge(List<Edge> allGaps) {
    bridges = new HashSet<>();
    lastSearch = new long[hashes.size()];
    visits = 0;
    for (Edge gap : allGaps) {
      if (!mayCloseCycle(gap) && bridges.add(gap)) {
        link(gap, true);
      }
    }
  }

  private boolean mayCloseCycle(Edge gap) {
    // The commits of a cycle have the same rank.
    if (ranks.of(indexOf(gap.sha())) != ranks.of(indexOf(gap.contained()))) {
      return false;
    }
    return visits >= MAX_GAP_VISITS || contains(gap.contained(), gap.sha());
  }

  private void link(Edge edge, boolean isAdded) {
    edges.update(indexOf(edge.sha()), edge.basis().pack(indexOf(edge.contained())), isAdded);
  }

  private @Nullable Node known(String sha) {
    keys.read(sha);
    Node node = nodes.get(sha);
    return node == null || node.edges == 0 ? null : node;
  }

  private Node node(String sha) {
    Node node = nodes.computeIfAbsent(sha, unused -> new Node(hashes.size()));
    if (node.index == hashes.size()) {
      hashes.add(sha);
      if (!sortedHashes.isEmpty()) {
        sortedHashes.add(sha);
      }
    }
    return node;
  }

  private static String prefixOf(String hash) {
    return hash.substring(0, Math.min(hash.length(), MIN_HASH_LENGTH));
  }
}
