package dev.hookline.tables.typed;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Finds the events that need a row in one typed table, and inserts these rows in batches of a
 * bounded size. Any insert can be repeated, because a row has its event's key.
 *
 * <p>A row's version has the table's revision in its upper half, and the event's version in its
 * lower half. A row that is made without a payload has the revision 0. So it never replaces values,
 * and it is made again if a restore brings the payload back.
 *
 * <p>A row's {@code unfit} column lists the stored columns whose type did not fit the payload's
 * value, separated by spaces. It is NULL in the rows of 0.6.0, which are made again for that
 * reason.
 */
final class TypedRowWriter {
  /** Copied from the event. A table from an older backup lacks them until the next migration. */
  static final List<String> LATER_COLUMNS =
      List.of("batch_position", "action", "event_time_source");

  /** The entry of {@code unfit} for an event whose own time could not be read. */
  static final String UNFIT_TIME = "event_time";

  /** Starts the entry of {@code unfit} for a column that has rounded its value. */
  static final String ROUNDED = "rounded:";

  /** Bounds the time of a comparison, and the memory for its ids. */
  private static final int PAGE_ROWS = 100_000;

  /**
   * The work for an event, in parsed bytes. ClickHouse parses the payload once for each column, and
   * a repair of the payload costs as much as 40 columns. A conversion costs as much as 300 bytes.
   */
  private static final String COST =
      "(if(payload.null, 0, payload_size) + 300) * ({column_count:UInt32} + 40)";

  /** A payload may be one long array, whose elements are converted one by one. */
  private static final int COLUMNS_PER_ARRAY = 30;

  /** A batch takes a few seconds, and has at most 13 MB of payloads besides its first one. */
  private static final long BATCH_COST = 500_000_000;

  /** Less than the minute for which an erasure waits for running inserts. */
  private static final Duration INSERT_TIMEOUT = Duration.ofSeconds(50);

  private static final Map<String, String> SETTINGS =
      Map.of(
          "max_threads",
          "1",
          "max_block_size",
          "1024",
          "insert_deduplicate",
          "0",
          "precise_float_parsing",
          "1",
          "use_query_condition_cache",
          "0",
          "max_query_size",
          "2000000",
          "max_ast_elements",
          "500000");

  private static final String VERSION =
      "bitShiftLeft(toUInt128(if(payload.null, 0, {revision:UInt64})), 64) + version";

  private static final String INSERT =
      """
      INSERT INTO ${table} (${row_key}, event_time, received_at, version, readable, ${columns})
      ${texts} SELECT ${event_key}, event_time, received_at, ${version}, ${readable}, ${values} FROM ${payloads}""";

  /**
   * The events of a batch, with {@code json} as a column. As an alias, its expression would be
   * analysed again for each use, which takes longer than a small batch itself.
   */
  private static final String PAYLOADS =
      """
      (WITH ${json} SELECT org, source, event_type, action, payload_time, event_id, event_time, event_time_source,
          received_at, batch_position, version, payload, json FROM ${batch})""";

  /**
   * The user accepts an unreadable time by removing its mark, so a new row must not bring it back.
   */
  private static final String IS_TIME_ACCEPTED =
      """
      (${event_key}) IN (
          SELECT ${row_key} FROM ${table}
          WHERE org = {org:String} AND _partition_id = {partition:String} AND payload_time = 0 AND ${range}
              AND %s AND NOT has(splitByChar(' ', ifNull(unfit, '%s')), '%<s'))"""
          .formatted(TypedTable.HAS_UNREADABLE_TIME, UNFIT_TIME);

  private static final String LOST_VALUES =
      "${texts} SELECT sum(greatest(0, toInt64(${before}) - toInt64(${after}))) FROM ${payloads}";

