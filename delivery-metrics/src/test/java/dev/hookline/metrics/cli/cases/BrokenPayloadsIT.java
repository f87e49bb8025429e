package dev.hookline.metrics.cli.cases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.factstore.FactStore;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Objects with unexpected values must fit their tables, and must not break the facts. */
class BrokenPayloadsIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path JIRA_BODIES =
      Checkout.root().resolve("providers/src/test/resources/dev/hookline/provider/jira");
  private static final Instant NOW = Instant.parse("2026-12-31T00:00:00Z");

  /**
   * The JSON values that are put in place of a field's value. An empty string removes the field.
   */
  private static final List<String> FAULTS =
      List.of(
          "",
          "null",
          "true",
          "-1",
          "1.5e300",
          "99999999999999999999999",
          "\"\"",
          "\"text\"",
          "\"0000-00-00T00:00:00Z\"",
          "\"1969-12-31T23:59:59Z\"",
          "\"2099-13-32T25:61:61Z\"",
          "\"\\ud800\"",
          "{}",
          "[]",
          "[[null]]",
          "{\"id\":{\"id\":[]}}");

  /** One value in this many is replaced. */
  private static final int RARITY = 25;

  /**
   * The number of organisations. Many are needed, because variants of the same body would overwrite
   * each other within one organisation.
   */
  private static final int ORGANISATIONS = 32;

  private static final int ROWS_AT_ONCE = 1000;

  private final ClickHouseClient writer = MigratedDatabase.empty(STACK.clickHouse()).writer();
  private final Random random = new Random(15);
  private final EventLoader rows = new EventLoader(writer);
  private int accepted;

  @Test
  @Thorough
  void noScopeFailsAndEachEventKeepsItsRow() throws IOException {
    for (Bodies.Example example : Bodies.githubExamples()) {
      addBroken("github", example.eventType(), example.body(), FAULTS.size());
    }
    for (Bodies.Example example : Bodies.jiraBodies(JIRA_BODIES).values()) {
      addBroken("jira", example.eventType(), example.body(), FAULTS.size());
    }
    Map<String, Integer> seen = new HashMap<>();
    for (Case testCase : Case.all()) {
      for (Webhook webhook : testCase.webhooks()) {
        JsonNode body = JSON.readTree(webhook.body());
        String kind = webhook.source() + webhook.eventType() + body.path("action").asText();
        if (seen.merge(kind, 1, Integer::sum) <= 3) {
          addBroken(webhook.source(), webhook.eventType(), body, 2 * FAULTS.size());
        }
      }
    }
    flush();

    assertThat(accepted).isGreaterThan(5000);
    assertThat(count("normalized_events")).isEqualTo(accepted);
    FactStore.updateAll(writer);
    assertThat(count("v_pull_requests")).isGreaterThan(100);
  }

  private void addBroken(String source, String eventType, JsonNode body, int variants) {
    for (int variant = 0; variant < variants; variant++) {
      String fault = FAULTS.get(variant % FAULTS.size());
      JsonNode copy = body.deepCopy();
      spoil(copy, fault);
      byte[] bytes = copy.toString().replace("\"FAULT\"", fault).getBytes(UTF_8);
      String id = "e" + accepted;
      EventIdentity identity = new EventIdentity("org" + accepted % ORGANISATIONS, source, id);
      WebhookRecord webhook =
          new WebhookRecord(
              identity, "h1", id, eventType, ContentType.JSON, NOW, ContentHash.of(bytes), bytes);
      NormalizeResult result = Bodies.NORMALIZER.normalize(webhook, 0, 0);
      result.match(
          event -> {
            rows.add(event.event());
            accepted++;
            return true;
          },
          unreadable -> false);
      if (accepted % ROWS_AT_ONCE == 0) {
        flush();
      }
    }
  }

  private void spoil(JsonNode node, String fault) {
    if (node instanceof ObjectNode object) {
      List<String> names = new ArrayList<>();
      object.fieldNames().forEachRemaining(names::add);
      for (String name : names) {
        if (random.nextInt(RARITY) > 0) {
          spoil(object.get(name), fault);
        } else if (fault.isEmpty()) {
          object.remove(name);
        } else {
          object.put(name, "FAULT");
        }
      }
    } else if (node instanceof ArrayNode array) {
      array.forEach(element -> spoil(element, fault));
    }
  }

  private void flush() {
    rows.flush();
  }

  private int count(String table) {
    return Integer.parseInt(writer.text("SELECT count() FROM " + table, "TSV").strip());
  }
}
