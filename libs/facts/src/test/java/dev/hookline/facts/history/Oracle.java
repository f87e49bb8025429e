package dev.hookline.facts.history;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Knows which deployment delivered a pull request: from git's ancestry, and from the squashes,
 * rebases and cherry-picks that were made. It reads no webhook and no commit message.
 */
final class Oracle {

  /** The answer for a merged pull request that no deployment contains. */
  static final String NOT_DEPLOYED = "not deployed";

  private final GitRepository git;
  private final Map<ObjectId, Long> delivers = new HashMap<>();
  private final Map<ObjectId, Long> picks = new HashMap<>();
  private final Map<ObjectId, ObjectId> heads = new HashMap<>();
  private final List<ObjectId> deployments = new ArrayList<>();

  Oracle(GitRepository git) {
    this.git = git;
  }

  /** Notes a merge. After a squash or rebase, its commit stands for the head. */
  void merged(Topic topic, RevCommit mergeCommit) {
    delivers.put(mergeCommit, topic.number);
    if (mergeCommit.getParentCount() == 1) {
      heads.put(mergeCommit, topic.head);
    }
  }

  /** Notes the commit that completes the cherry-pick of a pull request. */
  void picked(Topic original, RevCommit pick) {
    picks.put(pick, original.number);
  }

  /** Notes that a rebase copied a commit. */
  void copied(RevCommit original, RevCommit copy) {
    if (picks.containsKey(original)) {
      picks.put(copy, picks.get(original));
    }
  }

  /** Notes the next deployment, and returns its id. */
  long deployed(RevCommit commit) {
    deployments.add(commit);
    return deployments.size();
  }

  /** Returns the id of the first deployment of each merged pull request, by number. */
  SortedMap<Long, String> firstDeployments() throws IOException {
    SortedMap<Long, String> first = new TreeMap<>();
    List<ObjectId> walked = new ArrayList<>();
    for (int i = 0; i < deployments.size(); i++) {
      Deque<ObjectId> tips = new ArrayDeque<>(List.of(deployments.get(i)));
      while (!tips.isEmpty()) {
        ObjectId tip = tips.pop();
        for (RevCommit commit : git.log(tip, walked)) {
          for (Map<ObjectId, Long> numbers : List.of(delivers, picks)) {
            if (numbers.containsKey(commit)) {
              first.putIfAbsent(numbers.get(commit), String.valueOf(i + 1));
            }
          }
          if (heads.containsKey(commit)) {
            tips.push(heads.get(commit));
          }
        }
        walked.add(tip);
      }
    }
    delivers.values().forEach(number -> first.putIfAbsent(number, NOT_DEPLOYED));
    return first;
  }
}
