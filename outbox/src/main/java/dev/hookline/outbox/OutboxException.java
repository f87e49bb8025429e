package dev.hookline.outbox;

/**
 * Thrown if PostgreSQL is down, too slow, or rejected a statement. The statement may still have
 * been committed.
 */
public final class OutboxException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  OutboxException(String message, Throwable cause) {
    super(message, cause);
  }
}
