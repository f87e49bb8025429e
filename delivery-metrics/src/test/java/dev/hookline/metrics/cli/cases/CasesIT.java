package dev.hookline.metrics.cli.cases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.reports.setup.CatalogDocument;
import dev.hookline.reports.testing.UnmergedFacts;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks every {@link Case} through the views. Its webhooks arrive out of order, late and with
 * duplicates. All cases share one database, and each has its own organisation.
 */
class CasesIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final int BLOCKS = 3;

  private static List<Case> cases;
  private static ClickHouseClient writer;
  private static ClickHouseClient analyst;

  @BeforeAll
  static void insertAll(@TempDir Path temporary) throws IOException {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    writer = database.writer();
    analyst = database.analyst();
    cases = Case.all();
    Random random = new Random(1);
    List<NormalizedEvent> events = new ArrayList<>();
    StringBuilder catalogs = new StringBuilder("INSERT INTO catalogs FORMAT JSONEachRow\n");
    for (Case testCase : cases) {
      events.addAll(testCase.lateEvents(random));
      catalogs.append(catalogRow(testCase, temporary.resolve("catalog.yaml"))).append('\n');
    }
    Collections.shuffle(events, random);
    int size = events.size() / BLOCKS + 1;
    for (int from = 0; from < events.size(); from += size) {
      EventLoader rows = new EventLoader(writer);
      events.subList(from, Math.min(from + size, events.size())).forEach(rows::add);
      rows.flush();
    }
    run(catalogs.toString());
    UnmergedFacts.update(writer);
  }

  @TestFactory
  Stream<DynamicTest> eachQueryGivesItsRows() {
    assertThat(cases).isNotEmpty();
    return cases.stream()
        .map(testCase -> DynamicTest.dynamicTest(testCase.name(), () -> check(testCase)));
  }

  /** Facts are computed from objects alone, so the copies that arrive in order need none. */
  @TestFactory
  Stream<DynamicTest> orderDelaysAndRepetitionsChangeNoObject() throws IOException {
    EventLoader rows = new EventLoader(writer);
    for (Case testCase : cases) {
      testCase.events(testCase.org() + "-copy").forEach(event -> rows.addObjects(event.objects()));
    }
    rows.flush();
    return ObjectTypes.all().stream()
        .map(ObjectType::table)
        .filter(table -> !table.endsWith("_reports"))
        .map(table -> DynamicTest.dynamicTest(table, () -> compareWithCopies(table)));
  }

  private static void compareWithCopies(String table) {
    String differences =
        """
        SELECT groupArray(org), row
        FROM (SELECT org, tuple(* EXCEPT (org, version)) AS row FROM %s FINAL)
        GROUP BY splitByChar('-', org)[1], row HAVING count() <> 2 ORDER BY row LIMIT 4""";
    assertThat(writer.text(differences.formatted(table), "TSV")).isEmpty();
    assertThat(writer.text("SELECT 1 FROM " + table + " LIMIT 1", "TSV")).isNotEmpty();
  }

  private static void check(Case testCase) throws IOException {
    assertThat(testCase.json().path("expect")).isNotEmpty();
    for (JsonNode expected : testCase.json().path("expect")) {
      Sql sql = testCase.query(expected);
      assertThat(comparable(JSON.readTree(analyst.text(sql, "JSONCompact")).path("data")))
          .as("%s: %s", testCase.name(), expected.path("why").asText())
          .isEqualTo(comparable(expected.path("rows")));
    }
  }

  /** Normalizes a value for comparison, so that 1, 1.0, "1" and true are equal. */
  private static String comparable(JsonNode value) {
    if (value.isArray()) {
      return value.valueStream().map(CasesIT::comparable).toList().toString();
    }
    String text = value.isBoolean() ? Integer.toString(value.asInt()) : value.asText();
    return text.matches("-?\\d+(\\.\\d+)?")
        ? new BigDecimal(text).stripTrailingZeros().toPlainString()
        : value.toString();
  }

  private static JsonNode catalogRow(Case testCase, Path file) throws IOException {
    JsonNode yaml = testCase.json().path("catalog");
    Files.writeString(
        file, "organisation: " + testCase.org() + "\n" + (yaml.isTextual() ? yaml.asText() : ""));
    CatalogDocument document = CatalogDocument.load(file);
    return JSON.createObjectNode()
        .put("org", testCase.org())
        .put("document", document.json().toString());
  }

  private static void run(String sql) {
    writer.text(sql, "TSV");
  }
}
