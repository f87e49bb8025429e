package dev.hookline.facts.graph;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.incremental.Dataflow;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Push;
import java.util.function.Predicate;

/**
 * What happened in a repository. It follows the repository's objects through their {@link
 * Dataflow}, except for a clone's objects and the default branch.
 *
 * @param git what was imported from its clones
 */
public record History(
    RepositoryObjects repository,
    String defaultBranch,
    CloneObjects git,
    PushLog log,
    PullRequests requests,
    BranchLog branches,
    BranchStarts starts,
    CommitGraph graph) {

  /** Derives the history from a repository's objects. */
  public static History of(RepositoryObjects objects, Predicate<Push> isByBot, Catalog catalog) {
    String defaultBranch = objects.defaultBranch();
    CloneObjects git = objects.readClone();
    PushLog log = new PushLog(objects, git, isByBot);
    PullRequests requests = new PullRequests(objects, log);
    BranchLog branches = new BranchLog(log, requests.merged(), git, catalog.mergeSubjects());
    BranchStarts starts =
        new BranchStarts(objects.flow(), branches, requests, defaultBranch, catalog);
    Relation<Edge> edges = new Edges(objects, log, requests, branches, starts).derive(git);
    CommitGraph graph = new CommitGraph(objects.flow(), edges);
    return new History(objects, defaultBranch, git, log, requests, branches, starts, graph);
  }

  /** Returns the dataflow of the repository. */
  public Dataflow flow() {
    return repository.flow();
  }
}
