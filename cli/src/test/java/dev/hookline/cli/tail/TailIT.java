package dev.hookline.cli.tail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.TestInstallation;
import dev.hookline.clients.gateway.RefusalReader;
import dev.hookline.contract.RefusedDelivery;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.StubServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class TailIT {

  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private final MigratedDatabase database = MigratedDatabase.empty(SERVERS.clickHouse());

  @Test
  void showsEachRowOnceInWhateverOrderItIsCommitted() {
    store("before", "2026-03-05");
    NewEventReader reader = new NewEventReader(database.writer());
    assertThat(read(reader)).isEmpty();

    store("new", "2026-03-09");
    assertThat(read(reader))
        .containsExactly("2026-03-09T00:00:00Z stored acme/custom-shop paid new");

    store("late", "2026-03-01");
    store("other-month", "2020-01-01");
    store("new", "2026-03-09"); // as a replay does
    database.run("OPTIMIZE TABLE normalized_events FINAL");
    database.run(
        "INSERT INTO rejected_events (org, source, event_id, reason, detail) VALUES ('acme', 'jira', 'r', 'identity_conflict', 'ann')");
    assertThat(read(reader))
        .containsExactly(
            "2020-01-01T00:00:00Z stored acme/custom-shop paid other-month",
            "2026-03-01T00:00:00Z stored acme/custom-shop paid late",
            "1970-01-01T00:00:00Z rejected (identity_conflict) acme/jira - r");

    database.run(
        "ALTER TABLE normalized_events UPDATE payload = NULL WHERE true SETTINGS mutations_sync = 2");
    assertThat(read(reader)).isEmpty();
  }

  @Test
  void readsOnlyTheNewRows() {
    database.run(
        "INSERT INTO normalized_events (org, event_id, payload_time) SELECT 'acme', toString(number), '2026-03-01' FROM numbers(20000)");
    NewEventReader reader =
        new NewEventReader(database.writer().plusSetting("max_rows_to_read", "5000"));
    store("new", "2026-03-09");
    assertThat(read(reader)).hasSize(1);
  }

  @Test
  void followsSeveralGatewaysThroughARestart() throws IOException {
    try (StubServer first = new StubServer();
        StubServer second = new StubServer()) {
      RefusalReader reader = new RefusalReader(List.of(first.base(), second.base()));
      first.stub("/refusals", page("a", 1, "a1"));
      RefusalReader.Reading start = reader.readNew();
      assertThat(start.refusals()).extracting(RefusedDelivery::id).containsExactly("a1");
      assertThat(start.problems()).singleElement().asString().contains(second.base().toString());

      first.stub("/refusals?after=a:1", page("restarted", 1, "c1"));
      second.stub("/refusals", page("b", 300, "b300"));
      RefusalReader.Reading next = reader.readNew();
      assertThat(next.refusals()).extracting(RefusedDelivery::id).containsExactly("c1", "b300");
      assertThat(next.missed()).isEqualTo(299);

      // A load balancer leads to a gateway that was read at another address.
      first.stub("/refusals?after=restarted:1", page("b", 300, "b300"));
      assertThat(reader.readNew().refusals()).isEmpty();
    }
  }

  @Test
  void theCommandFiltersAndPrintsAStrangersTextAsText(@TempDir Path home) throws IOException {
    String hostile = "x\\n\\u001b[2J\\u009b\\u202e";
    try (StubServer gateway = new StubServer()) {
      gateway.stub("/refusals", page("a", 1, "before"));
      gateway.stub("/refusals?after=a:1", page("a", 2, hostile));
      TestInstallation installation =
          TestInstallation.create(home, database).set("admin", gateway.base());

      assertThat(installation.output("tail", "--limit=1"))
          .isEqualTo(
              "2026-03-02T14:05:00Z refused (signature-mismatch, unverified) acme/github push x [2J \n");
      assertThat(installation.output("tail", "--limit=1", "--json", "--outcome=refused"))
          .hasLineCount(1)
          .containsIgnoringCase(hostile);

      CompletableFuture<CommandRun> tail =
          CompletableFuture.supplyAsync(
              () -> installation.run("tail", "--limit=1", "--json", "--source=Shop"));
      AtomicInteger ids = new AtomicInteger();
      await()
          .atMost(Duration.ofMinutes(1))
          .until(
              () -> {
                store("e" + ids.incrementAndGet(), "2026-03-09");
                return tail.isDone();
              });
      assertThat(tail.join().json().path("outcome").asText()).isEqualTo("stored");
      assertThat(tail.join().out())
          .contains("\"received_at\":\"2026-03-09T00:00:00.000Z\"")
          .doesNotContain("ann@");
      installation.assertFails("--outcome must be one of", "tail", "--outcome=lost");
    }
  }

  private static String page(String run, int number, String id) {
    return """
        {"run": "%s", "total": %d, "refusals": [{"number": %<d, "receivedAt": "2026-03-02T14:05:00Z", "org": "acme", "source": "github",
         "type": "push", "id": "%s", "status": 401, "reason": "signature-mismatch", "summary": "", "signed": false}]}"""
        .formatted(run, number, id);
  }

  private void store(String id, String day) {
    database.run(
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, received_at, payload, ingest_block)
        SELECT 'acme', 'custom-shop', 'paid', '%s', '%s', '%<s', '{"email": "ann@example.com"}', generateUUIDv7()"""
            .formatted(id, day));
  }

  private static List<String> read(NewEventReader reader) {
    List<String> lines = new ArrayList<>();
    reader.readNew(line -> lines.add(line.text()), lines::add);
    return lines;
  }
}
