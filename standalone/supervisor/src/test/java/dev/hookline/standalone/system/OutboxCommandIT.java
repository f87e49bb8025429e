package dev.hookline.standalone.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installations;
import dev.hookline.outbox.MessageIds;
import dev.hookline.outbox.TestOutbox;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code hookline outbox} with PostgreSQL as the only running server. */
class OutboxCommandIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.POSTGRES);

  private static final String BODY = "{\"routing_key\":\"k3y\"}";

  @AutoClose private final TestOutbox table = new TestOutbox(SERVERS.postgres());
  @TempDir private Path home;

  @Test
  void listsShowsRetriesAndDropsAMessage() {
    table.insert("team", BODY);
    String id = MessageIds.of(BODY).toString();
    table.database.update(
        "UPDATE outbox SET state = 'sent', text = 'It failed', subject = 'shop', due_at = NULL");

    assertThat(run("outbox", "list", "--state=sent", "--to=team").out()).contains(id, "It failed");
    assertThat(run("outbox", "show", id).out()).contains("routing_key").doesNotContain("k3y");
    assertThat(run("outbox", "retry", id).err()).contains("nothing matches");
    assertThat(run("outbox", "drop").err()).contains("name the messages");

    table.database.update("UPDATE outbox SET state = 'failed'");
    assertThat(run("outbox", "retry", "--state=failed").out()).isEqualTo("1 retried\n");
    assertThat(run("outbox", "drop", id).out()).isEqualTo("1 dropped\n");
  }

  private CommandRun run(String... arguments) {
    Map<String, String> environment =
        Map.of(
            "HOOKLINE_INSTALLATION", Installations.FILE.toString(),
            "HOOKLINE_OUTBOX", SERVERS.postgres().endpoint());
    return CommandRun.of(home, environment, arguments);
  }
}
