package dev.hookline.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.standalone.servers.postgres.PostgresServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.awaitility.core.ThrowingRunnable;

/**
 * An empty outbox in the shared PostgreSQL. Tests change the due times of its messages instead of
 * waiting.
 */
public final class TestOutbox implements AutoCloseable {
  public final OutboxDatabase database;
  public final Outbox outbox;
  public final OutboxAdmin admin;

  public TestOutbox(PostgresServer server) {
    database = new OutboxDatabase(OutboxConfig.at(server.endpoint()));
    outbox = new Outbox(database);
    admin = new OutboxAdmin(database);
    eventually(
        () ->
            database.update(
                "TRUNCATE outbox, outbox_disabled_destinations, outbox_rule_starts, outbox_once_keys"));
  }

  public static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofMinutes(3))
        .pollDelay(Duration.ZERO)
        .ignoreException(OutboxException.class)
        .untilAsserted(assertion);
  }

  /**
   * Creates a message whose text and body are {@code name}. The name's first letter is the order
   * key, and a name with a dot makes it a resolving message.
   */
  public static Message message(String destination, String name) {
    return new Message(
        MessageIds.of(name),
        "acme",
        "test",
        destination,
        name,
        MessageIds.of(name.substring(0, 1)),
        name.contains("."),
        name,
        Map.of(),
        name.getBytes(UTF_8),
        Instant.now(),
        Duration.ofHours(6),
        List.of());
  }

  public static WebhookRecord event(String id, byte[] body) {
    return new WebhookRecord(
        new EventIdentity("acme", "github", id),
        "7",
        id,
        "push",
        ContentType.JSON,
        Instant.ofEpochMilli(1_700_000_000_123L),
        ContentHash.of(body),
        body);
  }

  public int insert(String destination, String... names) {
    return outbox.insert(Stream.of(names).map(name -> message(destination, name)).toList());
  }

  /** Returns the given columns of each row, separated by spaces, in the order of insertion. */
  public List<String> rows(String columns) {
    return database.query(
        "SELECT concat_ws(' ', " + columns + ") FROM outbox ORDER BY seq", row -> row.getString(1));
  }

  public void awaitRows(String... expected) {
    eventually(() -> assertThat(rows("text, state, attempts")).containsExactly(expected));
  }

  /** Ends the delays of pending messages, or the leases of those that are being sent. */
  public void makeDue(String state) {
    database.update(
        "UPDATE outbox SET due_at = now() WHERE due_at IS NOT NULL AND state = ?", state);
  }

  /** Creates the job's topic unless it exists. */
  public static void createTopic(Admin kafka) throws Exception {
    if (!kafka.listTopics().names().get().contains(Topics.WEBHOOK_EVENTS)) {
      kafka
          .createTopics(
              List.of(
                  new NewTopic(Topics.WEBHOOK_EVENTS, 1, (short) 1)
                      .configs(
                          Map.of("max.message.bytes", Integer.toString(Topics.MAX_RECORD_BYTES)))))
          .all()
          .get();
    }
  }

  @Override
  public void close() {
    database.close();
  }
}
