package dev.hookline.clients.flink;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * How a stop with a savepoint has ended.
 *
 * @param end which of three ends it was
 * @param text where the savepoint is, or what Flink said
 */
public record SavepointOutcome(End end, String text) {

  /** Flink's word for a savepoint that was made, by a job that has not stopped with it. */
  private static final String MADE_AND_NOT_STOPPED = "StopWithSavepointStoppingException";

  /** The ends of a stop with a savepoint. */
  public enum End {
    /** The savepoint is complete and the job has stopped. */
    STOPPED,
    /** No savepoint was made, and the job goes on. */
    FAILED,
    /** Nothing is known in time: a savepoint may be there, and the job may have stopped. */
    UNKNOWN
  }

  /** The outcome of a completed operation, as Flink describes it. */
  static SavepointOutcome of(JsonNode operation) {
    if (operation.path("location").isTextual()) {
      return new SavepointOutcome(End.STOPPED, operation.path("location").asText());
    }
    String said = operation.toString();
    return new SavepointOutcome(
        said.contains(MADE_AND_NOT_STOPPED) ? End.UNKNOWN : End.FAILED, said);
  }
}
