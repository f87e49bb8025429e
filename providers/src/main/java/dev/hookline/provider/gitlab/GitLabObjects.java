package dev.hookline.provider.gitlab;

import static java.util.Map.entry;

import dev.hookline.model.ModelObject;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.github.GitHubCommitParents;
import dev.hookline.provider.json.PathTree;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Maps each event type to the class that reads its objects. */
final class GitLabObjects {

  private record Reader(PathTree fields, Function<ParsedEvent, List<ModelObject>> objects) {}

  private static final Reader NONE = new Reader(tree(List.of()), event -> List.of());
  private static final Reader PUSH =
      new Reader(GitLabPushes.withCommits(tree(GitLabPushes.PATHS)), GitLabPushes::read);

  /**
   * The reader for issues and for work items, which include incidents and tasks. Confidential
   * issues have the same event type as other issues.
   */
  private static final Reader ISSUE =
      new Reader(
          GitLabPartChanges.withFields(GitLabIssues.withLabels(tree(GitLabIssues.PATHS))),
          GitLabIssues::read);

  private static final Reader NOTE =
      new Reader(
          tree(concat(GitLabReviews.NOTE_PATHS, GitLabIssues.NOTE_PATHS)),
          event -> concat(GitLabReviews.readNote(event), GitLabIssues.readIfConfidential(event)));

  private static final Map<String, Reader> READERS =
      Map.ofEntries(
          entry("push", PUSH),
          entry("tag_push", PUSH),
          entry(
              GitHubCommitParents.EVENT_TYPE, new Reader(PUSH.fields(), GitLabPushes::readFetched)),
          entry("issue", ISSUE),
          entry("work_item", ISSUE),
          entry(
              "merge_request",
              new Reader(
                  GitLabPartChanges.withFields(
                      GitLabIssues.withLabels(tree(GitLabMergeRequests.PATHS))),
                  GitLabMergeRequests::read)),
          entry("note", NOTE),
          entry("deployment", new Reader(tree(GitLabDeployments.PATHS), GitLabDeployments::read)),
          entry("release", new Reader(tree(GitLabReleases.PATHS), GitLabReleases::read)),
          entry(
              "pipeline",
              new Reader(GitLabJobs.withJobs(tree(GitLabPipelines.PATHS)), GitLabPipelines::read)),
          entry("build", new Reader(tree(GitLabJobs.PATHS), GitLabJobs::read)));

  private GitLabObjects() {}

  /** Returns the payload paths to read for an event of this type. */
  static PathTree requiredFields(String eventType) {
    return READERS.getOrDefault(eventType, NONE).fields();
  }

  /**
   * Returns the objects of an event. An event outside a project, such as one about an epic, has
   * none.
   */
  static List<ModelObject> read(ParsedEvent event) {
    return event.repoId() == 0
        ? List.of()
        : READERS.getOrDefault(event.type(), NONE).objects().apply(event);
  }

  private static PathTree tree(List<String> paths) {
    return GitLabPayloads.withAccounts(PathTree.of(concat(GitLabPayloads.PATHS, paths)));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
