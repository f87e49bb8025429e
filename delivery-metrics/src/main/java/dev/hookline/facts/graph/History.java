package dev.hookline.facts.graph;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.incremental.Dataflow;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Push;
import java.util.function.Predicate;

/**
 * The pushes, pull requests and commit graph of one repository. The repository's {@link Dataflow}
 * keeps them up to date as objects change. The imported clone and the default branch are read only
 * once, so a change to either needs a new history.
 *
 * @param defaultBranch the default branch at the time when this history was created
 * @param git the commits and tags that were imported from clones of the repository
 * @param log the reported pushes and their commits
 * @param branches the pushes by branch, including those that are inferred from merges
 * @param starts the heuristics that guess which commit a branch was cut from
 */
public record History(
    RepositoryObjects repository,
    String defaultBranch,
    CloneObjects git,
    PushLog log,
    PullRequestIndex requests,
    BranchLog branches,
    BranchStarts starts,
    CommitGraph graph) {

  public static History of(RepositoryObjects objects, Predicate<Push> isByBot, Catalog catalog) {
    String defaultBranch = objects.defaultBranch();
    CloneObjects git = objects.readClone();
    PushLog log = new PushLog(objects, git, isByBot);
    PullRequestIndex requests = new PullRequestIndex(objects, log);
    BranchLog branches = new BranchLog(log, requests.merged(), git, catalog.mergeSubjects());
    BranchStarts starts =
        new BranchStarts(objects.flow(), branches, requests, defaultBranch, catalog);
    Relation<Edge> edges = new EdgeBuilder(objects, log, requests, branches, starts).derive(git);
    CommitGraph graph = new CommitGraph(objects.flow(), edges);
    return new History(objects, defaultBranch, git, log, requests, branches, starts, graph);
  }

  public Dataflow flow() {
    return repository.flow();
  }
}
