package dev.hookline.sink.clickhouse.internal.client;

/** The outcome of one attempt to insert a block. */
public sealed interface InsertOutcome {
  /** The block is in the table. This attempt or an earlier one wrote it. */
  record Written() implements InsertOutcome {}

  /**
   * The attempt failed. Whether the block is in the table depends on the kind.
   *
   * @param kind what to do next
   * @param code the server's error code; 0 if there is none
   * @param cause the client's exception
   */
  record Failed(FailureKind kind, int code, Throwable cause) implements InsertOutcome {}
}
