package dev.hookline.metrics.demo;

import static dev.hookline.standalone.system.RunningStack.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.standalone.servers.launch.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A team that works in a private repository of a real Gitea, through git and the API. */
final class GiteaTeam {

  static final String REPOSITORY = "/repos/acme/shop";

  private final GiteaServer gitea;
  private final Path clone;
  private final List<String> directCommits = new ArrayList<>();
  private final Map<Long, Long> responseTimesByReviewId = new HashMap<>();
  private int files;

  GiteaTeam(GiteaServer gitea, Path clone) throws Exception {
    this.gitea = gitea;
    this.clone = Files.createDirectories(clone);
    gitea.post("/orgs", Map.of("username", "acme"));
    gitea.post("/orgs/acme/repos", Map.of("name", "shop", "private", true));
    gitea.patch(
        REPOSITORY, Map.of("has_pull_requests", true, "allow_fast_forward_only_merge", true));
    git("init", "--initial-branch=main");
    git("config", "user.name", GiteaServer.AUTHOR);
    git("config", "user.email", GiteaServer.AUTHOR + "@example.com");
    git("remote", "add", "origin", gitea.cloneUrl("acme/shop"));
  }

  void createMain() throws IOException {
    push(1);
    await("Gitea to process the first push")
        .atMost(TIMEOUT)
        .until(() -> !gitea.get(REPOSITORY).get("empty").asBoolean());
  }

  /**
   * Pushes new commits, authored an hour apart, to the current branch, and returns their hashes.
   */
  List<String> push(int commits) throws IOException {
    List<String> shas = new ArrayList<>();
    for (int hoursAgo = commits; hoursAgo > 0; hoursAgo--) {
      String file = "file-" + ++files;
      Files.writeString(clone.resolve(file), file);
      long written = Instant.now().minus(Duration.ofHours(hoursAgo)).getEpochSecond();
      git("add", file);
      git("commit", "--message=Add " + file, "--date=" + written + " +0200");
      shas.add(git("rev-parse", "HEAD"));
    }
    git("push", "origin", "HEAD");
    return shas;
  }

  void pushToMain(int commits) throws IOException {
    branchFromMain("main");
    directCommits.addAll(push(commits));
  }

  List<String> directCommits() {
    return List.copyOf(directCommits);
  }

  /** Opens a pull request from a new branch, and returns its path in the API. */
  String open(String title, int commits) throws Exception {
    String branch = "topic-" + files;
    branchFromMain(branch);
    push(commits);
    Map<String, ?> request = Map.of("base", "main", "head", branch, "title", title);
    return REPOSITORY + "/pulls/" + gitea.post(REPOSITORY + "/pulls", request).get("number");
  }

  void review(String pullRequest, String verdict) throws Exception {
    awaitNextSecond();
    JsonNode review =
        gitea.request(
            GiteaServer.REVIEWER,
            "POST",
            pullRequest + "/reviews",
            Map.of("event", verdict, "body", "A review"));
    responseTimesByReviewId.put(review.get("id").asLong(), Instant.now().getEpochSecond());
    awaitNextSecond();
  }

  /** Returns the Unix second in which Gitea confirmed a review. */
  long confirmedAt(JsonNode review) {
    return responseTimesByReviewId.get(review.get("id").asLong());
  }

  /**
   * Merges a pull request. It retries, because Gitea refuses a merge while it still checks for
   * conflicts.
   */
  void merge(String pullRequest, String style) {
    awaitActivity(git("rev-parse", "HEAD"));
    Map<String, ?> merge = Map.of("Do", style, "delete_branch_after_merge", true);
    await("the merge")
        .atMost(TIMEOUT)
        .untilAsserted(() -> gitea.post(pullRequest + "/merge", merge));
  }

  void pushAnnotatedTag(String tag, String revision) {
    git("fetch");
    git("tag", "--message=" + tag, tag, revision);
    git("push", "origin", tag);
    awaitActivity("refs/tags/" + tag);
  }

  /** Publishes a release. If the tag does not exist, Gitea creates it at the tip of main. */
  void release(String tag) throws Exception {
    awaitNextSecond();
    gitea.post(
        REPOSITORY + "/releases", Map.of("tag_name", tag, "name", tag, "target_commitish", "main"));
  }

  /** Runs git in the clone, without the user's settings, and returns its output. */
  String git(String... arguments) {
    List<String> command =
        new ArrayList<>(List.of("env", "-i", "PATH=" + System.getenv("PATH"), "git"));
    command.addAll(List.of(arguments));
    CommandOutput output = CommandOutput.of(clone, TIMEOUT, command);
    assertThat(output.exitCode()).as("%s: %s", command, output.text()).isZero();
    return output.text();
  }

  /**
   * Waits until the activity feed contains the text. Gitea processes a push in the background, and
   * a merge or release before that would change the push's webhook.
   */
  private void awaitActivity(String text) {
    await("an activity with " + text)
        .atMost(TIMEOUT)
        .until(() -> gitea.get(REPOSITORY + "/activities/feeds").toString().contains(text));
  }

  private void branchFromMain(String branch) {
    git("fetch");
    git("checkout", "-B", branch, "origin/main");
  }

  /**
   * Waits for the next second. Gitea's times are whole seconds, so a mix-up of two steps within one
   * second would go unnoticed.
   */
  private static void awaitNextSecond() {
    long second = Instant.now().getEpochSecond();
    await().atMost(TIMEOUT).until(() -> Instant.now().getEpochSecond() > second);
  }
}