  /** Of several rows with one version, FINAL shows the last. Hashes text, as a NULL has no hash. */
  private static final String WRONG_VALUES =
      """
      ${texts}
      SELECT count() AS rows, any(event_id) AS example
      FROM (
          SELECT sipHash128(${event_key}, received_at) AS row, event_id,
              sipHash64(toString(tuple(event_time, ${values}))) AS expected, [${clearable_values}] AS expected_texts
          FROM ${payloads}) AS events
      JOIN (
          SELECT sipHash128(${row_key}, received_at) AS row,
              argMax(sipHash64(toString(tuple(event_time, ${columns}))), (version, _block_number)) AS stored,
              argMax([${clearable_columns}], (version, _block_number)) AS stored_texts
          FROM ${table} PREWHERE ${page} AND ${range}
          WHERE bitShiftRight(version, 64) >= {revision:UInt64} GROUP BY row) AS stored_rows
      USING (row) WHERE expected != stored OR arrayExists((a, b) -> b != 0 AND a != b, expected_texts, stored_texts)""";

  private static final String REPLACED_ROWS =
      """
      SELECT count() FROM (
          SELECT sipHash128(${row_key}) AS row, version AS stored, ${is_checked} AS is_checked FROM ${table}
          WHERE org = {org:String} AND _partition_id = {partition:String} AND ${range}
              AND (${row_key}) IN (SELECT ${event_key} FROM ${batch})) AS stored_rows
      JOIN (SELECT sipHash128(${event_key}) AS row, ${version} AS made FROM ${batch}) AS events USING (row)
      WHERE stored < made OR (stored = made AND NOT is_checked)""";

  private static final String HAS_STORED_KEY =
      """
      SELECT org FROM ${table} WHERE org = {org:String} AND ${listed} AND (${columns}) IN (
          ${texts} SELECT ${values} FROM ${payloads} WHERE ${filter})
      LIMIT 1""";

  private static final String BATCH =
      """
      ${events} AND org = {org:String} AND _partition_id = {partition:String}
          AND ${range} AND ${condition}""";

  /** Only the last condition is exact, and only the others can use the primary index. */
  private static final String IN_RANGE =
      """
      event_type BETWEEN unhex({range_types:Array(String)}[1]) AND unhex({range_types:Array(String)}[2])
          AND payload_time BETWEEN {range_earliest:DateTime64(3, 'UTC')} AND {range_latest:DateTime64(3, 'UTC')}
          AND event_id BETWEEN unhex({range_ids:Array(String)}[1]) AND unhex({range_ids:Array(String)}[2])
          AND ${key} BETWEEN {first_key:String} AND {last_key:String}""";

  /** The rest of the sorting key as one text, so that the payloads of a batch lie together. */
  private static final String KEY =
      "hex(concat(event_type, '\\0', toString(payload_time), event_id))";

  private static final String BATCHES =
      """
      SELECT org, partition, min(key) AS first_key, max(key) AS last_key, min(received_at) AS first_received,
          [hex(min(event_type)), hex(max(event_type))] AS types, min(payload_time) AS earliest, max(payload_time) AS latest,
          [hex(min(event_id)), hex(max(event_id))] AS ids
      FROM (
          SELECT org, _partition_id AS partition, ${key} AS key, received_at, event_type, payload_time, event_id,
              sum(${cost}) OVER (PARTITION BY org, partition ORDER BY key) AS total
          FROM ${events} AND ${condition})
      GROUP BY org, partition, intDiv(total - 1, {batch_cost:UInt64}) ORDER BY partition DESC, first_key""";

  /**
   * An event with a payload needs a row of this revision. For any other event, any revision will
   * do. The filter is outside of PREWHERE, so it reads only the payloads of these events.
   */
  private static final String IS_MISSING =
      """
      ${page} AND sipHash128(${event_key}, ${version}) NOT IN (
          SELECT sipHash128(${row_key}, arrayJoin([if(${is_checked}, version, 0), toUInt128(toUInt64(version))]))
          FROM ${table} WHERE ${page} AND ${range})
      WHERE ${filter}""";

  private static final String IN_PAGE =
      """
      org = {org:String} AND _partition_id = {partition:String}
          AND received_at BETWEEN {first:DateTime64(3, 'UTC')} AND {last:DateTime64(3, 'UTC')}""";

