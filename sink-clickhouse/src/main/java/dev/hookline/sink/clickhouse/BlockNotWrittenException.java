package dev.hookline.sink.clickhouse;

import java.io.IOException;

/**
 * Thrown if the server rejects a block or the retry budget is exhausted. The job fails, and no row
 * is lost.
 *
 * <p>The message is one line, and the exception is the root cause of the job's failure. The
 * client's exception is attached as a suppressed one.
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

  /** The server's error code; 0 if there is none. */
  public int code() {
    return code;
  }
}
