package dev.hookline.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, retries and drops outbox messages for operators, and removes old messages. */
public final class OutboxAdmin {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String LIST =
      """
      SELECT to_json(message) FROM (
          SELECT id, org, rule, destination, subject, text, state, attempts, history,
              to_char(created_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"') AS created_at,
              CASE state WHEN 'pending' THEN to_char(due_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"') END AS due_at
          FROM outbox
          WHERE id = coalesce(?::uuid, id) AND org = coalesce(?, org)
              AND destination = coalesce(?, destination) AND state = coalesce(?, state)
          ORDER BY seq DESC LIMIT ?) AS message
      """;
  private static final String LIST_OF_RULES =
      """
      SELECT to_json(message) FROM (
          SELECT id, org, rule, destination, subject, text, state, attempts, history,
              to_char(created_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"') AS created_at,
              CASE state WHEN 'pending' THEN to_char(due_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"') END AS due_at
          FROM outbox WHERE rule <> '' ORDER BY seq DESC LIMIT ?) AS message
      """;

  private static final String RETRY =
      """
      WITH retried AS (
          UPDATE outbox SET state = 'pending', attempts = 0, history = outbox_add_history(history, 'retried', 'by an operator'),
              due_at = CASE WHEN order_key IS NULL THEN now() END,
              expires_at = CASE WHEN expires_at IS NOT NULL THEN greatest(expires_at, now() + interval '6 hours') END
          WHERE state IN ('pending', 'held', 'failed') AND id = coalesce(?::uuid, id) AND org = coalesce(?, org)
              AND destination = coalesce(?, destination) AND state = coalesce(?, state)
          RETURNING destination),
      enabled AS (DELETE FROM outbox_disabled_destinations WHERE destination IN (SELECT destination FROM retried))
      SELECT count(*) FROM retried
      """;

  private static final String DROP =
      """
      UPDATE outbox SET state = 'dropped', due_at = NULL, history = outbox_add_history(history, 'dropped', 'by an operator')
      WHERE state IN ('pending', 'held', 'failed') AND rule <> '' AND id = coalesce(?::uuid, id) AND org = coalesce(?, org)
          AND destination = coalesce(?, destination) AND state = coalesce(?, state)
      """;

  private static final String EXPIRE =
      """
      UPDATE outbox SET state = 'failed', due_at = NULL, lease = NULL, history = outbox_add_history(history, 'expired', '')
      WHERE id = ANY (ARRAY(
          SELECT id FROM outbox WHERE state IN ('pending', 'sending') AND expires_at <= now()
              AND (state = 'pending' OR due_at < now()) LIMIT 10000 FOR UPDATE SKIP LOCKED))
      """;

  /**
   * Deletes the sent, dropped and failed messages of alert rules after 30 days. Rules do not report
   * anything that old, so the rows are no longer needed for deduplication. A message without {@code
   * caused_at} has no such age limit, and is kept.
   */
  private static final String PURGE =
      """
      DELETE FROM outbox WHERE id = ANY (ARRAY(
          SELECT id FROM outbox WHERE rule <> '' AND state IN ('sent', 'dropped', 'failed') AND caused_at IS NOT NULL
              AND seq < coalesce(
                  (SELECT min(seq) FROM outbox WHERE rule <> '' AND created_at > now() - interval '30 days'), 1e18::bigint)
          ORDER BY seq LIMIT 10000))
      """;

  private static final String BACKLOG =
      """
      SELECT destination, count(*) FILTER (WHERE waits), count(*) FILTER (WHERE NOT waits),
          extract(epoch FROM now() - min(created_at) FILTER (WHERE waits))::bigint,
          destination IN (SELECT destination FROM outbox_disabled_destinations)
      FROM (SELECT *, state IN ('pending', 'sending') AS waits FROM outbox WHERE state NOT IN ('sent', 'dropped')) AS open
      GROUP BY destination ORDER BY destination
      """;

  /** Selects the messages that match every non-null field. */
  public record Selection(
      @Nullable UUID id,
      @Nullable String org,
      @Nullable String destination,
      @Nullable MessageState state) {
    public static final Selection ALL = new Selection(null, null, null, null);

    /** Returns this selection's four fields as SQL parameters, followed by the given ones. */
    private Object[] parameters(Object... following) {
      Stream<Object> fields =
          Stream.<Object>of(id, org, destination, state)
              .map(field -> Objects.toString(field, null));
      return Stream.concat(fields, Stream.of(following)).toArray();
    }
  }

  /**
   * The counts of a destination's messages that are neither sent nor dropped.
   *
   * @param pending includes messages that are being sent
   * @param failed includes held messages, which also need an operator
   */
  public record Backlog(
      String destination, long pending, long failed, long oldestPendingSeconds, boolean disabled) {}

  private final OutboxDatabase database;

  public OutboxAdmin(OutboxDatabase database) {
    this.database = database;
  }

  /**
   * Returns the newest selected messages, with their history of attempts but without their bodies.
   */
  public List<ObjectNode> list(Selection selection, int limit) {
    return database.query(LIST, OutboxAdmin::json, selection.parameters(limit));
  }

  /**
   * Returns the newest messages of alert rules. The gateway's events are left out, because they
   * would fill the whole list during a Kafka outage.
   */
  public List<ObjectNode> listOfRules(int limit) {
    return database.query(LIST_OF_RULES, OutboxAdmin::json, limit);
  }

  private static ObjectNode json(ResultSet row) throws SQLException, IOException {
    return (ObjectNode) JSON.readTree(row.getString(1));
  }

  /** Returns the body of a message, or an empty string if there is no such message. */
  public String body(UUID id) {
    return String.join(
        "",
        database.query(
            "SELECT body FROM outbox WHERE id = ?", row -> new String(row.getBytes(1), UTF_8), id));
  }

  /**
   * Queues the selected pending, held and failed messages again with an attempt count of 0, and
   * re-enables their destinations. A message that has an expiry time gets at least 6 hours from
   * now. Returns the number of queued messages.
   */
  public int retry(Selection selection) {
    return database.query(RETRY, row -> row.getInt(1), selection.parameters()).get(0);
  }

  /**
   * Drops the selected pending, held and failed messages, except for the gateway's events. Returns
   * the number of dropped messages.
   */
  public int drop(Selection selection) {
    return database.update(DROP, selection.parameters());
  }

  /**
   * Marks expired messages as failed, and deletes finished alert messages that are over 30 days old
   * and have a {@link Message#causedAt}. One call handles at most 10,000 of each.
   */
  public void clean() {
    database.update(EXPIRE);
    database.update(PURGE);
  }

  /** Returns the backlog of each destination that has messages neither sent nor dropped. */
  public List<Backlog> backlogs() {
    return database.query(
        BACKLOG,
        row ->
            new Backlog(
                row.getString(1),
                row.getLong(2),
                row.getLong(3),
                row.getLong(4),
                row.getBoolean(5)));
  }
}
