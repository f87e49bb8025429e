package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import java.io.IOException;

/** Thrown if a query fails or times out. */
public final class QueryFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final FailureKind kind;
  private final int code;

  /** Wraps a classified failure. */
  public QueryFailedException(Failed failed) {
    super(failed.cause().getMessage(), failed.cause());
    this.kind = failed.kind();
    this.code = failed.code();
  }

  /** Converts this failure to the outcome of an insert. */
  Failed asOutcome() {
    return new Failed(kind, code, this);
  }

  /** What to do next. */
  public FailureKind kind() {
    return kind;
  }

  /** The server's error code; 0 if there is none. */
  public int code() {
    return code;
  }
}
