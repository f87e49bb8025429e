package dev.hookline.maintenance.erasure;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.contract.ContentHash;
import dev.hookline.maintenance.erasure.SweptTable.Column;
import dev.hookline.schema.objects.BufferedInserts;
import dev.hookline.schema.objects.Literals;
import dev.hookline.schema.objects.RowBinary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * New values for one partition, applied by one mutation. A mutation keeps each row's version and
 * block, fires no materialized view, and is finished by the server if this process dies.
 *
 * <p>The new values are staged in a table, under the hash of the old ones. So no statement contains
 * an erased string, and a value that somebody else has changed meanwhile is left alone.
 *
 * <p>A mutation of a replicated table cannot read the staged values. There it attaches changed
 * copies of the rows, and then deletes the old ones.
 */
final class Replacements {

  /** The server holds the staged values in memory. */
  private static final long MAX_BYTES = 256L << 20;

  private static final Duration MUTATION_TIMEOUT = Duration.ofHours(1);
  private static final long MAX_POLL_MILLIS = 1_000;
  private static final String ANY_NAME = "^erase_[0-9a-f]{12}_";

  private final ClickHouseClient writer;
  private final SweptTable table;
  private final String partition;
  private final String rows;
  private final String prefix;
  private final String values;
  private final BufferedInserts inserts;
  private final Set<Column> columns = new LinkedHashSet<>();
  private final Set<String> staged = new HashSet<>();
  private long bytes;

  /**
   * Creates no table yet.
   *
   * @param rows an SQL condition for the rows that may have old values
   */
  Replacements(ClickHouseClient writer, SweptTable table, String partition, String rows) {
    this.writer = writer;
    this.table = table;
    this.partition = partition;
    this.rows = rows;
    this.prefix = "erase_" + UUID.randomUUID().toString().substring(24) + "_";
    this.values = writer.database() + "." + prefix + "values";
    this.inserts = new BufferedInserts(writer);
  }

  /** Drops the tables of killed sweeps. A mutation that reads a dropped table would never end. */
  static void dropAbandoned(ClickHouseClient writer) {
    writer
        .text(
            """
            SELECT name FROM system.tables
            WHERE database = currentDatabase() AND match(name, '%s') AND metadata_modification_time < now() - %d
                AND substring(name, 1, 19) NOT IN (
                    SELECT extract(command, 'erase_[0-9a-f]{12}_') FROM system.mutations
                    WHERE database = currentDatabase() AND NOT is_done)"""
                .formatted(ANY_NAME, MUTATION_TIMEOUT.toSeconds()),
            "TSV")
        .lines()
        .forEach(name -> writer.text("DROP TABLE IF EXISTS " + name + " SYNC", "TSV"));
  }

  void add(Column column, byte[] before, String after) {
    if (columns.isEmpty()) {
      run(
          "CREATE TABLE %s (old String, new String) ENGINE = Join(ANY, LEFT, old)"
              .formatted(values));
    }
    columns.add(column);
    String old = column.name() + ":" + ContentHash.of(before);
    if (staged.add(old)) {
      bytes += old.length() + after.length();
      inserts.add(values, row -> List.of(old, after).forEach(text -> RowBinary.write(text, row)));
    }
  }

  boolean isFull() {
    return bytes >= MAX_BYTES;
  }

  /** Returns when all added values are replaced. Call it once. */
  void apply() throws InterruptedException {
    if (columns.isEmpty()) {
      return;
    }
    inserts.flush();
    List<Column> keys = columns.stream().filter(Column::isKey).toList();
    List<Column> others = columns.stream().filter(column -> !column.isKey()).toList();
    if (table.isReplicated()) {
      replaceRows(List.copyOf(columns));
    } else {
      if (!others.isEmpty()) {
        update(others);
      }
      if (!keys.isEmpty()) {
        move(keys);
      }
    }
    run("DROP TABLE IF EXISTS " + values + " SYNC");
  }

  private void update(List<Column> changed) throws InterruptedException {
    List<String> assignments = new ArrayList<>();
    for (Column column : changed) {
      assignments.add(column.quoted() + " = " + newValue(column));
      if (table.marksPayloads() && column.name().equals("payload")) {
        assignments.add("erased = erased OR " + isOld(column));
      }
    }
    mutate("UPDATE " + String.join(", ", assignments), isAnyOld(changed));
  }

  /** A key cannot be updated. So it copies the rows, and then deletes exactly the copied ones. */
  private void move(List<Column> keys) throws InterruptedException {
    String moved = copyOldRows(keys);
    // The same rows may have been moved before, and deleted since: they must not count as a retry.
    run(
        "INSERT INTO %s SELECT * REPLACE (%s) FROM %s SETTINGS async_insert = 0, insert_deduplication_token = '%s'"
            .formatted(
                table.quoted(),
                join(keys, key -> newValue(key) + " AS " + key.quoted(), ", "),
                moved,
                prefix));
    mutate("DELETE", isIn(moved));
    run("DROP TABLE IF EXISTS " + moved + " SYNC");
  }

