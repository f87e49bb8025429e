package dev.hookline.schema.objects;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Stores GitHub's published examples, every second one as a form, and reads them again. */
class StoredEventReaderIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Map<String, List<ModelObject>> MADE = new HashMap<>();

  private static ClickHouseClient writer;

  @BeforeAll
  static void store() {
    writer = MigratedDatabase.empty(STACK.clickHouse()).writer();
    EventLoader rows = new EventLoader(writer);
    for (Bodies.Example example : Bodies.githubExamples()) {
      String form = "payload=" + URLEncoder.encode(example.body().toString(), UTF_8);
      rows.add(
          MADE.size() % 2 == 0
              ? event(example.eventType(), ContentType.JSON, example.bytes())
              : event(example.eventType(), ContentType.FORM, form.getBytes(UTF_8)));
    }
    // The parser accepts this overlong form of the letter A, which is not valid UTF-8.
    String invalid = "\u00e0\u0081\u0081";
    String body = "{\"sender\": {\"id\": 1, \"login\": \"%s \\ud83d \\u0000\"}}";
    rows.add(event("star", ContentType.JSON, body.formatted(invalid).getBytes(ISO_8859_1)));
    rows.flush();
  }

  @Test
  void pagesHaveEachEventOnceWithTheObjectsOfItsBody() {
    Map<String, List<ModelObject>> objectsByEvent = new HashMap<>();
    new StoredEventReader(writer, 7)
        .read(
            event ->
                assertThat(objectsByEvent.put(event.eventId(), event.objects().orElseThrow()))
                    .isNull());

    assertThat(objectsByEvent).hasSizeGreaterThan(200).isEqualTo(MADE);
  }

  @Test
  void smallMonthsShareTheirQueries() {
    String months = "SELECT uniqExact(toYYYYMM(payload_time)) FROM normalized_events";
    assertThat(Integer.parseInt(writer.text(months, "TSV").strip())).isGreaterThan(10);

    assertThat(new StoredEventReader(writer).monthRanges("true", Map.of())).hasSize(1);
    assertThat(new StoredEventReader(writer, 7).monthRanges("true", Map.of()))
        .hasSizeGreaterThan(1);
    assertThat(new StoredEventReader(writer).monthRanges("false", Map.of())).isEmpty();
  }

  @Test
  void aWrittenObjectHasTheDigestOfItsRow() {
    Map<ObjectType, ObjectTable> tables = ObjectTable.all(writer);
    Map<ObjectTable, ModelObject> examples = new HashMap<>();
    MADE.values().stream()
        .flatMap(List::stream)
        .forEach(object -> examples.put(tables.get(ObjectTypes.of(object)), object));

    assertThat(examples).hasSizeGreaterThan(10);
    examples.forEach(
        (table, object) -> {
          ByteArrayOutputStream row = new ByteArrayOutputStream();
          table.write(object, row);
          writer.text("TRUNCATE TABLE " + table.name(), "TSV");
          writer.insert(
              table.name() + " (" + table.columns() + ")", "RowBinary", row.toByteArray());
          List<ObjectTable.Digest> stored = new ArrayList<>();
          ObjectTable.Digest digest = table.digest(object);
          table.readDigests(
              writer,
              table.hasKeyIn(List.of(digest.key(), digest.key().replace("acme", "a\t\n\\'b"))),
              stored::add);
          assertThat(stored).containsExactly(digest);
        });
  }

  private static NormalizedEvent event(String type, ContentType contentType, byte[] body) {
    String id = "it's\\" + MADE.size();
    WebhookRecord record =
        new WebhookRecord(
            new EventIdentity("acme", "github", id),
            "h1",
            id,
            type,
            contentType,
            Bodies.RECEIVED.plusMillis(MADE.size()),
            ContentHash.of(body),
            body);
    NormalizedEvent event = Bodies.event(Bodies.NORMALIZER.normalize(record, 0, MADE.size()));
    MADE.put(id, event.objects());
    return event;
  }
}
