package dev.hookline.maintenance.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.typed.Shop;
import dev.hookline.tables.typed.TypedTableFiller;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An erasure takes a person's texts from a typed table, and no number. */
class TypedTextEraserIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String ORDER =
      "{\"cents\": %d, \"%s\": \"%s@example.com\", \"street\": \"Elm\", \"currency\": \"eur\"}";
  private static final String COLUMNS = "cents, email, street, currency";

  @TempDir Path home;
  private Shop shop;
  private ErasureService erasures;

  @BeforeEach
  void create() throws IOException {
    shop = Shop.create(MigratedDatabase.empty(STACK.clickHouse()).writer(), home);
    erasures =
        new ErasureService(
            shop.writer(),
            ErasureConfigs.in(home.resolve("erasures")),
            Settings.of(OutboxConfig.class, Map.of()));
    erasures.add(List.of(new Term("ann@example.com", false, "given")));
  }

  @AfterEach
  void drop() {
    erasures.close();
    shop.drop();
  }

  @Test
  void numbersAndKeptTextsStayAlsoAfterAReplay() {
    shop.store("e1", ORDER.formatted(1, "email", "ann"));
    shop.fill();
    shop.expirePayloads();
    shop.store("e2", ORDER.formatted(2, "note", "ann"));
    shop.store("e3", ORDER.formatted(3, "email", "bob"));
    List<String> erased =
        List.of("1 NULL NULL eur", "2 NULL NULL eur", "3 bob@example.com Elm eur");

    erasures.sweep(step -> {});
    shop.fill();
    assertThat(shop.read(COLUMNS)).isEqualTo(erased);
    assertThat(
            shop.run(
                "SELECT assumeNotNull(string_street) FROM typed_orders WHERE event_id = 'e2' UNION ALL SELECT assumeNotNull(payload) FROM normalized_events WHERE event_id = 'e2'"))
        .as("the bytes behind a NULL")
        .containsExactly("", "");

    TypedTableFiller worker = shop.newFiller();
    shop.store("e2", ORDER.formatted(2, "note", "ann"));
    shop.fill(worker);
    erasures.sweepNew(step -> {});
    shop.fill();
    assertThat(shop.read(COLUMNS)).isEqualTo(erased);
  }

  @Test
  void aRowThatIsRestoredAfterTheErasureOfItsEventLosesItsTexts() {
    shop.store("e1", ORDER.formatted(1, "note", "ann"));
    shop.fill();
    List<String> backup = shop.run("SELECT * FROM typed_orders FORMAT JSONEachRow");
    erasures.sweep(step -> {});

    shop.run("INSERT INTO typed_orders FORMAT JSONEachRow " + backup.get(0));
    assertThat(shop.read("street")).containsExactly("Elm");
    erasures.sweepNew(step -> {});

    assertThat(shop.read(COLUMNS)).containsExactly("1 NULL NULL eur");
  }

  @Test
  void anErasureDoesNotWaitForTheRowsOfOtherEvents() {
    shop.store("e1", ORDER.formatted(1, "email", "ann"));
    shop.store("e2", ORDER.formatted(2, "email", "bob"));

    erasures.sweep(step -> {});

    assertThat(shop.read(COLUMNS)).containsExactly("1 NULL NULL eur");
  }

  @Test
  void aFillThatHasReadThePayloadBringsNoTextBack() {
    shop.store("e1", ORDER.formatted(1, "email", "ann"));
    shop.fill();
    CompletableFuture<?> slowFill =
        CompletableFuture.runAsync(
            () ->
                shop.run(
                    "INSERT INTO typed_orders SELECT * FROM typed_orders WHERE NOT ignore(sleepEachRow(3), org)"));
    await()
        .atMost(Duration.ofMinutes(2))
        .until(
            () ->
                slowFill.isDone()
                    || !shop.run("SELECT 1 FROM system.processes WHERE query_kind = 'Insert'")
                        .isEmpty());

    erasures.sweep(step -> {});
    slowFill.join();

    assertThat(shop.read(COLUMNS)).containsExactly("1 NULL NULL eur");
  }

  @Test
  void aBrokenTableIsNamedAndDoesNotBlockTheErasure() {
    shop.store("e1", ORDER.formatted(1, "email", "ann"));
    shop.run("ALTER TABLE typed_orders DROP COLUMN string_street");

    erasures.sweep(step -> {});

    assertThat(erasures.warnings()).singleElement().asString().contains("typed table orders");
    assertThat(shop.run("SELECT payload FROM normalized_events")).containsExactly("NULL");
  }
}