  /** Attaches the copies, because an INSERT would fire the views. */
  private void replaceRows(List<Column> changed) {
    ClickHouseClient patient = writer.withTimeout(MUTATION_TIMEOUT);
    String old = copyOldRows(changed);
    String copies = prefix + "copies";
    List<String> replaced = new ArrayList<>();
    for (Column column : changed) {
      replaced.add(newValue(column) + " AS " + column.quoted());
      if (table.marksPayloads() && column.name().equals("payload")) {
        replaced.add("(erased OR " + isOld(column) + ") AS erased");
      }
    }
    Replicas.createLocalTable(writer, copies, table.name());
    // Without the last setting, one new value would be computed from another.
    run(
        "INSERT INTO %s SELECT * REPLACE (%s) FROM %s SETTINGS async_insert = 0, insert_deduplicate = 0, prefer_column_name_to_alias = 1"
            .formatted(copies, String.join(", ", replaced), old));
    for (String id : run("SELECT DISTINCT _partition_id FROM " + copies).lines().toList()) {
      // No replica may delete a row before it has the copy.
      patient.text(
          "ALTER TABLE %s ATTACH PARTITION ID %s FROM %s SETTINGS alter_sync = 2"
              .formatted(table.quoted(), Literals.of(id), copies),
          "TSV");
    }
    Replicas.deleteByHash(patient, table.name(), partition, rows + " AND " + isIn(old));
    run("DROP TABLE IF EXISTS " + copies + " SYNC");
    run("DROP TABLE IF EXISTS " + old + " SYNC");
  }

  /** Copies the rows that have old values into a new table, and returns its name. */
  private String copyOldRows(List<Column> changed) {
    String copy = writer.database() + "." + prefix + "rows";
    run(
        "CREATE TABLE %s ENGINE = MergeTree ORDER BY tuple() AS SELECT * FROM %s WHERE %s AND %s"
            .formatted(copy, table.quoted(), rows, isAnyOld(changed)));
    return copy;
  }

  private String isIn(String copy) {
    String all =
        run("SELECT * FROM %s LIMIT 0 FORMAT TSVWithNames".formatted(table.quoted()))
            .replace("\t", "`, `");
    // As text, because the hash of a NULL is NULL.
    String content = "sipHash128(toString(tuple(`" + all + "`)))";
    return "%1$s IN (SELECT %1$s FROM %2$s)".formatted(content, copy);
  }

  private void mutate(String command, String condition) throws InterruptedException {
    run(
        "ALTER TABLE %s %s IN PARTITION ID %s WHERE %s AND %s SETTINGS mutations_sync = 0"
            .formatted(table.quoted(), command, Literals.of(partition), rows, condition));
    String own =
        "database = %s AND position(command, '%s') > 0"
            .formatted(Literals.of(writer.database()), prefix);
    long deadline = Sleeper.SYSTEM.nanoTime() + MUTATION_TIMEOUT.toNanos();
    for (long pause = 5;
        Sleeper.SYSTEM.nanoTime() - deadline < 0;
        pause = Math.min(MAX_POLL_MILLIS, pause * 2)) {
      List<String> failures = new ArrayList<>();
      writer.rows(
          "SELECT latest_fail_reason FROM system.mutations WHERE NOT is_done AND " + own,
          row -> failures.add(row.get(0).asText()));
      if (failures.isEmpty()) {
        return;
      } else if (!failures.get(0).isEmpty()) {
        // Otherwise the server would retry it for ever, and block later mutations.
        run("KILL MUTATION WHERE " + own);
        throw HooklineException.error(
            "ClickHouse cannot change %s; run it again when this is fixed: %s"
                .formatted(table.name(), failures.get(0).lines().findFirst().orElse("")));
      }
      Sleeper.SYSTEM.sleep(Duration.ofMillis(pause));
    }
    throw HooklineException.error(
        "ClickHouse has not changed %s within an hour; see system.mutations, and run it again"
            .formatted(table.name()));
  }

  private String newValue(Column column) {
    return column.isArray()
        ? "arrayMap(x -> coalesce(%s, x), %s)".formatted(lookUp(column, "x"), column.quoted())
        : "coalesce(%s, %s)".formatted(lookUp(column, column.quoted()), column.quoted());
  }

  private String isOld(Column column) {
    return column.isArray()
        ? "arrayExists(x -> isNotNull(%s), %s)".formatted(lookUp(column, "x"), column.quoted())
        : "isNotNull(%s)".formatted(lookUp(column, column.quoted()));
  }

  private String isAnyOld(List<Column> changed) {
    return "(" + join(changed, this::isOld, " OR ") + ")";
  }

  private String lookUp(Column column, String value) {
    return "joinGetOrNull('%s', 'new', concat(%s, lower(hex(SHA256(CAST(ifNull(%s, '') AS String))))))"
        .formatted(values, Literals.of(column.name() + ":"), value);
  }

  private static String join(List<Column> list, Function<Column, String> sql, String separator) {
    return list.stream().map(sql).collect(Collectors.joining(separator));
  }

  private String run(String sql) {
    return writer.text(sql, "TSV").strip();
  }
}