  private static final String PAGES =
      """
      SELECT org, partition, min(earliest) AS first, max(latest) AS last, sum(gone) AS without_payload FROM (
          SELECT org, _partition_id AS partition, min(received_at) AS earliest, max(received_at) AS latest,
              countIf(payload_expired OR erased) AS gone,
              sum(count()) OVER (PARTITION BY org, partition ORDER BY earliest) AS total
          FROM ${events} AND _partition_id IN {partitions:Array(String)} AND ${condition}
          GROUP BY org, partition, toStartOfMinute(received_at))
      GROUP BY org, partition, intDiv(total - 1, {page_rows:UInt32}) ORDER BY last DESC""";

  /** An organisation's events in a partition that were received between two times, inclusive. */
  record Page(String org, String partition, Instant first, Instant last, long withoutPayload) {}

  /**
   * An organisation's events in a partition between two values of {@link #KEY}, inclusive, with the
   * lowest and the highest value of each of its parts.
   */
  record KeyRange(
      String org,
      String partition,
      String firstKey,
      String lastKey,
      Instant firstReceived,
      List<String> types,
      Instant earliest,
      Instant latest,
      List<String> ids) {}

  /** The events of one insert: those of the range that meet the SQL condition. */
  record Batch(KeyRange range, Sql condition) {}

  /** How many rows differ from their payloads, and the event id of one. */
  record WrongValues(long rows, String example) {}

  private final ClickHouseClient writer;
  private final TypedTable table;
  private final List<TypedColumn> columns;
  private final List<String> laterColumns;

  /** Likewise for a backup of 0.6.0. */
  private final boolean hasUnfit;

  TypedRowWriter(ClickHouseClient writer, TypedTable table) {
    this.writer = writer.withSettings(SETTINGS).withServerTimeout();
    this.table = table;
    // The user may drop a column that the file no longer has.
    List<String> stored = TypedTables.storedColumns(writer, table);
    this.laterColumns = LATER_COLUMNS.stream().filter(stored::contains).toList();
    this.hasUnfit = stored.contains("unfit");
    this.columns =
        table.columns().stream()
            .filter(column -> !column.removed() || stored.contains(column.storedName()))
            .toList();
  }

  /** Returns the pages of the events that exist now, the newest first. */
  List<Page> pages(Collection<String> partitions) {
    return pages(partitions, Sql.of("true"));
  }

  /** Returns pages that cover the events that meet an SQL condition, and perhaps others. */
  List<Page> pages(Collection<String> partitions, Sql condition) {
    return writer.list(
        complete(Sql.of(PAGES).with("condition", condition))
            .bind("partitions", List.copyOf(partitions))
            .bind("page_rows", PAGE_ROWS),
        Page.class);
  }

  /**
   * Compares the ids of a page, and returns the batches of the events that lack their row.
   *
   * @param filter SQL that selects among these events; it may read their payloads
   */
  List<Batch> missingBatches(Page page, Sql filter) {
    return batches(Sql.of(IS_MISSING).with("page", inPage(page)).with("filter", filter));
  }

  static Sql inPage(Page page) {
    return Sql.of(IN_PAGE)
        .bind("org", page.org())
        .bind("partition", page.partition())
        .bind("first", page.first())
        .bind("last", page.last());
  }

  /** Splits the events that meet an SQL condition into batches. */
  List<Batch> batches(Sql condition) {
    Sql ranges =
        complete(Sql.of(BATCHES).with("condition", condition).with("range", "true"))
            .with("cost", COST)
            .bind(
                "column_count",
                columns.stream().mapToInt(column -> column.array() ? COLUMNS_PER_ARRAY : 1).sum())
            .bind("batch_cost", BATCH_COST);
    return writer.list(ranges, KeyRange.class).stream()
        .map(range -> new Batch(range, condition))
        .toList();
  }

  /**
   * Returns whether a batch replaces a row, such as one of an older revision, or that of a later
   * delivery of the same event.
   */
  boolean replacesRows(Batch batch) {
    return writer.one(forBatch(REPLACED_ROWS, batch), Long.class) > 0;
  }

