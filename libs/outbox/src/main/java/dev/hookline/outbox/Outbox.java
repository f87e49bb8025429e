package dev.hookline.outbox;

import static dev.hookline.outbox.OutboxDatabase.column;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;

/** Inserts messages. */
public record Outbox(OutboxDatabase database) {
  /** A caller ends a batch when its bodies reach this size. */
  public static final int BATCH_BYTES = 4 << 20;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String INSERT =
      """
      INSERT INTO outbox (
          id, org, rule, destination, subject, order_key, resolves, text, headers, body, caused_at, expires_at, due_at)
      SELECT id, org, rule, destination, subject, order_key, resolves, text, headers, body, caused_at, now() + expire,
          CASE WHEN order_key IS NULL THEN now() END
      FROM unnest(?::uuid[], ?::text[], ?::text[], ?::text[], ?::text[], ?::uuid[], ?::boolean[], ?::text[],
          ?::text[], ?::bytea[], ?::timestamptz[], ?::interval[])
          AS given (id, org, rule, destination, subject, order_key, resolves, text, headers, body, caused_at, expire)
      ON CONFLICT (id) DO NOTHING
      """;

  /**
   * Commits messages in their order. A message whose id is already in the table is ignored.
   *
   * @return how many were new
   */
  public int insert(List<Message> messages) {
    return database.update(
        INSERT,
        column(messages, Message::id),
        column(messages, Message::org),
        column(messages, Message::rule),
        column(messages, Message::destination),
        column(messages, message -> withoutNul(message.subject())),
        column(messages, Message::orderKey),
        column(messages, Message::resolves),
        column(messages, message -> withoutNul(message.text())),
        column(messages, message -> JSON.valueToTree(message.headers())),
        messages.stream().map(Message::body).toArray(byte[][]::new),
        column(messages, Message::causedAt),
        column(messages, Message::ttl));
  }

  /** Whether events of the gateway still wait for Kafka. */
  public boolean hasEvents() {
    return !database
        .query(
            "SELECT FROM outbox WHERE destination = ? AND due_at IS NOT NULL LIMIT 1",
            row -> true,
            Message.EVENTS)
        .isEmpty();
  }

  /** PostgreSQL's text cannot hold a NUL. */
  static String withoutNul(String text) {
    return text.replace('\0', ' ');
  }
}
