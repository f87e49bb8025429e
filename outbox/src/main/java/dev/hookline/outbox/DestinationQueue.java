package dev.hookline.outbox;

import static dev.hookline.outbox.OutboxDatabase.column;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The outbox messages of one destination, as a queue from which workers lease messages to send. Any
 * number of workers may use it at once, and all times come from PostgreSQL's clock.
 */
public final class DestinationQueue {
  private static final ObjectReader HEADERS = new ObjectMapper().readerForMapOf(String.class);

  private static final String LEASE =
      """
      WITH due AS MATERIALIZED (
          SELECT id, state, octet_length(body) AS size FROM outbox
          WHERE destination = ? AND due_at <= now() AND (state = 'sending' OR coalesce(expires_at > now(), true))
              AND NOT EXISTS (SELECT FROM outbox_disabled_destinations WHERE destination = ?)
          ORDER BY due_at LIMIT ? FOR UPDATE SKIP LOCKED)
      UPDATE outbox SET state = 'sending', lease = coalesce(lease, ?), due_at = now() + ?::interval
      FROM (SELECT *, sum(size) OVER (ROWS UNBOUNDED PRECEDING) - size AS bytes_before FROM due) AS taken
      WHERE outbox.id = taken.id AND bytes_before < ?
      RETURNING outbox.id, lease, subject, headers, body, coalesce(caused_at, created_at) AS since, attempts,
          taken.state = 'sending' AS abandoned
      """;

  private static final String RECORD_ATTEMPTS =
      """
      UPDATE outbox SET state = attempt.state, lease = NULL, attempts = attempts + 1,
          due_at = CASE attempt.state WHEN 'pending' THEN now() + delay WHEN 'held' THEN 'infinity' END,
          history = outbox_add_history(history, result, detail)
      FROM unnest(?::uuid[], ?::uuid[], ?::text[], ?::interval[], ?::text[], ?::text[])
          AS attempt (id, lease, state, delay, result, detail)
      WHERE outbox.id = attempt.id AND outbox.lease = attempt.lease
      """;

  private static final String DROP_RESOLVED =
      """
      UPDATE outbox SET state = 'dropped', due_at = NULL, history = outbox_add_history(history, 'dropped', 'already resolved')
      WHERE destination = ? AND due_at IS NOT NULL AND state IN ('pending', 'held') AND NOT resolves AND EXISTS (
          SELECT FROM outbox AS later WHERE later.resolves AND later.order_key = outbox.order_key AND later.seq > outbox.seq)
      """;

  /**
   * The outcome of one attempt to send a message, and the message's new state.
   *
   * @param delay the time until the next attempt, if the new state is {@code PENDING}
   * @param result the outcome in one word, for the message's history of attempts
   */
  public record Attempt(
      LeasedMessage message, MessageState state, Duration delay, String result, String detail) {}

  private final OutboxDatabase database;
  private final String destination;

  /** Creates the queue of a destination. The caller closes the database. */
  public DestinationQueue(OutboxDatabase database, String destination) {
    this.database = database;
    this.destination = destination;
  }

  public String destination() {
    return destination;
  }

  /**
   * Leases the messages that are due, which marks them as sending. The result may include
   * {@linkplain LeasedMessage#abandoned abandoned} messages, whose earlier lease expired without an
   * outcome. The caller must not send abandoned messages. They keep their old lease token, so that
   * the earlier worker can still record a late response.
   *
   * @param maxBytes no more messages are leased once their bodies add up to this size
   * @param duration the lease duration; after it another worker may take the messages
   */
  public List<LeasedMessage> lease(int maxCount, long maxBytes, Duration duration) {
    return database.query(
        LEASE,
        row ->
            new LeasedMessage(
                row.getObject("id", UUID.class),
                row.getObject("lease", UUID.class),
                row.getString("subject"),
                HEADERS.readValue(row.getString("headers")),
                row.getBytes("body"),
                row.getTimestamp("since").toInstant(),
                row.getInt("attempts"),
                row.getBoolean("abandoned")),
        destination,
        destination,
        maxCount,
        UUID.randomUUID(),
        duration.toString(),
        maxBytes);
  }

  /**
   * Records the outcomes of send attempts. It is idempotent, because only the first outcome of each
   * lease counts.
   */
  public void recordAttempts(List<Attempt> attempts) {
    // An event is deleted once Kafka has acknowledged it. No row is needed to prevent a second
    // send, because the job drops duplicates.
    Predicate<Attempt> isSentEvent =
        attempt -> destination.equals(Message.EVENTS) && attempt.state() == MessageState.SENT;
    List<Attempt> deleted = attempts.stream().filter(isSentEvent).toList();
    if (!deleted.isEmpty()) {
      Object ids = column(deleted, attempt -> attempt.message().id());
      database.update("DELETE FROM outbox WHERE id = ANY (?::uuid[])", ids);
    }
    List<Attempt> updated = attempts.stream().filter(isSentEvent.negate()).toList();
    if (!updated.isEmpty()) {
      database.update(
          RECORD_ATTEMPTS,
          column(updated, attempt -> attempt.message().id()),
          column(updated, attempt -> attempt.message().lease()),
          column(updated, Attempt::state),
          column(updated, Attempt::delay),
          column(updated, Attempt::result),
          column(updated, attempt -> Outbox.withoutNul(attempt.detail())));
    }
  }

  /**
   * Drops unsent alerts that are obsolete because their "resolved" message is already queued, and
   * returns whether it dropped any. One call drops at most the first unsent message of each {@link
   * Message#orderKey}.
   */
  public boolean dropResolved() {
    return database.update(DROP_RESOLVED, destination) > 0;
  }

  /** Stops all sending to this destination until an operator retries one of its messages. */
  public void disable() {
    database.update(
        "INSERT INTO outbox_disabled_destinations VALUES (?) ON CONFLICT DO NOTHING", destination);
  }
}