  void insert(Batch batch) {
    StringJoiner names = new StringJoiner(", ");
    StringJoiner texts = withClause();
    StringJoiner values = new StringJoiner(", ");
    StringJoiner unfit =
        new StringJoiner(", ", "arrayStringConcat([", "], ' ')").add(Literals.NULL_TEXT);
    Map<String, String> parentChecks = new LinkedHashMap<>();
    for (int i = 0; i < columns.size(); i++) {
      names.add(columns.get(i).storedName());
      values.add(PayloadSql.valueOf(table, columns.get(i), "text" + i, texts) + " AS value" + i);
      String hasWrongParent =
          parentChecks.computeIfAbsent(
              PayloadSql.hasWrongParent(columns.get(i)), _ -> "parent" + parentChecks.size());
      unfit.add(unfitName(columns.get(i), i, hasWrongParent, texts));
      if (columns.get(i).isRoundingDecimal()) {
        unfit.add(roundedName(columns.get(i), i, texts));
      }
      if (table.state().partial()) {
        names.add(columns.get(i).presenceName());
        values.add(PayloadSql.hasPath(columns.get(i)));
      }
    }
    parentChecks.forEach((condition, alias) -> texts.add("(%s) AS %s".formatted(condition, alias)));
    table.previousValues().ifPresent(previous -> previous.addColumns(names, values, texts));
    laterColumns.forEach(names::add);
    laterColumns.forEach(values::add);
    if (laterColumns.contains("event_time_source")) {
      unfit.add(
          "if(%s AND NOT (%s), '%s', NULL)"
              .formatted(
                  TypedTable.HAS_UNREADABLE_TIME,
                  forBatch(IS_TIME_ACCEPTED, batch).text(),
                  UNFIT_TIME));
    }
    if (hasUnfit) {
      names.add("unfit");
      values.add(unfit.toString());
    }
    Sql insert =
        forBatch(INSERT, batch)
            .with("columns", names.toString())
            .with("readable", PayloadSql.isReadable(table.shownColumns()))
            .with("values", values.toString())
            .with("texts", texts.toString());
    writer.withTimeout(INSERT_TIMEOUT).execute(insert);
  }

  /**
   * Returns SQL for the column's stored name if its type or path did not fit what was sent, and for
   * NULL otherwise. An empty string counts as no value.
   */
  private String unfitName(TypedColumn column, int i, String hasWrongParent, StringJoiner texts) {
    String condition = hasWrongParent;
    if (column.array()) {
      condition =
          "empty(value%d) AND %s OR arrayExists((v, wrong) -> isNull(v) AND wrong, value%1$d, %s)"
              .formatted(i, hasWrongParent, PayloadSql.wrongElements(column));
    }
    if (!column.type().equals("String")) {
      String sent = PayloadSql.valueOf(table, column.asText(), "raw" + i, texts);
      condition +=
          column.array()
              ? " OR arrayExists((v, t) -> isNull(v) AND ifNull(t, '') != '', value%d, %s)"
                  .formatted(i, sent)
              : " OR ifNull(%s, '') != ''".formatted(sent);
    }
    if (!column.array()) {
      condition = "isNull(value%d) AND (%s)".formatted(i, condition);
    }
    return "if(%s, '%s', NULL)".formatted(condition, column.storedName());
  }

  /** Like {@link #unfitName}, for a value that an exact decimal would not have. */
  private String roundedName(TypedColumn column, int i, StringJoiner texts) {
    String exact = PayloadSql.valueOf(table, column.asNew(), "exact" + i, texts);
    return "if(toString(tuple(value%d)) != toString(tuple(%s)), '%s', NULL)"
        .formatted(i, exact, ROUNDED + column.storedName());
  }

  private static StringJoiner withClause() {
    return new StringJoiner(", ", "WITH ", "").setEmptyValue("");
  }

