package dev.hookline.metrics.cli.cases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactStore;
import dev.hookline.reports.setup.CatalogDocument;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks every {@link Case} of this module and of delivery-metrics/facts through the views. All
 * share one database, and each has its own organisation.
 */
class CasesIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final Path ROOT = Checkout.root();
  private static final List<Case> CASES = new ArrayList<>();

  private static ClickHouseClient writer;
  private static ClickHouseClient analyst;

  @BeforeAll
  static void insertAll(@TempDir Path temporary) throws IOException {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    writer = database.writer();
    analyst = database.analyst();
    EventLoader rows = new EventLoader(writer);
    StringBuilder catalogs = new StringBuilder("INSERT INTO catalogs FORMAT JSONEachRow\n");
    try (Stream<Path> providers =
            Files.walk(ROOT.resolve("delivery-metrics/src/test/resources/cases"));
        Stream<Path> delivery =
            Files.walk(ROOT.resolve("delivery-metrics/src/test/resources/cases"))) {
      for (Path file :
          Stream.concat(providers, delivery).filter(Files::isRegularFile).sorted().toList()) {
        Case testCase = Case.read(file, "case-" + CASES.size());
        CASES.add(testCase);
        testCase.events().forEach(rows::add);
        catalogs.append(catalogRow(testCase, temporary.resolve("catalog.yaml"))).append('\n');
      }
    }
    rows.flush();
    run(catalogs.toString());
    FactStore.updateAll(writer);
  }

  @TestFactory
  Stream<DynamicTest> eachQueryGivesItsRows() {
    assertThat(CASES).isNotEmpty();
    return CASES.stream()
        .map(testCase -> DynamicTest.dynamicTest(testCase.name(), () -> check(testCase)));
  }

  private static void check(Case testCase) throws IOException {
    assertThat(testCase.json().path("expect")).isNotEmpty();
    for (JsonNode expected : testCase.json().path("expect")) {
      String sql = expected.path("sql").asText().replace("{org}", testCase.org());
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
