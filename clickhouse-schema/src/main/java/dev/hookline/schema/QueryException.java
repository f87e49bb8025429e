package dev.hookline.schema;

/** A query failed: ClickHouse is unreachable, timed out or rejected it. */
public final class QueryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  QueryException(String message, Throwable cause) {
    super(message, cause);
  }
}
