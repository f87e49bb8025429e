package dev.hookline.facts.issue;

import dev.hookline.facts.catalog.CatalogDefaults;
import dev.hookline.facts.deployment.RepositoryNames;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.PullRequest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the issues that a pull request or a direct commit refers to. */
public final class IssueLinks {

  /**
   * Matches an issue key such as {@code SHOP-12} in a branch name, but not the start of a version,
   * as in {@code bump-core-7.2}.
   */
  private static final Pattern KEY_IN_BRANCH =
      Pattern.compile("(?<![A-Z0-9])(?=([A-Z][A-Z0-9_]{1,19}+-[1-9]\\d{0,9}+)(?![A-Z0-9]|\\.\\d))");

  private final RepositoryNames names;
  private final boolean hasProjects;

  public IssueLinks(ServiceDirectory directory) {
    this.names = directory.repositoryNames();
    this.hasProjects = names.hasProjects();
  }

  /**
   * Returns the sorted keys of the referenced issues, in the same form as in the issue facts:
   * {@code SHOP-12} or {@code acme/shop#12}.
   *
   * @param repository the newest name of the change's repository
   * @param request null for a direct commit
   */
  public List<String> of(String repository, @Nullable PullRequest request, List<Commit> commits) {
    Set<String> keys = new LinkedHashSet<>();
    Mentions description = request == null ? Mentions.NONE : request.mentions();
    if (request != null) {
      addKeys(Mentions.findIssueKeys(request.title()), keys);
      addKeys(wordsInBranch(request.headRef()), keys);
    }
    commits.forEach(commit -> addKeys(commit.mentions().issueKeys(), keys));
    // A description also names related work, so it counts only if nothing else has a key.
    if (keys.isEmpty()) {
      addKeys(description.issueKeys(), keys);
    }
    Consumer<String> addClosed = reference -> keys.add(resolve(repository, reference));
    description.closedIssues().forEach(addClosed);
    commits.forEach(commit -> commit.mentions().closedIssues().forEach(addClosed));
    return keys.isEmpty() ? List.of() : keys.stream().limit(Mentions.MAX_ENTRIES).sorted().toList();
  }

  private void addKeys(List<String> words, Set<String> keys) {
    for (String word : words) {
      if (isKey(word)) {
        keys.add(word);
      }
    }
  }

  /**
   * Returns the words in a branch name that look like issue keys. A lower-case word such as {@code
   * patch-1} is usually not a key, so it is included only if there are known Jira projects to check
   * it against.
   */
  private List<String> wordsInBranch(String branch) {
    Matcher matcher = KEY_IN_BRANCH.matcher(hasProjects ? branch.toUpperCase(Locale.ROOT) : branch);
    List<String> words = new ArrayList<>();
    while (matcher.find()) {
      words.add(matcher.group(1));
    }
    return words;
  }

  /**
   * Returns whether a word such as {@code SHOP-12} is an issue key. If any Jira projects are known,
   * the word must start with one of their keys. Otherwise every such word counts, except for
   * standards such as {@code UTF-8}.
   */
  private boolean isKey(String word) {
    String project = word.substring(0, Math.max(0, word.lastIndexOf('-')));
    return hasProjects
        ? names.projectsCalled(project).containsValue(project)
        : !CatalogDefaults.STANDARDS.contains(project);
  }

  /**
   * Expands an issue reference to a full key such as {@code acme/shop#12}. Besides {@code #12},
   * this handles GitLab's short form {@code shop#12} for another project in the same group.
   */
  private String resolve(String repository, String reference) {
    int hashIndex = reference.indexOf('#');
    if (hashIndex <= 0) {
      return repository + reference;
    }
    String name = reference.substring(0, hashIndex);
    if (!name.contains("/")) {
      name = repository.substring(0, repository.lastIndexOf('/') + 1) + name;
    }
    return names.currentName(name) + reference.substring(hashIndex);
  }
}
