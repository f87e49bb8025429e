package dev.hookline.schema;

import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseException;

/** A migration failed validation or execution. */
public final class MigrationException extends HooklineException {
  private static final long serialVersionUID = 1L;

  /** For a validation error: nothing was changed. */
  public MigrationException(String message) {
    super(ExitCode.ERROR, message, null);
  }

  /** For a failed statement. */
  public MigrationException(String message, Throwable cause) {
    super(ExitCode.ERROR, message, cause);
  }

  /** Returns whether the user lacks a privilege. */
  public boolean isAccessDenied() {
    return getCause() instanceof ClickHouseException cause
        && cause.code() == ClickHouseException.ACCESS_DENIED;
  }
}
