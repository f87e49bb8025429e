package dev.hookline.importer.git;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.model.Limits;
import dev.hookline.model.Placeholders;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.jgit.lib.ObjectId;

/**
 * What earlier imports of a repository have stored. It reads the objects, whose hashes outlast an
 * erasure and the retention of payloads.
 */
public final class StoredHistory {

  /** Whether each commit is stored as being on the default branch. */
  private final Map<String, Boolean> commits = new HashMap<>();

  /** The names of tags, by commit and epoch second. */
  private final Map<List<String>, Set<String>> tags = new HashMap<>();

  private String tip = "";

  private StoredHistory() {}

  /** Returns an empty history, for an import that cannot read ClickHouse. */
  public static StoredHistory unknown() {
    return new StoredHistory();
  }

  /** Reads a repository's history. The job must have written all accepted events. */
  public static StoredHistory read(ClickHouseClient clickHouse, String org, long repoId) {
    StoredHistory stored = new StoredHistory();
    String where = " WHERE org = '%s' AND source = 'git' AND repo_id = %s ".formatted(org, repoId);
    clickHouse.rows(
        "SELECT sha, max(on_default_branch) FROM commits" + where + "GROUP BY sha",
        row -> stored.commits.put(row.get(0).asText(), row.get(1).asBoolean()));
    clickHouse.rows(
        "SELECT name, sha, toUnixTimestamp(pushed_at) FROM tags"
            + where
            + "ORDER BY version DESC LIMIT 1 BY name",
        row ->
            stored
                .tags
                .computeIfAbsent(
                    List.of(row.get(1).asText(), row.get(2).asText()), key -> new HashSet<>())
                .add(row.get(0).asText()));
    clickHouse.rows(
        "SELECT after_sha FROM pushes" + where + "ORDER BY version DESC LIMIT 1",
        row -> stored.tip = row.get(0).asText());
    return stored;
  }

  boolean hasCommit(ObjectId commit, boolean onDefaultBranch) {
    Boolean stored = commits.get(commit.name());
    return stored != null && (stored || !onDefaultBranch);
  }

  boolean hasTag(GitTag tag) {
    String commit = tag.commit().name();
    String second = Long.toString(tag.at().getEpochSecond());
    return tags.getOrDefault(List.of(commit, second), Set.of()).stream()
        .anyMatch(name -> Placeholders.standsFor(name, Limits.id(tag.name())));
  }

  boolean hasTip(ObjectId commit) {
    return tip.equals(commit.name());
  }
}
