package dev.hookline.maintenance.deletion;

import static java.util.stream.Collectors.joining;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.TablePosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.MutationRunner;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.table.RefreshJournal;
import dev.hookline.maintenance.table.TableFailures;
import dev.hookline.schema.ApplicationSchema;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.DeletedRows.Columns;
import dev.hookline.schema.Deletion;
import dev.hookline.schema.Deletion.Kind;
import dev.hookline.schema.EventHours;
import dev.hookline.schema.PersonHours;
import dev.hookline.schema.Schema;
import dev.hookline.schema.objects.ObjectTable;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One pass that removes the rows of the recorded deletions from every table. Each step follows from
 * the records and the remaining rows, so the pass can be killed, repeated or run twice at once.
 * What can be found only through an event goes before the events, and what the worker copies from
 * them goes afterwards.
 */
final class DeletionSweep {
  private static final String EVENTS = FeedPosition.EVENTS;
  private static final String UNDATED = "197001";

  /** The tables that say what was received, with the time of each row. */
  private static final Map<String, String> RECEIPTS =
      Map.of(
          "hook_checks", "checked_until",
          "missed_deliveries", "delivered_at",
          "delivery_gaps", "started_at");

  private static final String DECISION_KEY = "topic_id, kafka_partition, kafka_offset, reason";

  /** A restored row keeps another server's block number, which the name of its part limits. */
  private static final String IS_EARLIER_BLOCK =
      """
      least(_block_number, toUInt64(splitByChar('_', _part)[3]))
          < {next_blocks:Array(Int64)}[indexOf({partitions:Array(String)}, _partition_id)]""";

  private final ClickHouseClient writer;
  private final DeletionLister lister;
  private final RefreshJournal journal;
  private final FeedPosition position;
  private final Consumer<String> progress;
  private final TableFailures failures = new TableFailures();
  private final Set<String> changed = new HashSet<>();
  private DeletedRows deleted;
  private FeedPosition swept;

  /** Takes a position up to which these deletions have left nothing to do, or the start. */
  DeletionSweep(
      ClickHouseClient writer,
      DeletionLister lister,
      RefreshJournal journal,
      DeletedRows deleted,
      FeedPosition swept,
      Consumer<String> progress) {
    this.writer = writer;
    this.lister = lister;
    this.journal = journal;
    this.deleted = deleted;
    this.position = FeedPosition.read(writer);
    this.swept = position.isSameServerRun(swept) ? swept : FeedPosition.START;
    this.progress = progress;
  }

  /** Returns the tables that can have deleted rows, and not those that change without an event. */
  static Set<String> tables(FeedPosition position) {
    Set<String> tables = new HashSet<>(position.tables());
    tables.removeAll(Set.of("erasure_sweeps", "audits", "loss_checks", "receiving_checks"));
    ApplicationSchema.INSTALLED.ifPresent(
        schema -> tables.remove(schema.computedPrefix() + "progress"));
    return tables;
  }

  void run() {
    // An insert adds its events before their keys and counts.
    Replicas.awaitRunningInserts(writer, List.of(EVENTS));
    List<String> months = find(EVENTS, deleted.condition(Columns.EVENTS));
    if (!months.isEmpty()) {
      progress.accept("recording the events");
      deleted = lister.listCovered(deleted, months);
      swept = FeedPosition.START; // their objects may have been written before the last pass
    }
    deleteCountsAndKeys(months);
    // The count of a lost event, or of a merged duplicate, has no event that leads to its block.
    deleteFound("events_by_hour", deleted.of(Kind.BEFORE).byRule(Columns.at("hour")));
    deleteObjects();
    deleteEvents(months);
    deleteRejects();
    correctPersonHours();
    deleteTypedRows();
  }

  boolean hasChangedRows() {
    return !changed.isEmpty();
  }

  /** Returns each table that could not be changed, with the cause. */
  List<String> failures() {
    return failures.messages();
  }

  /** Returns the position up to which {@link #run} has looked. */
  FeedPosition position() {
    return position;
  }

  DeletedRows deleted() {
    return deleted;
  }

