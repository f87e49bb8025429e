package dev.hookline.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.provider.Bodies;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code erase} command. ErasureServiceIT tests how the rows are rewritten. */
class EraseCommandIT {

  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.CLICKHOUSE, ServerType.POSTGRES);

  @TempDir private Path home;

  @Test
  void erasesOnlyWithConsent() throws Exception {
    ClickHouseClient writer = install();
    byte[] push =
        """
        {"ref": "refs/heads/ada_wip", "after": "ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12", "repository": {"id": 1},
         "sender": {"id": 7, "login": "ada"}, "pusher": {"name": "ada", "email": "al@example.com"}}"""
            .getBytes(UTF_8);
    new EventLoader()
        .add(
            Bodies.normalize(new EventIdentity("acme", "github", "1"), "push", push, Instant.now()))
        .flush(sql -> writer.text(sql, "TSV"));
    Path tables = Files.createDirectory(home.resolve("tables"));
    Files.writeString(
        tables.resolve("pushers.sql"),
        "-- every: 1d\nSELECT actor_login, JSONExtractString(payload, 'pusher', 'email') AS email FROM v_events_with_payloads WHERE source = 'github'");
    Files.writeString(tables.resolve("orders.yaml"), OrdersTable.FILE);
    OrdersTable shop = new OrdersTable(writer, tables);
    shop.store("e1", "{\"cents\": 7, \"email\": \"al@example.com\"}");
    new UserTableMigrator(writer, line -> {}).apply(tables, "");
    String pushers = "SELECT * FROM " + writer.database() + "_own.pushers";
    assertThat(writer.text(pushers, "TSV")).isEqualTo("ada\tal@example.com\n");

    CommandRun preview = run("erase", "ada");
    assertThat(preview.exitCode()).as(preview.err()).isOne();
    assertThat(preview.out())
        .contains("al@example.com (payloads)", "normalized_events 2")
        .contains(
            "may be a namesake's: 1.",
            "event_time, cents, currency\n",
            "'keep: true': email, street",
            "_own.pushers reads payloads")
        .contains("github:7 in acme", "'hookline rebuild' skips these events")
        .containsSubsequence("will still contain the name", "ada_wip");
    assertThat(writer.text("SELECT login FROM accounts", "TSV")).isEqualTo("ada\n");

    CommandRun erased = run("erase", "ada", "--yes", "--json");
    assertThat(erased.exitCode()).as(erased.err()).isZero();
    assertThat(erased.json().at("/rows/accounts").asInt()).isOne();
    assertThat(erased.json().at("/remainders/0").asText()).isEqualTo("ada_wip");
    assertThat(home.resolve("erasures/erasures.tsv")).exists();
    assertThat(writer.text(pushers, "TSV")).matches("erased-\\w+\t\\\\N\n");

    assertThat(shop.read("cents, email")).containsExactly("7 NULL");
    shop.drop();
  }

  @Test
  void anEventInTheOutboxIsListedAndThenHidden() throws Exception {
    install();
    String url = STACK.postgres().endpoint();
    Files.writeString(
        home.resolve("installation.yaml"),
        "outbox: {url: '" + url + "'}",
        StandardOpenOption.APPEND);
    byte[] body = "{\"phone\": 4477009}".getBytes(UTF_8);
    EventIdentity identity = new EventIdentity("acme", "custom-shop", "1");
    WebhookRecord event =
        new WebhookRecord(
            identity,
            "",
            "",
            "paid",
            ContentType.JSON,
            Instant.ofEpochSecond(1),
            ContentHash.of(body),
            body);
    try (OutboxDatabase outbox = new OutboxDatabase(OutboxConfig.at(url))) {
      new Outbox(outbox).insert(List.of(Message.of(event)));
      assertThat(run("outbox", "show").out()).contains("4477009");

      assertThat(run("erase", "4477009", "--everywhere", "4477009", "--yes").out())
          .contains("4477009 (in an event that waits in the outbox)");

      assertThat(run("outbox", "show").out()).contains("custom-shop").doesNotContain("4477009");
      outbox.update("TRUNCATE outbox");
    }
  }

  private ClickHouseClient install() throws Exception {
    EmbeddedClickHouse server = STACK.clickHouse();
    MigratedDatabase database = MigratedDatabase.empty(server);
    Files.writeString(
        home.resolve("installation.yaml"),
        """
        kafka: {bootstrapServers: "127.0.0.1:1"}
        gateway: http://127.0.0.1:1
        admin: http://127.0.0.1:1
        flink: http://127.0.0.1:1
        clickhouse: {url: "%s", database: %s, analystPassword: %s, writerPassword: %s}
        erasure: {directory: erasures}
        """
            .formatted(
                database.url(),
                database.name(),
                server.analystPassword(),
                server.writerPassword()));
    return database.writer();
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(
        home,
        Map.of("HOOKLINE_INSTALLATION", home.resolve("installation.yaml").toString()),
        arguments);
  }
}
