package dev.hookline.provider;

import dev.hookline.model.ChangedPaths;
import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Push;
import dev.hookline.model.Tag;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.JsonValue;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads a push event in the format that the git hosts have in common, and returns the push with its
 * commits or its tag.
 */
public final class PushReader {
  /**
   * The field that is true in the imported push of a tag whose time is unknown. Such a push has the
   * time of the tagged commit, and is replaced by any other push of that tag.
   */
  public static final String UNDATED = "hookline_undated";

  /** The payload paths to read for a push, apart from the {@code commits} array. */
  public static final List<String> PATHS =
      List.of("ref", "before", "after", "created", "deleted", "forced", "ref_protected", UNDATED);

  private static final String COMMITS = "commits";
  private static final List<String> COMMIT_PATHS =
      List.of("id", "distinct", "timestamp", "message", "added", "removed", "modified", "parents");
  private static final String BRANCHES = "refs/heads/";
  private static final String TAGS = "refs/tags/";

  /**
   * The values of a push that each provider reads from different fields.
   *
   * @param taggedCommit the commit of a pushed tag; empty if unknown. For an annotated tag, {@code
   *     after} is the tag object and not the commit.
   * @param commitCount the number of pushed commits if the payload's {@code commits} array may be
   *     truncated; otherwise 0
   * @param author reads the author of a listed commit; the login is empty if the commit has no
   *     author
   */
  public record Details(
      Instant pushedAt,
      String defaultBranch,
      String taggedCommit,
      long commitCount,
      Function<Fields, Actor> author) {}

  private PushReader() {}

  /**
   * Adds the {@code commits} array to the fields to read.
   *
   * @param authorPaths the fields of each commit that {@link Details#author} reads
   */
  public static PathTree withCommits(PathTree tree, String... authorPaths) {
    return tree.withElements(
        COMMITS,
        Stream.concat(COMMIT_PATHS.stream(), Stream.of(authorPaths)).toList(),
        commit -> !commit.string("id").isEmpty());
  }

  /**
   * Returns the push, followed by its commits or its tag. Returns an empty list if the event names
   * no repository, or if the ref is neither a branch nor a tag.
   */
  public static List<ModelObject> read(ParsedEvent event, Details details) {
    Fields fields = event.fields();
    String ref = fields.text("ref");
    boolean isTag = ref.startsWith(TAGS);
    if (event.repoId() == 0 || !(isTag || ref.startsWith(BRANCHES))) {
      return List.of();
    }
    String beforeSha = fields.string("before");
    String afterSha = fields.string("after");
    Actor pusher = event.subject().actor();
    boolean isUndated = isTag && fields.isTrue(UNDATED);
    Push push =
        new Push(
            isUndated ? event.provisional(details.pushedAt()) : event.earliest(details.pushedAt()),
            event.repoId(),
            /* ref= */ ref.substring((isTag ? TAGS : BRANCHES).length()),
            isTag,
            /* onDefaultBranch= */ ref.equals(BRANCHES + details.defaultBranch()),
            details.pushedAt(),
            /* beforeSha= */ isZero(beforeSha) ? "" : beforeSha,
            /* afterSha= */ isZero(afterSha) ? "" : afterSha,
            fields.isTrue("created") || isZero(beforeSha),
            fields.isTrue("deleted") || isZero(afterSha),
            fields.isTrue("forced"),
            /* unprotected= */ fields.kind("ref_protected") == JsonValue.Kind.FALSE,
            pusher.id(),
            /* pusherIsBot= */ pusher.kind() == ActorKind.BOT,
            Math.max(details.commitCount(), fields.count(COMMITS)));
    List<ModelObject> objects = new ArrayList<>(List.of(push));
    if (!isTag) {
      List<Fields> commits = oldestFirst(fields.elements(COMMITS), beforeSha, afterSha);
      for (int i = 0; i < commits.size(); i++) {
        Fields commit = commits.get(i);
        objects.add(commit(push, commit, details.author().apply(commit), i + 1, commits.size()));
      }
    } else if (!push.deleted() && !details.taggedCommit().isEmpty()) {
      objects.add(
          new Tag(
              push.origin(),
              push.repoId(),
              push.ref(),
              details.taggedCommit(),
              push.pushedAt(),
              isUndated));
    }
    return objects;
  }

  /**
   * Returns an {@link EventKey} for each commit of a push. {@code hookline import} may group the
   * commits into pushes differently, so it must recognise a push that ends at any of them.
   */
  public static List<EventKey> importKeys(String prefix, Fields fields) {
    String ref = fields.text("ref");
    String after = fields.string("after");
    if (ref.isEmpty() || after.isEmpty()) {
      return List.of();
    }
    String branch = prefix + ":" + EventKey.digest(ref) + ":";
    return Stream.concat(
            Stream.of(after), fields.elements(COMMITS).stream().map(commit -> commit.string("id")))
        .distinct()
        .map(sha -> new EventKey(branch + sha, 0))
        .toList();
  }

  /**
   * Returns the pushed commits, oldest first. The test deliveries of some git hosts list the newest
   * commit first, and include the branch's previous head ({@code beforeSha}), which is removed.
   */
  private static List<Fields> oldestFirst(List<Fields> listed, String beforeSha, String afterSha) {
    List<Fields> commits = new ArrayList<>(listed);
    if (!beforeSha.equals(afterSha)) {
      commits.removeIf(commit -> commit.string("id").equals(beforeSha));
    }
    if (!commits.isEmpty() && commits.get(0).string("id").equals(afterSha)) {
      Collections.reverse(commits);
    }
    return commits;
  }

  private static Commit commit(Push push, Fields fields, Actor author, int position, int commits) {
    ChangedPaths paths = new ChangedPaths(commits);
    fields.forEachString("added", paths::add);
    fields.forEachString("removed", paths::add);
    fields.forEachString("modified", paths::add);
    String message = fields.text("message");
    return new Commit(
        push.origin(),
        push.repoId(),
        /* sha= */ fields.string("id"),
        position,
        /* branch= */ push.ref(),
        push.onDefaultBranch(),
        push.pushedAt(),
        /* isNew= */ fields.kind("distinct") != JsonValue.Kind.FALSE,
        /* authoredAt= */ fields.time("timestamp").orElse(push.pushedAt()),
        author.login(),
        /* authorIsBot= */ author.login().isEmpty()
            ? push.pusherIsBot()
            : author.kind() == ActorKind.BOT,
        Mentions.subject(message),
        paths.toList(),
        fields.strings("parents").stream().filter(sha -> !sha.isEmpty() && !isZero(sha)).toList(),
        Mentions.parse(message));
  }

  /** Returns whether a SHA is all zeros, which is how git names a ref that does not exist. */
  private static boolean isZero(String sha) {
    return !sha.isEmpty() && sha.chars().allMatch(digit -> digit == '0');
  }
}
