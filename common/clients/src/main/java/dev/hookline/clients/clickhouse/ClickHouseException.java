package dev.hookline.clients.clickhouse;

import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import org.jspecify.annotations.Nullable;

/** A statement has no result: ClickHouse is unreachable, timed out, or rejected it. */
public final class ClickHouseException extends HooklineException {

  private static final long serialVersionUID = 1L;

  private final boolean rejected;

  private ClickHouseException(String message, boolean rejected, @Nullable Throwable cause) {
    super(ExitCode.ERROR, message, cause);
    this.rejected = rejected;
  }

  /** Reports the server's error for a statement. */
  static ClickHouseException rejected(String error) {
    return new ClickHouseException("ClickHouse rejected the query: " + error, true, null);
  }

  /** Reports any other reason why there is no result. */
  static ClickHouseException unavailable(String message, @Nullable Throwable cause) {
    return new ClickHouseException(message, false, cause);
  }

  /** Returns true if the server authenticated the user and then rejected the statement. */
  public boolean isRejected() {
    return rejected;
  }
}
