package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.TestInstallation;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The tables that {@code connect} and {@code table add} create, and {@code table list}. */
class TableCommandIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String ORDER = "{\"id\": 1, \"total_price\": \"5.00\"%s}";

  @TempDir private Path home;
  private final MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
  private TestInstallation installation;
  private OrdersTable shop;

  @BeforeEach
  void storeAnOrder() throws IOException {
    installation = TestInstallation.create(home, database);
    String admin =
        ", migrationUser: %s, migrationPassword: \"%s\"}\nerasure"
            .formatted("hookline_writer", database.server().writerPassword());
    Files.writeString(
        installation.file(), Files.readString(installation.file()).replace("}\nerasure", admin));
    shop = new OrdersTable(database.writer(), home.resolve("tables"));
    shop.store("custom-shopify", "orders/create", "e1", 0, 0, ORDER.formatted(""));
  }

  @AfterEach
  void drop() {
    shop.drop();
  }

  @Test
  void connectAddsTheTablesOnceAndKeepsTheUsersFiles() throws IOException {
    Path own = Files.createDirectory(shop.folder()).resolve("shopify_refunds.yaml");
    Files.writeString(own, OrdersTable.FILE);

    assertThat(installation.output("connect", "shopify", "acme"))
        .contains("Every analyst", "migrated_own.shopify_orders and its _current: orders")
        .doesNotContain("shopify_refunds and", "shopify_products: it has no row");
    assertThat(analyst("SELECT total_price FROM migrated_own.shopify_orders_current"))
        .containsExactly("5");
    assertThat(own).hasContent(OrdersTable.FILE);

    Files.delete(shop.folder().resolve("shopify_products.yaml"));
    shop.apply();
    shop.run("DROP TABLE typed_shopify_products SYNC");
    installation.output("connect", "shopify", "acme");
    installation.output("connect", "shopify", "other");
    assertThat(shop.folder().resolve("shopify_products.yaml")).doesNotExist();
  }

  @Test
  void declinedTablesStayOut() {
    installation.output("connect", "shopify", "acme", "--no-tables");
    installation.output("connect", "shopify", "acme");

    assertThat(shop.folder()).doesNotExist();
  }

  @Test
  void aFolderThatCannotBeWrittenIsReplaced() throws IOException {
    installation.set("tables", installation.file().resolve("tables"));
    assertThat(installation.output("table", "add", "shopify.orders"))
        .contains("clickhouse.tables", "shopify_orders.yaml: \"", "model: shopify.orders");

    installation.set("connectionStore", Files.createDirectory(home.resolve("connections")));
    installation.output("table", "add", "shopify.products");
    assertThat(installation.load().applyTables(_ -> {})).isTrue();

    assertThat(home.resolve("connections/tables/shopify_products.yaml")).exists();
    assertThat(analyst("SELECT count() FROM migrated_own.shopify_orders_current"))
        .containsExactly("1");
    assertThat(analyst("SELECT count() FROM migrated_own.shopify_products_current"))
        .containsExactly("0");
  }

  @Test
  void theListShowsWhatNoTableCovers() throws IOException {
    shop.store("custom-shopify", "carts/create", "e2", 0, 0, "{}");
    shop.store(
        "custom-shopify",
        "orders/paid",
        "e3",
        0,
        0,
        ORDER.formatted(", \"currency\": \"EUR\", \"gift\": true"));
    shop.run(
        "ALTER TABLE normalized_events UPDATE received_at = now() WHERE event_id = 'e3' SETTINGS mutations_sync = 2");
    assertThat(list().path("uncovered")).hasSize(3);

    installation.output("table", "add", "shopify.orders", "--name", "sales");
    assertThat(installation.output("table", "add", "shopify.orders")).contains("sales.yaml names");
    installation.assertFails("--name", "table", "add", "shopify.refunds", "--name", "sales");

    JsonNode list = list();
    assertThat(list.at("/models/0").toString())
        .contains("\"model\":\"shopify.orders\",\"table\":\"sales\",\"added\":true,\"events\":2");
    assertThat(list.path("uncovered").findValuesAsText("type")).containsExactly("carts/create");
    assertThat(list.path("new_fields").findValuesAsText("path")).containsExactly("gift");
  }

  private JsonNode list() throws IOException {
    return new ObjectMapper().readTree(installation.output("table", "list", "--json"));
  }

  private List<String> analyst(String query) {
    return database.analyst().text(query, "TSV").lines().toList();
  }
}
