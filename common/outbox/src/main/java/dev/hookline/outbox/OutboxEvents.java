package dev.hookline.outbox;

/** Tells whether the outbox has accepted events, which Kafka may not have yet. */
public final class OutboxEvents {

  /** Includes failed events, which an operator may send later. */
  private static final String ANY =
      "SELECT FROM outbox WHERE destination = ? AND state NOT IN ('sent', 'dropped') LIMIT 1";

  private OutboxEvents() {}

  /** Returns false if there is no outbox or it has no event, and true if it cannot be read. */
  public static boolean mayExist(OutboxConfig config) {
    if (config.url().isEmpty()) {
      return false;
    }
    try (OutboxDatabase database = new OutboxDatabase(config)) {
      return mayExist(database);
    }
  }

  /** Like {@link #mayExist(OutboxConfig)}, with a pool that the caller closes. */
  public static boolean mayExist(OutboxDatabase database) {
    try {
      return !database.query(ANY, row -> true, Message.EVENTS).isEmpty();
    } catch (OutboxException e) {
      return true;
    }
  }
}