  /** A block that the sink sends again can bring back its keys and counts without its events. */
  private void deleteCountsAndKeys(List<String> eventMonths) {
    String isListed = "event_key IN (" + deleted.listed("event_key") + ")";
    Set<String> months = new TreeSet<>(eventMonths);
    months.addAll(find("event_keys", isListed));
    if (months.isEmpty()) {
      return;
    }
    String covered = deleted.condition(Columns.EVENTS);
    String inMonths = " WHERE _partition_id IN " + Literals.of(List.copyOf(months)) + " AND ";
    String events = qualified(EVENTS) + inMonths;
    String inBlocks =
        "%s AND ingest_block IN (SELECT ingest_block FROM %s UNION ALL SELECT ingest_block FROM %s)"
            .formatted(
                deleted.inScope(Columns.EVENTS),
                events + covered,
                qualified("event_keys") + inMonths + isListed);
    // The hour of an event without a time can lie in any month.
    String inHours = months.contains(UNDATED) ? "true" : "toYYYYMM(%1$s) IN " + months;
    begin("events_by_hour");
    recount(deleted, inHours, inBlocks);
    DeletedRows now = DeletedRows.read(writer);
    if (!Set.copyOf(deleted.deletions()).containsAll(now.deletions())) {
      // The recount may have overwritten that of a newer deletion in the same block.
      recount(now, inHours, deleted.inScope(Columns.EVENTS));
    }
    delete(
        "event_keys",
        List.copyOf(months),
        isListed
            + " OR (payload_time, event_key) IN (SELECT payload_time, sipHash64(org, source, event_id) FROM %s)"
                .formatted(events + deleted.byRule(Columns.EVENTS)));
  }

  /** Takes a format for the condition on a time, and a condition on both tables. */
  private void recount(DeletedRows without, String inHours, String rows) {
    String remaining =
        "%s AND %s AND NOT %s"
            .formatted(inHours.formatted("event_time"), rows, without.condition(Columns.EVENTS));
    writer.text(EventHours.recount(remaining), "TSV");
    String keys = EventHours.keys(qualified(EVENTS), remaining);
    Replicas.delete(
        writer,
        "events_by_hour",
        "%s AND %s AND (%s) NOT IN (%s)"
            .formatted(inHours.formatted("hour"), rows, EventHours.KEY, keys));
  }

  private void deleteObjects() {
    DeletedRows all = deleted.of(Kind.ALL);
    if (all.isEmpty()) {
      return;
    }
    List<String> objects =
        ObjectTable.all(writer).values().stream().map(ObjectTable::name).toList();
    objects.forEach(table -> deleteFound(table, all.byId(Columns.EVENTS)));
    RECEIPTS.forEach(
        (table, time) ->
            deleteFound(table, all.byRule(Columns.at("toDateTime64(" + time + ", 3)"))));
    boolean isApplied = objects.stream().anyMatch(changed::contains);
    ApplicationSchema.INSTALLED.ifPresent(
        application -> deleteFromApplication(application, all, objects, isApplied));
  }

  /**
   * The application computes the rows of a remaining source again. It may write some while their
   * input is being deleted, so a later pass removes all rows of an organisation without any input.
   */
  private void deleteFromApplication(
      ApplicationSchema application, DeletedRows all, List<String> inputs, boolean isApplied) {
    DeletedRows organisations = all.where(deletion -> deletion.source().isEmpty());
    application
        .writtenAt()
        .forEach((table, time) -> deleteFound(table, organisations.byRule(Columns.at(time))));
    List<String> names = new ArrayList<>(all.deletions().stream().map(Deletion::org).toList());
    if (!isApplied) {
      String anyRow = "(SELECT DISTINCT org FROM %s WHERE org IN " + Literals.of(names) + ")";
      Stream<String> tables =
          Stream.concat(inputs.stream(), application.writtenAt().keySet().stream());
      names.removeAll(
          writer.strings(Sql.of(tables.map(anyRow::formatted).collect(joining(" UNION ALL ")))));
    }
    String rows = "org IN " + Literals.of(names);
    for (String table : names.isEmpty() ? List.<String>of() : computedTables(application)) {
      delete(table, findInAll(table, rows), rows);
    }
  }

  private static List<String> computedTables(ApplicationSchema application) {
    return Schema.all().stream()
        .skip(1)
        .flatMap(schema -> schema.tables().stream())
        .filter(
            table -> !table.startsWith(Schema.LOG) && !application.writtenAt().containsKey(table))
        .toList();
  }

  /** An event that has arrived during this pass is left to the next, which also finds its key. */
  private void deleteEvents(List<String> months) {
    SortedMap<String, Long> last = position.table(EVENTS).lastBlocks();
    Sql earlier =
        Sql.of(IS_EARLIER_BLOCK)
            .bind("partitions", last.keySet())
            .bind("next_blocks", last.values().stream().map(block -> block + 1).toList());
    deleteCovered(EVENTS, Columns.EVENTS, months, earlier);
  }

