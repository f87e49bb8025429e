package dev.hookline.facts.history;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.RefUpdate;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.lib.TreeFormatter;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevSort;
import org.eclipse.jgit.revwalk.RevWalk;
import org.jspecify.annotations.Nullable;

/** Writes and walks a git repository. Commits only add empty files, so nothing conflicts. */
final class GitRepository {

  private final Repository repository;
  private final Map<ObjectId, SortedSet<String>> filesByCommit = new HashMap<>();
  private final Map<ObjectId, RevCommit> commits = new LinkedHashMap<>();

  /** A single shared walk, which caches the commits that it has parsed. */
  private final RevWalk walk;

  GitRepository(Repository repository) {
    this.repository = repository;
    this.walk = new RevWalk(repository);
  }

  /** Makes a commit that has the files of all its parents, and the added ones. */
  RevCommit commit(
      String message, Collection<String> added, Instant authored, Instant at, RevCommit... parents)
      throws IOException {
    SortedSet<String> files = new TreeSet<>(added);
    for (RevCommit parent : parents) {
      files.addAll(files(parent));
    }
    try (ObjectInserter inserter = repository.newObjectInserter()) {
      ObjectId empty = inserter.insert(Constants.OBJ_BLOB, new byte[0]);
      TreeFormatter tree = new TreeFormatter();
      files.forEach(file -> tree.append(file, FileMode.REGULAR_FILE, empty));
      CommitBuilder commit = new CommitBuilder();
      commit.setTreeId(inserter.insert(tree));
      commit.setParentIds(parents);
      commit.setAuthor(new PersonIdent("mira", "mira@example.com", authored, ZoneOffset.UTC));
      commit.setCommitter(new PersonIdent("mira", "mira@example.com", at, ZoneOffset.UTC));
      commit.setMessage(message);
      ObjectId id = inserter.insert(commit);
      inserter.flush();
      filesByCommit.put(id, files);
      commits.put(id, repository.parseCommit(id));
      return commits.get(id);
    }
  }

  /** Returns the commits that were made here, oldest first. */
  Map<ObjectId, RevCommit> commits() {
    return commits;
  }

  /** Returns the files that a commit has and its first parent lacks. */
  SortedSet<String> added(RevCommit commit) {
    SortedSet<String> files = files(commit);
    if (commit.getParentCount() > 0) {
      files.removeAll(files(commit.getParent(0)));
    }
    return files;
  }

  SortedSet<String> files(ObjectId commit) {
    return new TreeSet<>(filesByCommit.get(commit));
  }

  /** Returns what {@code git log --reverse --date-order tip --not excluded} lists. */
  List<RevCommit> log(ObjectId tip, Collection<? extends ObjectId> excluded) throws IOException {
    walk.reset();
    walk.sort(RevSort.TOPO);
    walk.sort(RevSort.COMMIT_TIME_DESC, true);
    walk.sort(RevSort.REVERSE, true);
    walk.markStart(walk.parseCommit(tip));
    for (ObjectId commit : excluded) {
      walk.markUninteresting(walk.parseCommit(commit));
    }
    List<RevCommit> listed = new ArrayList<>();
    for (RevCommit commit : walk) {
      walk.parseBody(commit);
      listed.add(RevCommit.parse(commit.getRawBuffer()));
    }
    return listed;
  }

  boolean contains(ObjectId tip, ObjectId commit) throws IOException {
    return log(commit, List.of(tip)).isEmpty();
  }

  /** Returns the commits that branches and tags point to. */
  List<ObjectId> tips() throws IOException {
    return repository.getRefDatabase().getRefsByPrefix("refs/heads/", "refs/tags/").stream()
        .map(Ref::getObjectId)
        .toList();
  }

  /** Returns the commit of a full ref name, or null if there is no such ref. */
  @Nullable RevCommit find(String ref) throws IOException {
    Ref found = repository.exactRef(ref);
    return found == null ? null : repository.parseCommit(found.getObjectId());
  }

  /** Moves a ref, or deletes it if the commit is null. */
  void update(String ref, @Nullable RevCommit commit) throws IOException {
    RefUpdate update = repository.updateRef(ref);
    update.setForceUpdate(true);
    if (commit != null) {
      update.setNewObjectId(commit);
    }
    RefUpdate.Result result = commit == null ? update.delete() : update.update();
    if (!Objects.equals(find(ref), commit)) {
      throw new IOException("cannot update " + ref + ": " + result);
    }
  }
}
