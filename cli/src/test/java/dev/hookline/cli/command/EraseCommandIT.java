package dev.hookline.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.IdleJob;
import dev.hookline.cli.TestInstallation;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests the {@code erase} command. ErasureServiceIT tests how the rows are rewritten. */
class EraseCommandIT {

  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.CLICKHOUSE, ServerType.POSTGRES, ServerType.KAFKA);

  @TempDir private Path home;
  private final MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
  private TestInstallation installation;
  private IdleJob job;

  @BeforeEach
  void install() throws Exception {
    installation = TestInstallation.create(home, database);
    job = new IdleJob(STACK.kafka().bootstrapServers(), installation);
  }

  @AfterEach
  void stopJob() {
    job.close();
  }

  @Test
  void failsWhileATableOfTheBuilderKeepsTheName() {
    String work = database.writer().database() + "_work";
    database.run("CREATE DATABASE IF NOT EXISTS " + work);
    database.run("CREATE TABLE " + work + ".counts ORDER BY () AS SELECT map('ada', 1) AS pushes");

    CommandRun run = installation.run("erase", "ada", "--yes");
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.err()).contains("counts.pushes");

    database.run("DROP DATABASE " + work);
    assertThat(installation.run("erase", "ada", "--yes").exitCode()).isZero();
  }

  @Test
  void erasesOnlyWithConsent() throws Exception {
    ClickHouseClient writer = database.writer();
    String push =
        """
        {"ref": "refs/heads/ada_wip", "after": "ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12", "repository": {"id": 1},
         "sender": {"id": 7, "login": "ada"}, "pusher": {"name": "ada", "email": "al@example.com"}}""";
    database
        .events()
        .add(new EventIdentity("acme", "github", "1"), "push", push, Instant.now())
        .flush();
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

    CommandRun preview = installation.run("erase", "ada");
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

    CommandRun erased = installation.run("erase", "ada", "--yes", "--json");
    assertThat(erased.exitCode()).as(erased.err()).isZero();
    assertThat(erased.json().at("/rows/accounts").asInt()).isOne();
    assertThat(erased.json().at("/remainders/0").asText()).isEqualTo("ada_wip");
    assertThat(home.resolve("erasures/erasures.tsv")).exists();
    assertThat(writer.text(pushers, "TSV")).matches("erased-\\w+\t\\\\N\n");

    assertThat(shop.read("cents, email")).containsExactly("7 NULL");
  }

  @Test
  void anEventInTheOutboxDelaysAnErasureAndALaterOneIsHidden() throws Exception {
    String url = STACK.postgres().endpoint();
    installation.set("outbox", "{url: '" + url + "'}");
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
      assertThat(installation.run("outbox", "show").out()).contains("4477009");

      String[] erase = {"erase", "4477009", "--everywhere", "4477009", "--yes"};
      installation.assertFails("still wait for Kafka", erase);

      outbox.update("TRUNCATE outbox");
      installation.output(erase);
      new Outbox(outbox).insert(List.of(Message.of(event)));

      assertThat(installation.run("outbox", "show").out())
          .contains("custom-shop")
          .doesNotContain("4477009");
      outbox.update("TRUNCATE outbox");
    }
  }
}
