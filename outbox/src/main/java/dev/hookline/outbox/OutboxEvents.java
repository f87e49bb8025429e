package dev.hookline.outbox;

/** Tells whether the outbox holds webhook events that may not have reached Kafka yet. */
public final class OutboxEvents {

  /** Selects any unsent event. Failed events count too, because an operator may retry them. */
  private static final String ANY =
      "SELECT FROM outbox WHERE destination = ? AND state NOT IN ('sent', 'dropped') LIMIT 1";

  private OutboxEvents() {}

  /**
   * Returns true if the outbox holds an unsent event, or if it cannot be read. Returns false if no
   * outbox is configured.
   */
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
