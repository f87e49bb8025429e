package dev.hookline.facts.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Provides the expected deployments of each pull request: those that contain its merge commit, its
 * head or a copy. It uses only git's ancestry and the generator's own records, never webhooks or
 * commit messages.
 */
final class Oracle {

  /** The answer for a merged pull request that no deployment contains. */
  static final String NOT_DEPLOYED = "not deployed";

  private final GitRepository git;
  private final List<Topic> merged = new ArrayList<>();
  private final Map<ObjectId, Long> numberByPick = new HashMap<>();

  /**
   * The pull request's head for each merge commit. After a squash or rebase, the merge commit
   * contains the head's work without descending from it.
   */
  private final Map<ObjectId, ObjectId> headByMergeCommit = new HashMap<>();

  private final List<RevCommit> deployments = new ArrayList<>();

  Oracle(GitRepository git) {
    this.git = git;
  }

  void merged(Topic topic, RevCommit mergeCommit) {
    merged.add(topic);
    headByMergeCommit.put(mergeCommit, topic.head);
  }

  /** Notes the commit that completes the cherry-pick of a pull request. */
  void picked(Topic original, RevCommit pick) {
    numberByPick.put(pick, original.number);
  }

  /** Notes that a rebase copied a commit. */
  void copied(RevCommit original, RevCommit copy) {
    if (numberByPick.containsKey(original)) {
      numberByPick.put(copy, numberByPick.get(original));
    }
  }

  /** Notes the next deployment, and returns its id. */
  long deployed(RevCommit commit) {
    deployments.add(commit);
    return deployments.size();
  }

  /** Returns the merged pull requests, oldest first. */
  List<Topic> mergedTopics() {
    return merged;
  }

  /** Returns the deployed commits. The deployment with id 1 comes first. */
  List<RevCommit> deployments() {
    return deployments;
  }

  /** Returns the id of the first deployment of each merged pull request, by number. */
  SortedMap<Long, String> firstDeployments() {
    SortedMap<Long, String> first = new TreeMap<>();
    for (int id = 1; id <= deployments.size(); id++) {
      for (long number : pullRequestsIn(id)) {
        first.putIfAbsent(number, Integer.toString(id));
      }
    }
    merged.forEach(topic -> first.putIfAbsent(topic.number, NOT_DEPLOYED));
    return first;
  }

  /** Returns the numbers of the merged pull requests that a deployment has. */
  Set<Long> pullRequestsIn(int deploymentId) {
    Set<ObjectId> commits = new HashSet<>();
    Set<Long> numbers = new HashSet<>();
    Deque<ObjectId> open = new ArrayDeque<>(List.of(deployments.get(deploymentId - 1)));
    while (!open.isEmpty()) {
      ObjectId commit = open.pop();
      if (commits.add(commit)) {
        open.addAll(List.of(git.commits().get(commit).getParents()));
        open.add(headByMergeCommit.getOrDefault(commit, commit));
        if (numberByPick.containsKey(commit)) {
          numbers.add(numberByPick.get(commit));
        }
      }
    }
    merged.stream()
        .filter(topic -> commits.contains(topic.head))
        .forEach(topic -> numbers.add(topic.number));
    return numbers;
  }
}
