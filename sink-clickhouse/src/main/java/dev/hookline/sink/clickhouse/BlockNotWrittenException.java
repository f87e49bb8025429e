package dev.hookline.sink.clickhouse;

import java.io.IOException;

/**
 * Thrown if the server rejects a block, or if the retry budget runs out. The job fails, but no row
 * is lost.
 *
 * <p>The message is a single line. The client's exception is attached as a suppressed exception
 * instead of a cause, so that Flink shows this one as the root cause of the failure.
 */
public final class BlockNotWrittenException extends IOException {
  private static final long serialVersionUID = 1L;

  private final int code;

  /**
   * Creates the exception.
   *
   * @param message names the block, the table, the last failure and the fix
   * @param code the server's error code; 0 if there is none
   */
  public BlockNotWrittenException(String message, int code, Throwable failure) {
    super(message);
    addSuppressed(failure);
    this.code = code;
  }

  /** Returns ClickHouse's error code, or 0 if the server sent none. */
  public int code() {
    return code;
  }
}
