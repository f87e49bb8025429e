package dev.hookline.outbox;

import static dev.hookline.outbox.OutboxDatabase.column;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** Inserts messages into the outbox table, and records when each alert rule became active. */
public final class Outbox {
  /** The total size of message bodies at which a caller should end a batch of inserts. */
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

  public Outbox(OutboxDatabase database) {
    this.database = database;
  }

  /** Returns the connection pool, which the caller closes. */
  public OutboxDatabase database() {
    return database;
  }

  /**
   * Inserts and commits messages in the given order. A message is ignored if its id is already in
   * the table, or if one of its {@linkplain Message#onceKeys deduplication keys} was seen before.
   * Even an ignored message's keys are recorded as seen.
   *
   * @return the number of inserted messages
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

  /**
   * Returns when an alert rule became active for a destination and an organisation. The first call
   * records the current time, which is kept until {@link #stopRule}.
   */
  public Instant startRule(String rule, String destination, String org) {
    return database
        .query(START_RULE, row -> row.getTimestamp(1).toInstant(), rule, destination, org)
        .get(0);
  }

  /** Deletes the times that {@link #startRule} recorded for an alert rule that was turned off. */
  public void stopRule(String rule) {
    database.update("DELETE FROM outbox_rule_starts WHERE rule = ?", rule);
  }

  /** Replaces NUL characters by spaces, because PostgreSQL's text type cannot hold them. */
  static String withoutNul(String text) {
    return text.replace('\0', ' ');
  }
}
