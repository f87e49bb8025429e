package dev.hookline.cli.installation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.cli.Terminal;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class InstallationIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.POSTGRES);

  /** Otherwise a command would send the queued event again under a different identity. */
  @Test
  void awaitingTheStoredEventsFailsWhileEventsWaitInTheOutbox() {
    Installation installation =
        Installations.of(Map.of("HOOKLINE_OUTBOX", STACK.postgres().endpoint()));
    byte[] body = {'{', '}'};
    WebhookRecord event =
        new WebhookRecord(
            new EventIdentity("acme", "github", "a"),
            "7",
            "a",
            "push",
            ContentType.JSON,
            Instant.ofEpochSecond(1_700_000_000),
            ContentHash.of(body),
            body);
    try (OutboxDatabase database = new OutboxDatabase(installation.outbox())) {
      new Outbox(database).insert(List.of(Message.of(event)));
    }

    assertThatThrownBy(
            () -> installation.awaitStoredEvents(new Terminal(System.out, System.err, false, 0)))
        .hasMessageContaining("accepted events still wait for Kafka");
  }
}
