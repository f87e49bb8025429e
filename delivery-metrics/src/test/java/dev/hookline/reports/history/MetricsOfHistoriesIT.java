package dev.hookline.reports.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Sends each history as webhooks, and compares the metrics with values that were worked out by
 * hand. A copy of each history arrives out of order, late and with duplicates.
 */
class MetricsOfHistoriesIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<String, GoldenHistory> HISTORIES = Histories.all();

  private static final int BLOCKS = 3;

  private static EventDatabase database;

  @BeforeAll
  static void insertAll() {
    database = new EventDatabase(STACK.clickHouse());
    List<NormalizedEvent> events = new ArrayList<>();
    List<String> catalogs = new ArrayList<>();
    for (GoldenHistory history : HISTORIES.values()) {
      events.addAll(history.events(history.org()));
      catalogs.add(catalog(history, history.org()));
    }
    database.insert(events);
    Random random = new Random(1);
    List<NormalizedEvent> shuffled = new ArrayList<>();
    for (GoldenHistory history : HISTORIES.values()) {
      String org = history.org() + "-copy";
      shuffled.addAll(history.lateEvents(org, random));
      catalogs.add(catalog(history, org));
    }
    Collections.shuffle(shuffled, random);
    int size = shuffled.size() / BLOCKS + 1;
    for (int from = 0; from < shuffled.size(); from += size) {
      database.insert(shuffled.subList(from, Math.min(from + size, shuffled.size())));
    }
    database.insert("catalogs", catalogs);
    database.updateFacts();
  }

  @TestFactory
  Stream<DynamicTest> metrics() {
    return HISTORIES.entrySet().stream()
        .map(named -> DynamicTest.dynamicTest(named.getKey(), () -> check(named.getValue())));
  }

  /** Compares the original and the shuffled copy in every table and view with objects or facts. */
  @TestFactory
  Stream<DynamicTest> orderDelaysAndRepetitionsChangeNothing() {
    return database
        .run(
            "SELECT name, if(engine = 'ReplacingMergeTree', 'FINAL', '') FROM system.tables"
                + " WHERE database = currentDatabase() AND name IN"
                + " (SELECT table FROM system.columns WHERE database = currentDatabase() AND name = 'org')"
                + " AND NOT match(name, '^fill_|^fact_|^[.]inner|event|employee|hook_checks|missed|completeness|job_urls|findings|internal_series')")
        .stream()
        // Reports to the API are ordered by their receipt, so a delay does change them.
        .filter(table -> !table.contains("_reports"))
        .map(table -> DynamicTest.dynamicTest(table, () -> compare(table)));
  }

  private static void check(GoldenHistory history) {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    history.expected().keySet().forEach(sql -> rows.put(sql, history.rows(database, sql)));
    assertThat(rows).isEqualTo(history.expected());
  }

  private static void compare(String table) {
    assertThat(
            database.run(
                "SELECT groupArray(org), row FROM (SELECT org, tuple(* EXCEPT org) AS row FROM "
                    + table
                    + ") GROUP BY splitByChar('-', org)[1], row HAVING count() <> 2"
                    + " ORDER BY row LIMIT 4"))
        .isEmpty();
    assertThat(database.run("SELECT count() > 0 FROM " + table)).containsExactly("1");
  }

  private static String catalog(GoldenHistory history, String org) {
    return JSON.createObjectNode().put("org", org).put("document", history.catalog()).toString();
  }
}
