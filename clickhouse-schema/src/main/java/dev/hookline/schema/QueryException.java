package dev.hookline.schema;

/** ClickHouse gave no result: it is down, too slow, or refused the query. */
public final class QueryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  QueryException(String message, Throwable cause) {
    super(message, cause);
  }
}
