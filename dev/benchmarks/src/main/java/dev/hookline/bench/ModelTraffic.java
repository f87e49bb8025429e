package dev.hookline.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Secret;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.tables.typed.Model;
import dev.hookline.tables.typed.ModelFiles;
import dev.hookline.tables.typed.Models;
import dev.hookline.tables.typed.TypedColumn;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Sends signed events of about 5 kB for the default tables of GitHub, Jira and Stripe, equally many
 * for each table. A payload has a value for each column. Thread-safe.
 */
final class ModelTraffic {
  static final List<String> SOURCES = List.of("github", "jira", "custom-stripe");

  private static final int OBJECTS = 100_000;
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final BackendSender sender;
  private final ClickHouseClient client;
  private final List<TypedTable> tables;
  private final Map<String, Provider> providers =
      SOURCES.stream().collect(Collectors.toMap(source -> source, ModelTraffic::provider));

  /** Call it once the files of {@link #writeFiles} are applied. */
  ModelTraffic(BackendSender sender, ClickHouseClient client) {
    this.sender = sender;
    this.client = client;
    this.tables =
        TypedTables.list(client).stream()
            .filter(table -> SOURCES.contains(table.source()))
            .toList();
  }

  static void writeFiles(Path folder) throws IOException {
    for (Model model : Models.ofTables()) {
      if (model.isDefault() && SOURCES.contains(model.source())) {
        ModelFiles.write(folder, model.table(), ModelFiles.textOf(model));
      }
    }
  }

  void sendOne() {
    ThreadLocalRandom random = ThreadLocalRandom.current();
    TypedTable table = tables.get(random.nextInt(tables.size()));
    List<String> types =
        table.types().stream().filter(type -> !table.state().deletedBy().contains(type)).toList();
    String[] type =
        types
            .get(random.nextInt(types.size()))
            .split("\\.", table.source().equals("github") ? 2 : 1);
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    ObjectNode body = JSON.objectNode();
    int id = 1 + random.nextInt(OBJECTS);
    for (TypedColumn column : table.columns()) {
      boolean isTime = column.type().startsWith("Date");
      JsonNode value =
          isTime
              ? JSON.textNode(now.toString())
              : column.type().equals("Bool") ? JSON.booleanNode(false) : JSON.numberNode(id);
      put(body, List.of(column.paths().getFirst().split("\\.", -1)), value);
    }
    body.put("action", type.length > 1 ? type[1] : "edited")
        .put("id", SmallEventFactory.id())
        .put("type", type[0])
        .put("webhookEvent", type[0])
        .put("created", now.getEpochSecond())
        .put("timestamp", System.currentTimeMillis())
        .put("text", new String(SmallEventFactory.body("", 4_000), UTF_8));
    byte[] bytes = body.toString().getBytes(UTF_8);
    OutgoingWebhook webhook =
        new OutgoingWebhook(type[0], UUID.randomUUID().toString(), "1", bytes, now);
    Provider provider = Objects.requireNonNull(providers.get(table.source()));
    sender.send(table.source(), provider.sign(webhook, new Secret(BackendSender.TOKEN)), bytes);
  }

  /** Returns the age in seconds of the newest row of the table or state that is furthest behind. */
  long lagSeconds() {
    String ages =
        tables.stream()
            .map(table -> table.name() + (table.hasKey() ? TypedTable.CURRENT : ""))
            .map(
                view ->
                    "(SELECT now() - toDateTime(max(received_at)) FROM hookline_own." + view + ")")
            .collect(Collectors.joining(", "));
    // An empty table would count from 1970.
    return client.one(
        Sql.of("SELECT toInt64(least(uptime(), assumeNotNull(greatest(" + ages + "))))"),
        Long.class);
  }

  private static Provider provider(String source) {
    return Providers.find(source)
        .orElseGet(() -> new CustomProvider(source, CustomSources.shipped().get(source)));
  }

  /** An array gets one element. */
  private static void put(ObjectNode parent, List<String> path, JsonNode value) {
    String key = path.getFirst();
    if (path.size() == 1) {
      parent.set(key, value);
    } else if (!path.get(1).matches("\\*|0")) {
      put(parent.withObjectProperty(key), path.subList(1, path.size()), value);
    } else if (path.size() == 2) {
      parent.putArray(key).add(value);
    } else {
      JsonNode first = parent.withArrayProperty(key).path(0);
      put(
          first instanceof ObjectNode element ? element : parent.withArrayProperty(key).addObject(),
          path.subList(2, path.size()),
          value);
    }
  }
}
