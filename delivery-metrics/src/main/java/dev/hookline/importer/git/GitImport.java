package dev.hookline.importer.git;

import static dev.hookline.clients.JsonObjects.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.ProgressListener;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentHash;
import dev.hookline.provider.git.GitProvider;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.jgit.lib.ObjectId;

/**
 * Imports a local clone. It first sends the commits of the default branch and of the tags, and then
 * the tags and the branch's tip, so that an interrupted import leaves no deployment without its
 * commits.
 */
public final class GitImport {

  /**
   * Maximum size of an event's body. It is small enough for Hookline to store the payload, and for
   * the event to fit into the lowest allowed {@code kafka.maxRecordSize}.
   */
  private static final int MAX_BODY_BYTES = 890 * 1024;

  private final GitClone git;
  private final String org;
  private final Consumer<OutgoingDelivery> gateway;
  private final Consumer<String> warnings;
  private final ProgressListener progress;

  /**
   * Creates the import of one clone.
   *
   * @param org the organisation in Hookline
   * @param gateway sends a delivery, and blocks until the gateway has accepted it
   * @param warnings receives each skipped tag
   * @param progress receives the current step
   */
  public GitImport(
      GitClone git,
      String org,
      Consumer<OutgoingDelivery> gateway,
      Consumer<String> warnings,
      ProgressListener progress) {
    this.git = git;
    this.org = org;
    this.gateway = gateway;
    this.warnings = warnings;
    this.progress = progress;
  }

  /**
   * The numbers of commits and tags in the clone, and how many of them were sent.
   *
   * @param tagTimes the time of each tag, by name
   */
  public record Result(
      int commits,
      int sentCommits,
      Map<String, Instant> tagTimes,
      int sentTags,
      int lightweightTags) {
    public int tags() {
      return tagTimes.size();
    }
  }

  /**
   * Sends the commits and tags that are not stored yet.
   *
   * @param now the time of the event that lists the tags and the default branch's tip. If a tag or
   *     the branch has moved, the event with the latest time wins.
   */
  public Result run(StoredHistory stored, Instant now) throws IOException {
    try (CommitReader reader = new CommitReader(git.repository())) {
      progress.accept("reading the history");
      List<GitTag> tags = GitTag.all(git.repository(), reader, warnings);
      List<ObjectId> onBranch = reader.newAncestors(git.tip());
      List<ObjectId> onlyInTags = new ArrayList<>();
      for (GitTag tag : tags) {
        onlyInTags.addAll(reader.newAncestors(tag.commit()));
      }
      if (!git.isRewritten() && stored.isUnrelatedTo(onBranch.stream())) {
        throw HooklineException.error(
            ("the branch %s has none of the commits that were imported from the URL of %s. If this"
                    + " is another repository, give it a URL of its own with --url. If the history was rewritten, add --rewritten")
                .formatted(git.branch(), git.remote().name()));
      }
      int sent =
          sendCommits(reader, stored, onBranch, /* onDefaultBranch= */ true)
              + sendCommits(reader, stored, onlyInTags, /* onDefaultBranch= */ false);
      List<GitTag> newTags = tags.stream().filter(tag -> !stored.hasTag(tag)).toList();
      if (!newTags.isEmpty() || !stored.hasTip(git.tip())) {
        sendRefs(newTags, now.truncatedTo(ChronoUnit.MILLIS));
      }
      int lightweight = (int) tags.stream().filter(tag -> !tag.isAnnotated()).count();
      Map<String, Instant> tagTimes = new TreeMap<>();
      tags.forEach(tag -> tagTimes.put(tag.name(), tag.at()));
      return new Result(
          onBranch.size() + onlyInTags.size(), sent, tagTimes, newTags.size(), lightweight);
    }
  }

  /** Sends the missing commits, and returns their number. */
  private int sendCommits(
      CommitReader reader, StoredHistory stored, List<ObjectId> commitIds, boolean onDefaultBranch)
      throws IOException {
    List<ObjectId> missing =
        commitIds.stream().filter(commit -> !stored.hasCommit(commit, onDefaultBranch)).toList();
    int sent = 0;
    for (List<ObjectId> batch : CommitBatcher.of(missing)) {
      progress.accept(sent + " of " + missing.size() + " commits sent", sent, missing.size());
      List<ObjectNode> commits = new ArrayList<>();
      for (ObjectId commit : batch) {
        commits.add(reader.read(commit, onDefaultBranch));
      }
      send(GitProvider.COMMITS, commits, part -> object("at", oldest(part), "commits", part));
      sent += batch.size();
    }
    return sent;
  }

  private static String oldest(List<ObjectNode> commits) {
    return Collections.min(
        commits.stream().map(commit -> commit.get("committed_at").asText()).toList());
  }

  private void sendRefs(List<GitTag> tags, Instant now) {
    send(
        GitProvider.REFS,
        tags.stream()
            .map(
                tag ->
                    object("name", tag.name(), "sha", tag.commit().name(), "at", tag.at())
                        .put("lightweight", !tag.isAnnotated()))
            .toList(),
        part -> object("at", now, "tip", git.tip().name(), "tags", part));
  }

  /**
   * Sends commits or tags as one event, or as several if the payload would be too large for
   * Hookline to store. A rebuild of the tables needs the stored payloads.
   */
  private void send(
      String type, List<ObjectNode> elements, Function<List<ObjectNode>, ObjectNode> fields) {
    ObjectNode repository =
        object(
            "id", git.remote().id(), "name", git.remote().name(), "default_branch", git.branch());
    ObjectNode event =
        object("type", type, "repository", repository).setAll(fields.apply(elements));
    byte[] body = event.toString().getBytes(UTF_8);
    int size = elements.size();
    if (size > CommitBatcher.MAX_SIZE || (size > 1 && body.length > MAX_BODY_BYTES)) {
      send(type, elements.subList(0, size / 2), fields);
      send(type, elements.subList(size / 2, size), fields);
    } else {
      gateway.accept(
          new OutgoingDelivery(
              GitProvider.NAME, org, type, ContentHash.of(body), "", "application/json", body));
    }
  }
}
