package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.IdleJob;
import dev.hookline.cli.TestInstallation;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.HashKeyStore;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.maintenance.deletion.EventRetention;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code hookline send} does with events that are deleted or already stored. */
class SendCommandIT {

  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.CLICKHOUSE, ServerType.KAFKA);

  private static final String OLD = "2020-05-01T00:00:00Z";
  private static final String NEW = "2026-01-01T00:00:00Z";

  @TempDir private Path home;
  private final MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
  private RecordingGateway gateway;
  private TestInstallation installation;
  private IdleJob job;
  private CustomProvider provider;
  private int storedRequests;

  @BeforeEach
  void start() throws Exception {
    gateway = new RecordingGateway();
    installation =
        TestInstallation.create(home, database)
            .set("gateway", gateway.address())
            .set("gatewayConfig", Checkout.root().resolve("conf/demo.yaml"))
            .set("connectionStore", "connections");
    job = new IdleJob(STACK.kafka().bootstrapServers(), installation);
    useClickHouseAt(database.url().toString());
    describe("each: ., id: id, time: at");
  }

  @AfterEach
  void stop() {
    gateway.close();
    job.close();
  }

  /** The check must work with the analyst's password, which is the only required one. */
  private void useClickHouseAt(String url) throws IOException {
    installation.set(
        "clickhouse",
        "{url: '%s', database: %s, analystPassword: '%s'}"
            .formatted(url, database.name(), database.server().analystPassword()));
  }

  private void describe(String source) throws IOException {
    ConnectionStore.writeFile(
        new ConnectionStore(home.resolve("connections"))
            .file(new ConnectionStore.Key("acme", "custom-shop"), "yaml"),
        "webhook: {secrets: [0123456789abcdef0123456789abcdef]}\ndescription: {signature: token, %s}"
            .formatted(source));
    provider =
        (CustomProvider)
            installation
                .load()
                .organisation("acme", Map.of())
                .provider("custom-shop")
                .orElseThrow();
  }

  private void recordDeletion(String kind, String source, String... ids) {
    UUID deletion = UUID.randomUUID();
    for (String id : ids) {
      database.run(
          """
          INSERT INTO deleted_events (identity, event_key, deletion)
          SELECT %s, '%s' FROM (SELECT 'acme' AS org, '%s' AS source, '%s' AS event_id)"""
              .formatted(DeletedRows.Columns.EVENTS.hashes(), deletion, source, id));
    }
    database.run(
        "INSERT INTO deletions (id, kind, org, source, until, events) VALUES ('%s', '%s', 'acme', '%s', '2026-01-01 00:00:00', %d)"
            .formatted(deletion, kind, source, ids.length));
  }

  private void store(String id) {
    database
        .events()
        .add(new EventIdentity("acme", "custom-shop", id), "event", "{}", Instant.parse(NEW))
        .flush();
  }

  private CommandRun send(String name, String text, String... options) throws IOException {
    return sendTo("shop", name, text, options);
  }

  private CommandRun sendTo(String source, String name, String text, String... options)
      throws IOException {
    Path file = Files.writeString(home.resolve(name), text);
    return installation.run(
        Stream.concat(Stream.of("send", "--source=" + source, "--body=" + file), Stream.of(options))
            .toArray(String[]::new));
  }

  /** Loads a file, stores what was sent as the gateway and the job would, and expects success. */
  private String load(String text, String... options) throws IOException {
    return loadFile("a.csv", text, options);
  }

  private String loadFile(String name, String text, String... options) throws IOException {
    CommandRun run = send(name, text, options);
    assertThat(run.exitCode()).as(run.err()).isZero();
    EventLoader events = database.events();
    for (String row : sent().subList(storedRequests, sent().size())) {
      byte[] body = redact(row.getBytes(UTF_8));
      Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
      var event =
          provider.identifyElement(
              new Delivery("acme", provider.name(), _ -> Optional.empty(), body, now), body);
      var record =
          new WebhookRecord(
              new EventIdentity("acme", provider.name(), event.eventId()),
              "",
              "",
              event.eventType(),
              ContentType.JSON,
              now,
              ContentHash.of(body),
              body,
              event.eventTime(),
              false,
              0);
      events.add(EventFactory.normalize(record, storedRequests++).orElseThrow());
    }
    events.flush();
    return run.out().replaceFirst(".*: ", "").strip();
  }

  private byte[] redact(byte[] row) {
    return provider
        .redaction()
        .map(
            paths ->
                paths.hashes() ? paths.hasher(row).apply(hashKeys().read()) : paths.remove(row))
        .orElse(row);
  }

  private HashKeyStore hashKeys() {
    return new HashKeyStore(Optional.of(home.resolve("connections")), Map.of());
  }

  /** Returns the messages for a file of which nothing may be sent. */
  private String refusal(String text, String... options) throws IOException {
    int before = sent().size();
    CommandRun run = send("a.csv", text, options);
    assertThat(run.exitCode()).as(run.err()).isNotZero();
    assertThat(sent()).hasSize(before);
    return run.err();
  }

  private List<String> sent() {
    return gateway.requests().stream()
        .flatMap(request -> new String(request.body(), UTF_8).lines())
        .toList();
  }

  private static String event(String id, String time) {
    return "{\"at\":\"%s\",\"id\":\"%s\"}".formatted(time, id);
  }

  @Test
  void rowsBeforeTheRetentionAreLeftOutUntilItIsRemoved() throws IOException {
    String file = "id,at\nold," + Instant.now().minus(Duration.ofDays(100)) + "\n";
    EventRetention.of(Optional.empty(), Map.of("shop", "90d")).store(database.writer());

    assertThat(send("shop.csv", file).exitCode()).isOne();
    assertThat(sent()).isEmpty();

    EventRetention.NONE.store(database.writer());
    assertThat(send("shop.csv", file).exitCode()).isZero();
    assertThat(sent()).hasSize(1);
  }

  @Test
  void rowsBeforeACutOffAreCountedAndLeftOut() throws IOException {
    recordDeletion("BEFORE", "");
    String old = IntStream.range(0, 20).mapToObj(n -> n + "," + OLD + "\n").collect(joining());

    CommandRun run = send("a.csv", "id,at\n" + old + "new," + NEW, "--json");

    assertThat(sent()).containsExactly(event("new", NEW));
    assertThat(run.err())
        .contains("1 accepted, 0 duplicates, 20 deleted", "lines 2, 3, 4, 5, 6 and 15 more")
        .contains("cut-off", "hookline delete --list");
    assertThat(run.json().path("deleted").asInt()).isEqualTo(20);
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void aListedRowStaysDeletedWhateverItsTimeAndPlace() throws IOException {
    String prefix = "it's\\" + "x".repeat(200);
    recordDeletion("CHOSEN", "custom-shop", "first", "last");
    recordDeletion("BEFORE", "custom-shop");
    String rows =
        IntStream.range(0, 25_000).mapToObj(n -> prefix + n + "," + NEW + "\n").collect(joining());

    CommandRun run = send("a.csv", "id,at\nfirst," + OLD + "\n" + rows + "last," + NEW);

    assertThat(sent()).hasSize(25_000);
    assertThat(run.err()).contains("lines 2, 25003", "for good").doesNotContain("cut-off");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void deletionsOfOtherEventsLeaveEverythingIn() throws IOException {
    recordDeletion("BEFORE", "custom-other", "a");
    recordDeletion("ALL", "custom-shop", "b");

    CommandRun run = send("a.csv", "id,at\na," + OLD);

    assertThat(sent()).hasSize(1);
    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  @Test
  void aSingleDeletedEventIsNotSent() throws IOException {
    describe("id: id, time: at");
    recordDeletion("BEFORE", "", "unused");
    recordDeletion("CHOSEN", "custom-shop", "gone");
    String pull =
        "{\"action\":\"opened\",\"pull_request\":{\"id\":1,\"created_at\":\"" + OLD + "\"}}";

    for (CommandRun run :
        List.of(
            send("a.json", event("old", OLD)),
            send("a.json", event("gone", NEW)),
            sendTo("github", "a.json", pull, "--event=pull_request"))) {
      assertThat(run.out()).startsWith("deleted acme:");
      assertThat(run.exitCode()).isEqualTo(1);
    }
    assertThat(sent()).isEmpty();
    assertThat(send("a.json", event("new", NEW)).exitCode()).isZero();
    assertThat(
            sendTo("github", "a.json", pull.replace(OLD, NEW), "--event=pull_request").exitCode())
        .isZero();
  }

  @Test
  void aBatchIsSentWithoutItsDeletedElements() throws IOException {
    describe("each: data.events, id: id, time: at");
    recordDeletion("BEFORE", "custom-shop");
    String batch = "{\"data\":{\"events\":[%s]}}";
    String kept = event("b", NEW).replace(",", " , ");

    CommandRun run = send("a.json", batch.formatted(event("a", OLD) + "," + kept));

    assertThat(sent()).containsExactly(batch.formatted(kept));
    assertThat(run.err()).contains("deleted", "element 1");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void anExportOfOnlyDeletedRowsIsNotReportedAsAccepted() throws IOException {
    recordDeletion("BEFORE", "custom-shop");
    assertThat(send("a.csv", "id,at\na," + OLD).out()).startsWith("deleted acme:custom-shop");
  }

  @Test
  void aChangedRowIsRefusedUntilUpdateMakesItTheNewestState() throws IOException {
    String file = "id,at,stage\n72,%s,offer\n71,%%s,%%s\n".formatted(NEW);
    load(file.formatted(NEW, "offer"));

    assertThat(refusal(file.formatted(NEW, "signed") + "73," + NEW + ",offer"))
        .contains("line 3: the id '71'", "1 of 3 rows changed", "--update")
        .doesNotContain("'72'");
    for (String state :
        List.of(
            file.formatted(NEW, "signed"),
            file.formatted(NEW, "offer"),
            file.formatted(NEW, "signed"))) {
      assertThat(load(state, "--update")).isEqualTo("1 accepted, 1 duplicates");
      assertThat(load(state, "--update")).isEqualTo("0 accepted, 2 duplicates");
    }
    assertThat(load(file.formatted(NEW, "signed"))).isEqualTo("0 accepted, 2 duplicates");
    assertThat(refusal(file.formatted(NEW, "offer"))).contains("'71'");
    assertThat(
            database.lines(
                "SELECT concat(JSONExtractString(payload, 'stage'), right(toString(event_time), 4)) FROM normalized_events WHERE event_id LIKE '71%' ORDER BY event_time"))
        .containsExactly("offer.000", "signed.001", "offer.002", "signed.003");
  }

  @Test
  void anOlderExportDoesNotUndoLaterChanges() throws IOException {
    String older = "id,at,stage\n1,%s,offer\n2,%1$s,offer".formatted(OLD);
    load(older);
    load("id,at,stage\n1,%s,signed\n2,%s,lost".formatted(NEW, OLD), "--update");

    assertThat(refusal(older, "--update"))
        .contains("line 2: the id '1'", "1 of 2 rows are older", "--allow-older")
        .doesNotContain("line 3");

    assertThat(load(older, "--update", "--allow-older")).isEqualTo("2 accepted, 0 duplicates");
    assertThat(load(older, "--update")).isEqualTo("0 accepted, 2 duplicates");
    assertThat(
            database.lines(
                "SELECT argMax(JSONExtractString(payload, 'stage'), event_time) FROM normalized_events GROUP BY left(event_id, 1)"))
        .containsExactly("offer", "offer");
  }

  @ParameterizedTest
  @ValueSource(strings = {"each: ., id: id", "each: ."})
  void anotherOrderOfKeysIsNoChange(String source) throws IOException {
    describe(source);
    String row = "{\"id\":1,\"x\":[{\"a\":1.10,\"b\":\"é\\\"\"},1e400]}";
    String reordered = "{\"x\": [{\"b\": \"é\\\"\", \"a\": 1.10}, 1e400], \"id\": 1}";

    assertThat(loadFile("a.jsonl", reordered)).isEqualTo("1 accepted, 0 duplicates");
    assertThat(loadFile("a.jsonl", row)).isEqualTo("0 accepted, 1 duplicates");
    assertThat(sent()).containsExactly(row);
  }

  @Test
  void aLineThatIsStoredWithUnsortedKeysIsADuplicate() throws IOException {
    describe("each: .");
    String row = "{\"b\": 1, \"a\": 2}";
    store(ContentHash.ofEvent("event", row.getBytes(UTF_8)));

    assertThat(loadFile("a.jsonl", row)).isEqualTo("0 accepted, 1 duplicates");
  }

  @Test
  void aRevisionThatIsDatedAheadIsStillTheNewestState() throws IOException {
    load("id,at,x\n1,2090-06-01T00:00:00Z,a\n2," + OLD + ",a");
    String later = "id,at,x\n1,2090-05-01T00:00:00Z,b\n2,2090-05-01T00:00:00Z,b";

    assertThat(load(later, "--update")).isEqualTo("2 accepted, 0 duplicates");

    // In a current state, a time that is over a day ahead loses against any other.
    assertThat(
            database.lines(
                "SELECT argMax(JSONExtractString(payload, 'x'), (payload_time < now() + INTERVAL 1 DAY, payload_time)) FROM normalized_events GROUP BY left(event_id, 1)"))
        .containsExactly("b", "b");
    assertThat(load(later, "--update")).isEqualTo("0 accepted, 2 duplicates");
  }

  @Test
  @Thorough
  void aChangedRowIsFoundInAFileOfAnyLength() throws IOException {
    load("id,at,x\nlast," + NEW + ",a");
    String rows =
        IntStream.range(0, 50_000).mapToObj(n -> n + "," + NEW + ",\n").collect(joining());

    assertThat(refusal("id,at,x\n" + rows + "last," + NEW + ",b")).contains("line 50002");
  }

  @Test
  void rowsAreComparedAsTheyAreStored() throws IOException {
    String file = "id,email,phone\n1,%s,%s\n2,b,\n";
    describe("each: ., id: id");
    load("id,email,phone\n2,b,\n");
    hashKeys().generateOnce();
    describe("each: ., id: id, redact: [phone], hash: [email]");

    assertThat(load(file.formatted("a", "555"))).isEqualTo("1 accepted, 1 duplicates");
    assertThat(load(file.formatted("A", "556"))).isEqualTo("0 accepted, 2 duplicates");
    assertThat(load(file.formatted("c", "555"), "--update")).isEqualTo("1 accepted, 1 duplicates");
    assertThat(load(file.formatted("c", "557"), "--update")).isEqualTo("0 accepted, 2 duplicates");
  }

  @Test
  void aDeletedRowOrRevisionDoesNotReturnAsARevision() throws IOException {
    describe("each: ., id: id");
    load("id,x\n1,a\n2,a");
    load("id,x\n1,b\n2,b", "--update");
    String revision =
        database.lines("SELECT event_id FROM v_events WHERE event_id LIKE '2@%'").getFirst();
    recordDeletion("CHOSEN", "custom-shop", "1", revision);
    database.run("DELETE FROM normalized_events WHERE event_id IN ('1', '" + revision + "')");

    assertThat(refusal("id,x\n1,c\n2,b", "--update")).contains("lines 2, 3", "for good");
  }

  @Test
  void equalRowsWithoutAnIdCountByOccurrence() throws IOException {
    describe("each: ., time: at");
    String ride = OLD + ",ferry\n";
    String overlapping = "at,x\n" + NEW + ",lunch\n" + ride.repeat(3);

    assertThat(load("at,x\n" + ride.repeat(2))).isEqualTo("2 accepted, 0 duplicates");
    assertThat(load(overlapping)).isEqualTo("2 accepted, 2 duplicates");
    assertThat(load(overlapping)).isEqualTo("0 accepted, 4 duplicates");
    byte[] row = "{\"at\":\"%s\",\"x\":\"ferry\"}".formatted(OLD).getBytes(UTF_8);
    assertThat(database.lines("SELECT event_id FROM v_events"))
        .hasSize(4)
        .contains(ContentHash.ofEvent("event", row));
  }

  @Test
  void withoutAnIdANewRowInPlaceOfAStoredOneIsRefused() throws IOException {
    describe("each: ., time: at, timeZone: UTC");
    load("at,x\n2026-05-01,a\n2026-05-01,b\n2026-05-02,c\n2026-05-03,d");
    String changed = "at,x\n2026-05-02,C\n2026-05-03,d\n2026-05-04,e";

    assertThat(refusal(changed)).contains("line 2: ", "--no-compare").doesNotContain("line 4");
    assertThat(refusal(changed, "--update")).contains("needs a source with 'id'");
    assertThat(refusal("at,x,y\n2026-05-03,d,1")).contains("line 2: ", "change of the columns");
    assertThat(refusal("at,x\n2026-05-01,b\n2026-05-03,d\n2026-05-09,c")).contains("2026-05-02T");
    assertThat(load("at,x\n2026-05-01,b\n2026-05-02,c\n2026-05-03,d\n2026-05-03,e"))
        .isEqualTo("1 accepted, 3 duplicates");
    assertThat(load("at,x\n2026-05-02,f", "--no-compare")).isEqualTo("1 accepted, 0 duplicates");
  }

  @Test
  void withoutClickHouseTheRowsAreSentOnlyUncomparedAndWithAWarning() throws IOException {
    useClickHouseAt("http://127.0.0.1:" + LoopbackPort.free());
    assertThat(refusal("id,at\n1," + OLD)).contains("could not be compared", "--no-compare");

    CommandRun run = send("a.csv", "id,at\n1.250," + OLD, "--no-compare");

    assertThat(run.err()).contains("could not check", "deleted", "count twice");
    assertThat(sent()).hasSize(1);
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void aRowThatIsStoredUnderTheHashOfItsConvertedCellsIsADuplicate() throws IOException {
    describe("each: .");
    store(ContentHash.ofEvent("event", "{\"ip\":\"192168100200\",\"x\":\"1.50\"}".getBytes(UTF_8)));

    CommandRun run =
        send("a.csv", "ip;x\n192.168.100.200;1,50\n192.168.100.201;1,50", "--decimal-comma");

    assertThat(sent()).containsExactly("{\"ip\":\"192.168.100.201\",\"x\":\"1.50\"}");
    assertThat(run.out()).contains("1 accepted, 1 duplicates");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void aRowThatIsStoredWithItsSpacesIsADuplicate() throws IOException {
    describe("each: .");
    store(ContentHash.ofEvent("event", "{\"day\":\"4 May 2026\",\"x\":\" a\"}".getBytes(UTF_8)));

    assertThat(load("day, x\n4 May 2026, a\n4 May 2026, a")).isEqualTo("1 accepted, 1 duplicates");
  }

  @Test
  void aRowWhoseIdIsStoredInItsConvertedFormIsRefused() throws IOException {
    store("1250");
    store("2026-12-24");

    for (String id : List.of("1.250", "1,250", "24.12.2026")) {
      CommandRun run = send("a.csv", "id;at\nnew;%s\n%s;%1$s".formatted(NEW, id));
      assertThat(run.err()).contains("line 3", "'" + id + "'", "count twice", "nothing was sent");
      assertThat(run.exitCode()).isEqualTo(1);
    }
    assertThat(sent()).isEmpty();

    store("1.250");
    assertThat(send("a.csv", "id;at\n1.250;" + NEW, "--update").exitCode()).isZero();
  }

  @Test
  void aRowThatWasDeletedUnderItsConvertedIdStaysDeleted() throws IOException {
    recordDeletion("CHOSEN", "custom-shop", "1250");
    assertThat(send("a.csv", "id;at\n1.250;" + NEW).err()).contains("deleted", "line 2");
    assertThat(sent()).isEmpty();
  }
}
