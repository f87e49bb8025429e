package dev.hookline.facts;

import static dev.hookline.facts.Story.sha;

import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import dev.hookline.model.Tag;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds the objects that imports of a clone would send. Each step takes an hour, from the day
 * before a {@link Story} begins. A commit is written ten minutes before it is committed.
 */
final class ImportedClone {

  final List<ModelObject> objects = new ArrayList<>();
  private final long id;
  private Instant now = Instant.parse("2026-03-01T00:00:00Z");
  private boolean onDefaultBranch = true;

  ImportedClone(long id, String name) {
    this.id = id;
    objects.add(new Repository(next(), id, name, "main"));
  }

  void at(Instant time) {
    now = time;
  }

  void onDefaultBranch(boolean value) {
    onDefaultBranch = value;
  }

  void commit(String name, String message, String... parents) {
    add(name, message, now.plus(Duration.ofMinutes(50)), parents);
  }

  /** Cherry-picks a commit without a trailer. */
  void copy(String name, String originalName, String parent) {
    Commit original = find(originalName);
    add(name, original.subject(), original.authoredAt(), parent);
  }

  private Commit find(String name) {
    return TestObjects.only(Commit.class, objects).stream()
        .filter(commit -> commit.sha().equals(sha(name)))
        .findFirst()
        .orElseThrow();
  }

  private void add(String name, String message, Instant authoredAt, String... parents) {
    objects.add(
        new Commit(
            next(),
            id,
            sha(name),
            1,
            onDefaultBranch ? "main" : "",
            onDefaultBranch,
            now,
            true,
            authoredAt,
            "Ada",
            false,
            Mentions.subject(message),
            List.of(),
            Stream.of(parents).map(Story::sha).toList(),
            Mentions.parse(message)));
  }

  void tag(String name, String commit) {
    objects.add(new Tag(next(), id, name, sha(commit), now));
  }

  void lightweightTag(String name, String commit) {
    objects.add(new Tag(next(), id, name, sha(commit), find(commit).pushedAt()));
  }

  /** Ends an import, with the default branch at this commit. */
  void tip(String commit) {
    objects.add(
        new Push(
            next(),
            id,
            "main",
            false,
            true,
            now,
            "",
            sha(commit),
            false,
            false,
            false,
            false,
            "",
            false,
            0));
  }

  private Origin next() {
    now = now.plus(Duration.ofHours(1));
    return new Origin(TestObjects.ORG, "git", id + "-" + objects.size(), objects.size());
  }
}
