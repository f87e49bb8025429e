package dev.hookline.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.outbox.OutboxAdmin.Selection;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OutboxIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.POSTGRES);

  @AutoClose private final TestOutbox table = new TestOutbox(STACK.postgres());
  private final DestinationQueue queue = new DestinationQueue(table.database, "team");

  private List<LeasedMessage> lease() {
    return queue.lease(100, 1 << 20, Duration.ofHours(1));
  }

  private void finish(List<LeasedMessage> messages, MessageState state) {
    queue.recordAttempts(
        messages.stream()
            .map(
                message ->
                    new DestinationQueue.Attempt(message, state, Duration.ofHours(1), "test", ""))
            .toList());
  }

  @Test
  void anEventIsInTheOutboxEvenAfterItHasFailed() {
    table.insert("team", "a");
    assertThat(OutboxEvents.mayExist(table.database)).isFalse();

    table.outbox.insert(List.of(Message.of(TestOutbox.event("e", new byte[1]))));
    table.database.update("UPDATE outbox SET state = 'failed', due_at = NULL WHERE rule = ''");
    assertThat(OutboxEvents.mayExist(table.database)).isTrue();
  }

  @Test
  void postgresDoesNotRunAsRoot() throws IOException {
    assertThat(Files.readString(Path.of("/proc/" + STACK.postgres().pid() + "/status")))
        .containsPattern("Uid:\\s+[1-9]");
  }

  /** The expected value is from {@code printf 1,2:ä,1:b | sha256sum}. */
  @Test
  void anIdIsAHashOfItsFieldsWithTheirLengths() {
    assertThat(MessageIds.of("ä", "b").toString().replace("-", ""))
        .isEqualTo("0e00182b4a5efa75978117cedf314a9b");
  }

  @Test
  void listsTheNewestMessagesThatMatchEveryGivenField() {
    table.insert("team", "a", "b");
    table.insert("other", "c");
    table.outbox.insert(List.of(Message.of(TestOutbox.event("e", new byte[1]))));

    assertThat(texts(table.admin.list(Selection.ALL, 2))).containsExactly("push", "c");
    assertThat(texts(table.admin.listOfRules(2))).containsExactly("c", "b");
    assertThat(
            texts(table.admin.list(new Selection(null, "acme", "team", MessageState.PENDING), 9)))
        .containsExactly("b", "a");
    assertThat(texts(table.admin.list(new Selection(MessageIds.of("a"), null, null, null), 9)))
        .containsExactly("a");
    assertThat(table.admin.list(new Selection(null, "nobody", null, null), 9)).isEmpty();
  }

  private static List<String> texts(List<ObjectNode> messages) {
    return messages.stream().map(message -> message.path("text").asText()).toList();
  }

  @Test
  void insertingAKnownIdChangesNothingInAnyState() {
    assertThat(table.insert("team", "a", "a", "b\0")).isEqualTo(2);
    finish(lease().subList(0, 1), MessageState.SENT);
    assertThat(table.insert("other", "a", "b\0")).isZero();
    assertThat(table.rows("destination, state"))
        .containsExactlyInAnyOrder("team sent", "team sending");
  }

  @Test
  void aFailingMessageBlocksOnlyItsKeyAndOnlyUntilItExpires() {
    table.insert("team", "a1", "a2");
    finish(lease(), MessageState.PENDING);
    table.insert("team", "b1", "a3");
    assertThat(lease()).extracting(LeasedMessage::subject).containsExactly("b1");
    table.database.update("UPDATE outbox SET expires_at = now(), due_at = now() WHERE text = 'a1'");
    assertThat(lease()).isEmpty();
    table.admin.clean();
    assertThat(lease()).extracting(LeasedMessage::subject).containsExactly("a2");
    assertThat(table.admin.backlogs())
        .extracting(backlog -> backlog.pending() + "/" + backlog.failed())
        .containsExactly("3/1");
  }

  @Test
  void aRetriedMessageWaitsForTheOneInFlightAndADropUnblocksTheKey() {
    table.insert("team", "a1", "a2", "a3");
    finish(lease(), MessageState.FAILED);
    List<LeasedMessage> second = lease();
    assertThat(table.admin.retry(new Selection(null, null, "team", MessageState.FAILED))).isOne();
    assertThat(lease()).isEmpty();
    finish(second, MessageState.HELD);
    assertThat(lease()).isEmpty();
    assertThat(table.admin.drop(new Selection(second.get(0).id(), null, null, null))).isOne();
    assertThat(lease()).extracting(LeasedMessage::subject).containsExactly("a1");
  }

  @Test
  void aLostLeaseRecordsNothingAndOnlyAnAbandonedMessageExpires() {
    table.insert("team", "a");
    List<LeasedMessage> old = lease();
    table.makeDue("sending");
    List<LeasedMessage> abandoned = lease();
    assertThat(abandoned).singleElement().matches(LeasedMessage::abandoned);
    finish(abandoned, MessageState.PENDING);
    table.makeDue("pending");
    assertThat(lease()).hasSize(1);
    finish(old, MessageState.FAILED);
    table.database.update("UPDATE outbox SET expires_at = now()");
    table.admin.clean();
    table.awaitRows("a sending 1");
    table.makeDue("sending");
    table.admin.clean();
    table.awaitRows("a failed 1");
  }

  /**
   * If PostgreSQL was frozen, a waiting lease request can run before the outcome of the earlier
   * lease is recorded.
   */
  @Test
  void aLateResponseCountsUntilAnotherOutcomeIsRecorded() {
    table.insert("team", "a");
    List<LeasedMessage> original = lease();
    table.makeDue("sending");
    List<LeasedMessage> abandoned = lease();
    finish(original, MessageState.SENT);
    finish(abandoned, MessageState.PENDING);
    assertThat(table.rows("state, attempts")).containsExactly("sent 1");
  }

  @Test
  void aLeaseIsLimitedInBytes() {
    table.insert("team", "aaaa", "bbbb", "cccc");
    assertThat(queue.lease(100, 5, Duration.ofHours(1))).hasSize(2);
  }

  @Test
  void eventsAreNeitherDroppedNorPurgedAndAnotherBodyIsKept() {
    table.outbox.insert(
        Stream.of("{}", "{}", "{ }")
            .map(body -> Message.of(TestOutbox.event("1", body.getBytes(UTF_8))))
            .toList());
    table.insert("team", "old", "timeless", "new");
    assertThat(table.admin.drop(Selection.ALL)).isEqualTo(3);
    table.database.update(
        "UPDATE outbox SET created_at = now() - interval '31 days' WHERE text <> 'new'");
    table.database.update("UPDATE outbox SET caused_at = NULL WHERE text = 'timeless'");
    table.admin.clean();
    table.awaitRows("push pending 0", "push pending 0", "timeless dropped 0", "new dropped 0");
  }
}
