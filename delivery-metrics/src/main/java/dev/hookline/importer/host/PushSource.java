package dev.hookline.importer.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Reads a repository's pushes and commits from its host, and emits pushes in the host's format. */
public interface PushSource {
  /**
   * A push to a branch.
   *
   * @param before the previous tip; all zeros if the push creates the branch, and empty if unknown
   * @param pusher the pusher's account in webhook format
   */
  record Push(
      String branch,
      Instant at,
      String before,
      String after,
      boolean created,
      boolean forced,
      JsonNode pusher) {}

  RepositoryStep repository();

  /** Returns the pushes to a branch, newest first, except those that delete the branch. */
  List<Push> pushes(String branch, Instant since);

  /** Lists a commit and its ancestors, newest first. Each page is requested when it is needed. */
  Stream<JsonNode> log(String head, Instant since);

  /**
   * Converts a commit from {@link #log} to the format of a push webhook, with its {@code parents}.
   */
  ObjectNode toPayload(JsonNode commit);

  /** Reads the paths that a commit changes. */
  List<String> files(String sha);

  /** Returns whether ClickHouse already has a push that moved the branch to this commit. */
  boolean isPushed(String branch, String sha);

  /** Emits a push with its commits, which are oldest first. */
  void emit(Push push, List<ObjectNode> commits);
}
