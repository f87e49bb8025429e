package dev.hookline.simulator.organisation;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** A simulated commit, which appears in no webhook until it is pushed. */
public final class SimulatedCommit {

  /** The format of commit times in push webhooks, which include the author's UTC offset. */
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssxxx").withZone(ZoneOffset.ofHours(2));

  final User author;
  final List<String> files;
  String message;
  int additions;
  int deletions;

  private final String sha;
  private final Instant authoredAt;
  private boolean pushed;

  SimulatedCommit(String sha, User author, Instant authoredAt, List<String> files) {
    this.sha = sha;
    this.author = author;
    this.authoredAt = authoredAt;
    this.files = files;
    this.message = files.isEmpty() ? "Change nothing" : "Change " + files.get(0);
    lines(10 * files.size(), 2 * files.size());
  }

  /** Sets the commit message. By default, the message names the first changed file. */
  public SimulatedCommit message(String newMessage) {
    message = newMessage;
    return this;
  }

  /** Sets the changed lines, by default 10 added and 2 deleted for each file. */
  public SimulatedCommit lines(int added, int deleted) {
    additions = added;
    deletions = deleted;
    return this;
  }

  /** Returns the id: 40 hexadecimal digits. */
  public String sha() {
    return sha;
  }

  /** Returns a copy of this commit with another SHA, as a rebase creates. */
  SimulatedCommit copy(String newSha) {
    return new SimulatedCommit(newSha, author, authoredAt, files)
        .message(message)
        .lines(additions, deletions);
  }

  /**
   * Marks the commit as pushed, and returns its entry for a push webhook. The entry's {@code
   * distinct} field is true only for the commit's first push.
   */
  Json pushed(String repositoryUrl) {
    Json signature = author.signature();
    Json json =
        Json.of("id", sha, "distinct", !pushed, "message", message)
            .put("timestamp", TIME.format(authoredAt), "url", repositoryUrl + "/commit/" + sha)
            .put("author", signature, "committer", signature)
            .put("added", List.of(), "removed", List.of(), "modified", files);
    pushed = true;
    return json;
  }
}
