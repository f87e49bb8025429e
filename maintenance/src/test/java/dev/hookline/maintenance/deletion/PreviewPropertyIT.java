package dev.hookline.maintenance.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.schema.Deletion.Kind;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Draws events, conflicts and selections. Few ids are used, so that rows of different types, days
 * and sources share them.
 */
class PreviewPropertyIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final List<String> TYPES = List.of("created", "updated", "closed");
  private static final List<String> SOURCES = List.of("custom-shop", "custom-notes");
  private static final int SELECTIONS = 5;

  private static final String EVENT =
      "('%s', '%s', '%s', 'e%d', '2024-03-0%5$d 10:00:00', '2024-03-0%5$d 10:00:00', 'payload', %6$s, '{\"cents\": %7$d}', generateUUIDv7())";

  private static final String EVENTS =
      "SELECT org, source, event_type, event_id, toDate(event_time) FROM v_events";
  private static final String REJECTS =
      "SELECT org, source, event_type, event_id, kafka_offset FROM v_rejected_events";

  @TempDir Path folder;
  private final MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
  private OrdersTable shop;
  private int offset;

  @BeforeEach
  void openTables() {
    shop = new OrdersTable(database.writer(), folder);
  }

  @AfterEach
  void dropTables() {
    shop.drop();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Thorough(except = {1, 2})
  void theRowsThatVanishAreThoseOfThePreview(long seed) throws IOException {
    Random random = new Random(seed);
    shop.apply("source: custom-shop\ncolumns:\n  cents: {path: cents, type: Int64}");
    store(random);
    Sweeper sweeper = new Sweeper(database.writer(), ErasureConfig.NONE, OutboxConfig.NONE);
    long vanished = 0;

    for (int round = 0; round < SELECTIONS; round++) {
      Selection selection = draw(random, round == SELECTIONS - 1);
      List<String> events = shop.run(EVENTS);
      List<String> rejects = shop.run(REJECTS);
      long typedRows = shop.read("cents").size();

      DeletionPreview preview = sweeper.deletions().preview(selection, () -> {});
      if (!preview.isEmpty()) {
        sweeper.deletions().delete(preview);
      }
      sweeper.sweepNew(_ -> {});

      List<String> gone = without(events, shop.run(EVENTS));
      Map<String, Long> shown = new HashMap<>();
      preview
          .events()
          .forEach(one -> shown.put("acme " + one.source() + " " + one.type(), one.events()));
      assertThat(
              gone.stream()
                  .collect(
                      Collectors.groupingBy(
                          row -> row.replaceFirst(" e\\d.*", ""), Collectors.counting())))
          .as("the events that %s has removed", selection)
          .isEqualTo(shown);
      assertThat(without(rejects, shop.run(REJECTS)))
          .as("the rejects of %s", selection)
          .hasSize((int) preview.rejects());
      assertThat(typedRows - shop.read("cents").size())
          .as("the typed rows of %s", selection)
          .isEqualTo(preview.tables().stream().mapToLong(DeletionPreview.TableRows::rows).sum());
      // An event goes only if it is selected, or is another row of a selected event.
      selection
          .type()
          .ifPresent(
              type ->
                  assertThat(gone)
                      .allMatch(
                          row ->
                              gone.stream()
                                  .anyMatch(
                                      other ->
                                          other.contains(" " + type + " ")
                                              && identity(other).equals(identity(row)))));
      assertThat(shop.run("SELECT sum(events) FROM v_events_by_hour"))
          .containsExactly("" + (events.size() - gone.size()));
      vanished += gone.size();
    }
    assertThat(vanished).isPositive();
  }

  /**
   * Most ids have one event and up to two conflicts, and some have a second row with another time.
   */
  private void store(Random random) {
    List<String> events = new ArrayList<>();
    List<String> rejects = new ArrayList<>();
    for (String org : List.of("acme", "other")) {
      for (String source : SOURCES) {
        for (int id = 0; id < 8; id++) {
          int day = 1 + random.nextInt(4);
          String received = random.nextBoolean() ? "now() - 60" : "'2024-03-09 00:00:00'";
          for (int copy = random.nextInt(5) == 0 ? 0 : 1; copy < 2; copy++) {
            events.add(
                EVENT.formatted(
                    org,
                    source,
                    pick(random, TYPES),
                    id,
                    day + 4 * copy,
                    received,
                    random.nextInt(3)));
          }
          for (int conflicts = random.nextInt(3); conflicts > 0; conflicts--) {
            rejects.add(
                "('webhook-events', %d, 'identity_conflict', '%s', '%s', '%s', 'e%d', %s)"
                    .formatted(offset++, org, source, pick(random, TYPES), id, received));
          }
        }
      }
    }
    shop.run(
        "INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time, event_time_source, received_at, payload, ingest_block) VALUES "
            + String.join(", ", events));
    shop.run(
        "INSERT INTO rejected_events (topic, kafka_offset, reason, org, source, event_type, event_id, received_at) VALUES "
            + String.join(", ", rejects));
    shop.catchUp(shop.newUpdater());
  }

  /** Only the last selection may take everything. */
  private static Selection draw(Random random, boolean isLast) {
    while (true) {
      Selection selection =
          new Selection(
              "acme",
              sometimes(random, 2, pick(random, SOURCES)),
              sometimes(random, 2, pick(random, TYPES)),
              sometimes(random, 4, "e" + random.nextInt(8)).stream().toList(),
              sometimes(random, 3, LocalDate.of(2024, 3, 2 + random.nextInt(6))),
              sometimes(random, 5, "JSONExtractInt(payload, 'cents') = " + random.nextInt(3)));
      if (isLast ? selection.kind() != Kind.CHOSEN : selection.kind() != Kind.ALL) {
        return selection;
      }
    }
  }

  private static String identity(String row) {
    String[] fields = row.split(" ", -1);
    return fields[1] + " " + fields[3];
  }

  private static List<String> without(List<String> rows, List<String> others) {
    return rows.stream().filter(row -> !others.contains(row)).toList();
  }

  private static <T> Optional<T> sometimes(Random random, int oneIn, T value) {
    return random.nextInt(oneIn) == 0 ? Optional.of(value) : Optional.empty();
  }

  private static String pick(Random random, List<String> values) {
    return values.get(random.nextInt(values.size()));
  }
}