  private void deleteRejects() {
    String covered = deleted.condition(Columns.REJECTS);
    List<String> partitions = find("rejected_events", covered);
    if (!partitions.isEmpty()) {
      String decisions =
          "(%1$s) IN (SELECT %1$s FROM %2$s WHERE %3$s)"
              .formatted(DECISION_KEY, qualified("rejected_events"), covered);
      delete("reject_decisions", findInAll("reject_decisions", decisions), decisions);
      deleteCovered("rejected_events", Columns.REJECTS, partitions, Sql.of("true"));
    }
  }

  /**
   * The job's open windows still count the events of a deleted organisation. If its name is used
   * again, such an hour is counted again whenever it differs from the events.
   */
  private void correctPersonHours() {
    String table = "employee_metrics_hourly";
    deleteFound(table, deleted.of(Kind.BEFORE).byRule(Columns.at("hour")));
    DeletedRows all = deleted.of(Kind.ALL);
    if (all.isEmpty()) {
      return;
    }
    // An event counts if its time is up to a day after its receipt.
    String hours = all.byRule(Columns.at("hour - 86400"));
    String events =
        all.byRule(Columns.at("toDateTime64(toStartOfHour(event_time, 'UTC'), 3) - 86400"))
            + " AND NOT late AND NOT "
            + deleted.condition(Columns.EVENTS);
    if (!(find(table, hours).isEmpty() && find(EVENTS, events).isEmpty())
        && PersonHours.differ(writer, hours, events)) {
      delete(table, findInAll(table, hours), hours);
      writer.text(PersonHours.recount(events), "TSV");
    }
  }

  private void deleteTypedRows() {
    List<TypedTable> tables = TypedTables.list(writer);
    // A running fill may have read an event before its deletion.
    Replicas.awaitRunningInserts(writer, tables.stream().map(TypedTable::storedName).toList());
    for (TypedTable table : tables) {
      String name = table.storedName();
      Columns columns = new Columns(table.rowSource(), "event_time", "received_at");
      failures.attempt(
          name,
          () ->
              deleteCovered(name, columns, find(name, deleted.condition(columns)), Sql.of("true")));
    }
  }

  /** The rules go first, because each replica can apply them by itself in one mutation. */
  private void deleteCovered(String table, Columns columns, List<String> partitions, Sql limit) {
    for (boolean isRule : partitions.isEmpty() ? List.<Boolean>of() : List.of(true, false)) {
      Sql rows =
          Sql.of("_partition_id IN " + Literals.of(partitions) + " AND ${limit} AND ${covered}")
              .with("limit", limit)
              .with("covered", isRule ? deleted.byRule(columns) : deleted.byId(columns));
      List<String> found = partitionsWith(table, rows);
      if (!found.isEmpty()) {
        begin(table);
        if (isRule) {
          new MutationRunner(writer, table).in(found).delete(rows);
        } else {
          Replicas.delete(writer, table, found, rows);
        }
      }
    }
  }

  private void deleteFound(String table, String condition) {
    delete(table, find(table, condition), condition);
  }

  private void delete(String table, List<String> partitions, String condition) {
    if (!partitions.isEmpty()) {
      begin(table);
      Replicas.delete(writer, table, partitions, Sql.of(condition));
    }
  }

  private void begin(String table) {
    progress.accept("deleting in " + table);
    if (changed.add(table)) {
      journal.beforeChange(table);
    }
  }

  /** Returns the partitions with matching rows in the parts that an earlier pass has not seen. */
  private List<String> find(String table, String condition) {
    if (condition.equals("false")) {
      return List.of();
    }
    TablePosition before = swept.table(table);
    TablePosition now = position.table(table);
    if (before.uuid().isEmpty() || !now.continues(before)) {
      return findInAll(table, condition);
    }
    Sql rows = Sql.of("(" + condition + ") AND NOT (${seen})").with("seen", before.coveredParts());
    return now.version() == before.version() ? List.of() : partitionsWith(table, rows);
  }

  private List<String> findInAll(String table, String condition) {
    return partitionsWith(table, Sql.of(condition));
  }

  private List<String> partitionsWith(String table, Sql rows) {
    return writer.strings(
        Sql.of("SELECT DISTINCT _partition_id FROM " + table + " WHERE ${rows}")
            .with("rows", rows));
  }

  private String qualified(String table) {
    return writer.database() + "." + table;
  }
}
