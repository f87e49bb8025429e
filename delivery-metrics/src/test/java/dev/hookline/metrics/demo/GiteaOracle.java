package dev.hookline.metrics.demo;

import static dev.hookline.metrics.demo.GiteaTeam.REPOSITORY;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Computes the expected results from git and Gitea's API alone, without Hookline. Times are epoch
 * seconds.
 */
final class GiteaOracle {

  record Release(String id, String tag, long publishedAt) {}

  /**
   * A merged pull request, or a direct commit.
   *
   * @param name the number of the pull request, or the hash of the commit
   * @param release the first release that contains the change
   */
  record Change(String name, long firstCommitAt, Optional<Release> release) {}

  private final GiteaServer gitea;
  private final GiteaTeam team;
  private final List<Release> releases = new ArrayList<>();

  GiteaOracle(GiteaServer gitea, GiteaTeam team) throws Exception {
    this.gitea = gitea;
    this.team = team;
    team.git("fetch", "--tags", "origin", "main", "refs/pull/*:refs/pull/*");
    for (JsonNode release : gitea.get(REPOSITORY + "/releases")) {
      releases.add(
          new Release(
              release.get("id").asText(),
              release.get("tag_name").asText(),
              seconds(release.get("published_at"))));
    }
  }

  List<JsonNode> pullRequests() throws Exception {
    return gitea.get(REPOSITORY + "/pulls?state=all").valueStream().toList();
  }

  List<JsonNode> mergedPullRequests() throws Exception {
    return pullRequests().stream().filter(request -> request.get("merged").asBoolean()).toList();
  }

  /** Returns the reviews of a pull request, oldest first. */
  List<JsonNode> reviews(JsonNode request) throws Exception {
    return gitea
        .get(REPOSITORY + "/pulls/" + request.get("number") + "/reviews")
        .valueStream()
        .toList();
  }

  List<Change> changes() throws Exception {
    List<Change> changes = new ArrayList<>();
    for (JsonNode request : mergedPullRequests()) {
      String number = request.get("number").asText();
      String commits = request.get("merge_base").asText() + "..refs/pull/" + number + "/head";
      changes.add(new Change(number, firstAuthorDate(commits), releaseOf(request)));
    }
    for (String sha : team.directCommits()) {
      changes.add(new Change(sha, firstAuthorDate(sha + "^!"), firstReleaseWith(sha)));
    }
    return changes;
  }

  Optional<Release> releaseOf(JsonNode request) {
    return request.get("merged").asBoolean()
        ? firstReleaseWith(request.get("merge_commit_sha").asText())
        : Optional.empty();
  }

  static long seconds(JsonNode time) {
    return OffsetDateTime.parse(time.asText()).toEpochSecond();
  }

  private Optional<Release> firstReleaseWith(String sha) {
    List<String> tags = team.git("tag", "--contains", sha).lines().toList();
    return releases.stream()
        .filter(release -> tags.contains(release.tag()))
        .min(Comparator.comparingLong(Release::publishedAt));
  }

  private long firstAuthorDate(String range) {
    return team.git("log", "--format=%at", range)
        .lines()
        .mapToLong(Long::parseLong)
        .min()
        .orElseThrow();
  }
}
