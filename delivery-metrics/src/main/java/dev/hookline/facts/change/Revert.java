package dev.hookline.facts.change;

import dev.hookline.facts.graph.PullRequestHistory;
import dev.hookline.facts.incremental.Index;
import dev.hookline.model.Mentions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A reverting change, paired with the original change that it undoes. */
public record Revert(Change change, Change original) {

  private static final Comparator<Change> BY_TIME =
      Comparator.comparing(Change::mergedAt).thenComparing(Change::sha).thenComparing(Change.ORDER);

  /**
   * Returns a supplier of the repository's current reverts, oldest first. The original is found by
   * the commit hash or pull request number that the revert mentions, or else by the title quoted in
   * {@code Revert "Add search"}.
   */
  public static Supplier<List<Revert>> allOf(ChangeRegistry changes) {
    Index<String, Change> byTitle = changes.all().indexAll(Revert::titlesOf, BY_TIME);
    return changes
        .all()
        .derive(change -> of(change, changes, byTitle))
        .sorted(
            Comparator.comparing(Revert::change, BY_TIME).thenComparing(Revert::original, BY_TIME));
  }

  /**
   * Maps each reverted change to the first change that reverts it. Reverts that were themselves
   * reverted are ignored.
   *
   * @param reverts oldest first
   * @param applies selects the reverting changes to consider, such as those that are live
   */
  public static Map<Change, Change> inEffect(List<Revert> reverts, Predicate<Change> applies) {
    Map<Change, Change> byOriginal = new HashMap<>();
    for (int i = reverts.size() - 1; i >= 0; i--) {
      Change revert = reverts.get(i).change();
      Change original = reverts.get(i).original();
      // A pull request may revert one of its own commits.
      if (!revert.equals(original)
          && !revert.isPromotion()
          && applies.test(revert)
          && !byOriginal.containsKey(revert)) {
        byOriginal.put(original, revert);
      }
    }
    return byOriginal;
  }

  private static List<Revert> of(
      Change change, ChangeRegistry changes, Index<String, Change> byTitle) {
    List<Change> originals = namedOriginals(changes, change);
    String title = change.mentions().get(0).revertedTitle();
    if (originals.isEmpty() && !title.isEmpty()) {
      originals =
          byTitle
              .before(title, other -> !other.mergedAt().isBefore(change.mergedAt()))
              .limit(1)
              .toList();
    }
    return originals.stream().map(original -> new Revert(change, original)).toList();
  }

  private static List<Change> namedOriginals(ChangeRegistry changes, Change change) {
    String repository = changes.history().repository().name();
    List<Change> originals = new ArrayList<>();
    for (Mentions mentions : change.mentions()) {
      for (String hash : mentions.revertedCommits()) {
        Optional.ofNullable(changes.revertedWith(hash)).ifPresent(originals::add);
      }
      for (String reference : mentions.revertedPullRequests()) {
        int hashIndex = reference.indexOf('#');
        if (hashIndex == 0
            || (hashIndex > 0 && reference.substring(0, hashIndex).equalsIgnoreCase(repository))) {
          Optional.ofNullable(changes.withNumber(reference.substring(hashIndex + 1)))
              .ifPresent(originals::add);
        }
      }
    }
    return originals;
  }

  private static List<String> titlesOf(Change change) {
    PullRequestHistory request = change.request();
    if (change.title().isEmpty()) {
      return List.of();
    }
    return request == null
        ? List.of(change.title())
        : List.of(change.title(), change.title() + " (#" + request.latest().number() + ")");
  }
}