  /**
   * Compares the shown columns of a batch's existing rows with the payloads. A text that the {@link
   * ConfidentialRowCleaner} may have cleared is compared only if the row has it.
   */
  WrongValues findWrongValues(Page page, Batch batch) {
    StringJoiner names = new StringJoiner(", ");
    StringJoiner texts = withClause();
    StringJoiner values = new StringJoiner(", ");
    names.add("0");
    values.add("0");
    if (laterColumns.contains("event_time_source")) {
      names.add(TypedTable.HAS_UNREADABLE_TIME);
      values.add(TypedTable.HAS_UNREADABLE_TIME);
    }
    StringJoiner clearableNames = new StringJoiner(", ").add("0");
    StringJoiner clearableValues = new StringJoiner(", ").add("0");
    for (TypedColumn column : table.shownColumns()) {
      String value =
          "CAST(%s AS %s)"
              .formatted(
                  PayloadSql.valueOf(table, column, "text_" + column.storedName(), texts),
                  column.storedType());
      if (ConfidentialFields.hasOwnTexts(table, column)) {
        String hash = "sipHash64(toString(tuple(%s)))";
        clearableNames.add(
            "if(%s > 0, %s, 0)"
                .formatted(column.valueCount(), hash.formatted(column.storedName())));
        clearableValues.add(hash.formatted(value));
      } else {
        names.add(column.storedName());
        values.add(value);
      }
      if (table.state().partial()) {
        names.add(column.presenceName());
        values.add("toBool(%s)".formatted(PayloadSql.hasPath(column)));
      }
    }
    table.previousValues().ifPresent(previous -> previous.addColumns(names, values, texts));
    Sql query =
        forBatch(WRONG_VALUES, batch)
            .with("page", inPage(page))
            .with("clearable_columns", clearableNames.toString())
            .with("clearable_values", clearableValues.toString())
            .with("columns", names.toString())
            .with("values", values.toString())
            .with("texts", texts.toString());
    return writer.one(query, WrongValues.class);
  }

  /** Reads all payloads, and counts the values that one column finds and its successor does not. */
  long countLostValues(TypedColumn before, TypedColumn after) {
    StringJoiner texts = withClause();
    String oldCount = before.valueCount(PayloadSql.valueOf(table, before, "old_text", texts));
    String newCount = after.valueCount(PayloadSql.valueOf(table, after, "new_text", texts));
    long lost = 0;
    for (Page page : pages(FeedPosition.read(writer).eventPartitions())) {
      for (Batch batch : batches(inPage(page))) {
        Sql count =
            forBatch(LOST_VALUES, batch)
                .with("before", oldCount)
                .with("after", newCount)
                .with("texts", texts.toString());
        lost += writer.one(count, Long.class);
      }
    }
    return lost;
  }

  /**
   * Returns whether a payload of a batch has the key of a stored row.
   *
   * @param filter an SQL condition for the payloads
   * @param listed one for the rows
   */
  boolean hasStoredKey(Batch batch, String filter, String listed) {
    StringJoiner names = new StringJoiner(", ");
    StringJoiner texts = withClause();
    StringJoiner values = new StringJoiner(", ");
    for (String name : table.state().key()) {
      TypedColumn column = table.shownColumn(name);
      names.add(column.storedName());
      values.add(
          "CAST(%s AS %s)"
              .formatted(
                  PayloadSql.valueOf(table, column, "text_" + column.storedName(), texts),
                  column.storedType()));
    }
    Sql query =
        forBatch(HAS_STORED_KEY, batch)
            .with("columns", names.toString())
            .with("listed", listed)
            .with("filter", filter)
            .with("values", values.toString())
            .with("texts", texts.toString());
    return !writer.strings(query).isEmpty();
  }

  private Sql forBatch(String statement, Batch batch) {
    return complete(
            Sql.of(statement)
                .with("payloads", PAYLOADS)
                .with("json", PayloadSql.DEFINE_JSON)
                .with("batch", BATCH)
                .with("condition", batch.condition())
                .with("range", IN_RANGE))
        .bind("org", batch.range().org())
        .bind("partition", batch.range().partition())
        .bind("first_key", batch.range().firstKey())
        .bind("last_key", batch.range().lastKey())
        .bind("range_types", batch.range().types())
        .bind("range_earliest", batch.range().earliest())
        .bind("range_latest", batch.range().latest())
        .bind("range_ids", batch.range().ids());
  }

  /** Fills in the names and conditions of this table. */
  Sql complete(Sql statement) {
    return table
        .complete(statement)
        .with("version", VERSION)
        .with("is_checked", hasUnfit ? "isNotNull(unfit)" : "true")
        .with("key", KEY)
        .with(
            "events",
            "normalized_events PREWHERE %s AND %s"
                .formatted(table.sourceCondition(), table.typeCondition()))
        .bind("revision", table.revision());
  }
}
