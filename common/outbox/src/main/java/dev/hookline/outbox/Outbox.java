package dev.hookline.outbox;

import static dev.hookline.outbox.OutboxDatabase.column;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Inserts messages. */
public final class Outbox {
  /** A caller ends a batch when its bodies reach this size. */
  public static final int BATCH_BYTES = 4 << 20;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String INSERT =
      """
      WITH new_keys AS (INSERT INTO outbox_once_keys SELECT unnest(?::uuid[]) ORDER BY 1 ON CONFLICT DO NOTHING RETURNING key)
      INSERT INTO outbox (
          id, org, rule, destination, subject, order_key, resolves, text, headers, body, caused_at, expires_at, due_at)
      SELECT id, org, rule, destination, subject, order_key, resolves, text, headers, body, caused_at, now() + expire,
          CASE WHEN order_key IS NULL THEN now() END
      FROM unnest(?::uuid[], ?::text[], ?::text[], ?::text[], ?::text[], ?::uuid[], ?::boolean[], ?::text[],
          ?::text[], ?::bytea[], ?::timestamptz[], ?::interval[])
          AS given (id, org, rule, destination, subject, order_key, resolves, text, headers, body, caused_at, expire)
      WHERE (SELECT count(*) FROM new_keys) = ?
      ON CONFLICT (id) DO NOTHING
      """;

  private static final String START_RULE =
      """
      INSERT INTO outbox_rule_starts (rule, destination, org) VALUES (?, ?, ?)
      ON CONFLICT (rule, destination, org) DO UPDATE SET started_at = outbox_rule_starts.started_at
      RETURNING started_at
      """;

  private final OutboxDatabase database;

  /** Uses the database, which the caller closes. */
  public Outbox(OutboxDatabase database) {
    this.database = database;
  }

  /** Returns the connection pool, which the caller closes. */
  public OutboxDatabase database() {
    return database;
  }

  /**
   * Commits messages in their order. A message whose id is already in the table is ignored. So is a
   * message with a known {@linkplain Message#onceKeys once key}; its other keys become known too.
   *
   * @return how many were new
   */
  public int insert(List<Message> messages) {
    if (messages.stream().allMatch(message -> message.onceKeys().isEmpty())) {
      return insert(messages, List.of());
    }
    return messages.stream()
        .mapToInt(message -> insert(List.of(message), message.onceKeys()))
        .sum();
  }

  private int insert(List<Message> messages, List<UUID> onceKeys) {
    return database.update(
        INSERT,
        column(onceKeys, key -> key),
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
        column(messages, Message::ttl),
        onceKeys.size());
  }

  /** Returns the time of the first call with these arguments since {@link #stopRule}. */
  public Instant startRule(String rule, String destination, String org) {
    return database
        .query(START_RULE, row -> row.getTimestamp(1).toInstant(), rule, destination, org)
        .get(0);
  }

  /** Forgets when a rule started, because it is off. */
  public void stopRule(String rule) {
    database.update("DELETE FROM outbox_rule_starts WHERE rule = ?", rule);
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
