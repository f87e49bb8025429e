package dev.hookline.metrics.bench;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.EventIdentity;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.Bodies;
import dev.hookline.schema.EventLoader;
import dev.hookline.simulator.acme.OrganisationHistory;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Generates and stores two years of an organisation's history. The simulator produces the history
 * of a small company with 12 people and 5 repositories, called the <em>seed</em>. ClickHouse then
 * copies the seed many times, with new ids and names.
 */
final class GeneratedHistory {

  static final String ORG = "acme";
  private static final Duration SPAN = Duration.ofDays(730);

  /** The end of the history. It is fixed, so that each run generates the same events. */
  static final Instant END = Instant.parse("2026-03-01T00:00:00Z");

  private static final int MIN_COPIES = 40;

  /**
   * Maximum number of events that the simulator generates. A larger history consists of more copies
   * of these events, so that the simulator's time and heap stay bounded.
   */
  private static final long MAX_SEED_EVENTS = 262_500;

  /** How many copies of the simulated history one INSERT writes. A larger INSERT could time out. */
  private static final int COPIES_PER_STATEMENT = 5;

  private static final int SEED_PEOPLE = 12;
  private static final int SEED_REPOSITORIES = 5;

  /**
   * The number of CI jobs per build. With 6, ten million events contain about 150,000 pull
   * requests.
   */
  private static final int JOBS_PER_BUILD = 6;

  private static final String SEED_PREFIX = "seed_";
  private static final int EVENTS_PER_INSERT = 5_000;
  private static final Set<String> NAME_COLUMNS =
      Set.of(
          "event_id",
          "delivery_id",
          "entity_id",
          "deployment_id",
          "named_deployment",
          "repo_name",
          "team");
  private static final String ACCOUNT_COLUMNS =
      "(account|actor|assignee|author|person|pusher|reviewer)_id|.*login|author";

  private static final Sql COLUMNS =
      Sql.of(
          """
          SELECT name, type FROM system.columns
          WHERE database = currentDatabase() AND table = {table:String} ORDER BY position""");

  private final ClickHouseClient writer;

  GeneratedHistory(ClickHouseClient writer) {
    this.writer = writer;
  }

  /** Stores the events and the objects of {@link #ORG}. */
  void load(long approximateEvents) {
    long copies = Math.max(MIN_COPIES, (approximateEvents - 1) / MAX_SEED_EVENTS + 1);
    List<String> tables = new ArrayList<>(List.of("normalized_events"));
    ObjectTypes.all().forEach(type -> tables.add(type.table()));
    insertSeed(approximateEvents / copies);
    for (String table : tables) {
      writer.execute(Sql.of("CREATE TABLE %s%2$s AS %2$s".formatted(SEED_PREFIX, table)));
      writer.execute(Sql.of("INSERT INTO %s%2$s SELECT * FROM %2$s".formatted(SEED_PREFIX, table)));
      writer.execute(Sql.of("TRUNCATE TABLE " + table));
    }
    tables.forEach(table -> copy(table, copies));
  }

  private void insertSeed(long count) {
    OrganisationHistory history =
        new OrganisationHistory(1, END)
            .span(SPAN)
            .size(SEED_PEOPLE, SEED_REPOSITORIES)
            .events(count, JOBS_PER_BUILD);
    EventLoader rows = new EventLoader(writer);
    Iterator<Webhook> webhooks = history.webhooks().iterator();
    for (int number = 1; webhooks.hasNext(); number++) {
      Webhook webhook = webhooks.next();
      EventIdentity identity = new EventIdentity(ORG, webhook.source(), webhook.deliveryId());
      rows.add(
          Bodies.normalize(
              identity, webhook.eventType(), webhook.body(), webhook.at().plusSeconds(1)));
      if (number % EVENTS_PER_INSERT == 0) {
        rows.flush();
      }
    }
    rows.flush();
  }

  private void copy(String table, long copies) {
    record Column(String name, String type) {}
    StringJoiner values = new StringJoiner(", ");
    for (Column column : writer.list(COLUMNS.bind("table", table), Column.class)) {
      values.add(valueInCopy(table, column.name(), column.type()));
    }
    String insert =
        """
        INSERT INTO ${table}
        WITH concat('X', toString(copy)) AS suffix,
            (SELECT groupArrayArray([account_id, login]) FROM ${seed}accounts FINAL WHERE kind = 'bot') AS bots
        SELECT ${values} FROM ${seed}${table} FINAL ARRAY JOIN range({first:UInt32}, {end:UInt32}) AS copy
        SETTINGS max_block_size = 16000, min_insert_block_size_rows = 400000, max_threads = 1""";
    Sql ofSeed = Sql.of(insert).with("seed", SEED_PREFIX).with("values", values.toString());
    Sql statement = ofSeed.with("table", table).bind("copies", copies);
    for (long first = 0; first < copies; first += COPIES_PER_STATEMENT) {
      long end = Math.min(copies, first + COPIES_PER_STATEMENT);
      writer.execute(statement.bind("first", first).bind("end", end));
    }
  }

  /**
   * Returns the SQL expression for a column in one copy of the simulated history. It makes ids and
   * names unique to the copy, except those of bots.
   */
  private static String valueInCopy(String table, String column, String type) {
    if (type.equals("UInt64") && column.matches("(.*_)?id")) {
      // Interleaved, so that ids still grow with time across all repositories.
      return "if(%1$s = 0, 0, %1$s * {copies:UInt32} + copy)".formatted(column);
    } else if (NAME_COLUMNS.contains(column)
        || (table + "." + column).equals("repositories.name")) {
      return "if(%1$s = '', '', concat(%1$s, suffix))".formatted(column);
    } else if (column.matches(ACCOUNT_COLUMNS)) {
      return "if(%1$s = '' OR has(bots, %1$s), %1$s, concat(%1$s, suffix))".formatted(column);
    }
    return switch (column) {
      case "issue_key" -> "replaceOne(issue_key, '-', concat(suffix, '-'))";
      case "issue_keys" -> "arrayMap(key -> replaceOne(key, '-', concat(suffix, '-')), issue_keys)";
      case "ingest_block" -> "reinterpretAsUUID(sipHash128({first:UInt32}, blockNumber()))";
      // Neither facts nor panels read payloads, and compressing them would take minutes.
      case "payload" -> "NULL";
      default -> column;
    };
  }
}
