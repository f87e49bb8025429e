package dev.hookline.maintenance.erasure;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.changes.PositionStore;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.maintenance.table.TableFailures;
import dev.hookline.tables.ErasureScope;
import dev.hookline.tables.InvalidationJournal;
import dev.hookline.tables.typed.TypedRowEraser;
import dev.hookline.tables.typed.TypedTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One pass of an erasure over ClickHouse (a sweep). It replaces the erased strings in the stored
 * tables, and notes each of them in the journal first.
 */
final class DatabaseSweep {

  static final String EVENTS = "normalized_events";

  private static final String POSITIONS = "erasure/";

  /**
   * The last swept block of a partition, which the next sweep can skip.
   *
   * @param erasures the hash of the applied erasures, because a new one needs all rows again
   * @param parts the hash of the partition's {@link PartFiles}, if all their rows were swept
   */
  private record SweptBlock(String erasures, long block, @Nullable String parts) {}

  /**
   * Identifies the stored content of a partition. A block number cannot, because a restored or
   * attached row keeps its old one. The parts' names are left out, because a mutation of any
   * partition changes them all.
   */
  private record PartFiles(long rows, long lastBlock, String hash) {
    private static final String QUERY =
        """
        SELECT sum(p.rows) AS rows, max(max_block_number) AS last_block,
            hex(sipHash128(arraySort(groupArray(hash_of_all_files)))) AS hash
        FROM system.parts AS p
        WHERE database = currentDatabase() AND table = {table:String} AND active
            AND (partition_id = {partition:String} OR partition_id LIKE concat('patch-%-', {partition:String}))""";

    static PartFiles read(ClickHouseClient client, SweptRows rows) {
      return client.one(rows.bind(QUERY).bind("table", rows.table().name()), PartFiles.class);
    }

    boolean hasNoInsertSince(PartFiles earlier) {
      return rows == earlier.rows && lastBlock == earlier.lastBlock;
    }
  }

  private final ClickHouseClient writer;
  private final Scrubber scrubber;

  private final String erasuresHash;
  private final InvalidationJournal journal;
  private final Consumer<String> progress;
  private final Consumer<String> warnings;
  private final TableFailures failures = new TableFailures();
  private final Map<String, Long> counts = new LinkedHashMap<>();
  private final Map<String, SweptBlock> positions = new HashMap<>();
  private final Map<String, SweptBlock> swept = new HashMap<>();
  private final Map<String, SweptBlock> unsaved = new HashMap<>();
  private Optional<FeedPosition> limit = Optional.empty();
  private String unfilteredErasures = "";

  DatabaseSweep(
      ClickHouseClient writer,
      Scrubber scrubber,
      String erasuresHash,
      InvalidationJournal journal,
      Consumer<String> progress,
      Consumer<String> warnings) {
    this.writer = writer;
    this.scrubber = scrubber;

    this.erasuresHash = erasuresHash;
    this.journal = journal;
    this.progress = progress;
    this.warnings = warnings;
  }

  /**
   * Leaves the rows after a position to the next sweep too.
   *
   * @param otherErasures the hash of the erasures that the scrubber's filter does not know
   */
  void markOnlyUpTo(FeedPosition position, String otherErasures) {
    limit = Optional.of(position);
    unfilteredErasures = otherErasures;
  }

  /**
   * Replaces the erased strings in the tables, and returns the number of changed rows by table.
   * {@code normalized_events} must be first in the list.
   *
   * @param allRows whether to distrust the swept block numbers. A partition of the events is then
   *     skipped only if it consists of the very files that a sweep has left
   */
  Map<String, Long> sweepTables(List<MergeTreeTable> tables, boolean allRows) {
    positions.putAll(PositionStore.read(writer, POSITIONS, SweptBlock.class));
    if (!allRows) {
      swept.putAll(positions);
      swept.values().removeIf(saved -> !saved.erasures().equals(erasuresHash));
    }
    RowRewrite.completeCommitted(writer, tables, failures);
    PartitionMutation.dropAbandoned(writer);
    List<String> stored = TypedTables.storedNames(writer);
    // A row in a user's table counts as swept only if it was inserted before the events were swept,
    // so the block numbers are read first.
    FeedPosition position = FeedPosition.read(writer);
    for (MergeTreeTable table : tables) {
      if (table.name().equals(EVENTS)) {
        unswept(table, position, List.of()).forEach(rows -> sweepEventPartition(rows, position));
      } else if (!stored.contains(table.name())) {
        failures.attempt(table.name(), () -> sweepTable(table, position, tables));
      }
    }
    // The sweep of the events adds rows to the users' tables.
    FeedPosition later = stored.isEmpty() ? position : FeedPosition.read(writer);
    for (MergeTreeTable table : tables) {
      if (stored.contains(table.name())) {
        failures.attempt(table.name(), () -> sweepUserTable(table, later, position));
      }
    }
    savePositions();
    return counts;
  }

  /**
   * Replaces the erased strings in the events that match an SQL condition. If a user's table cannot
   * be updated, that is left to the next {@link #sweepTables}.
   */
  void sweepEvents(Sql events) {
    MergeTreeTable table = Objects.requireNonNull(MergeTreeTable.all(writer).get(EVENTS));
    Sql partitions =
        Sql.of("SELECT DISTINCT _partition_id FROM normalized_events WHERE ${events}")
            .with("events", events);
    for (String partition : writer.strings(partitions)) {
      removePayloads(new SweptRows(table, partition, 0, events));
      clearTypedTables(partition);
    }
  }

  /** Returns each table that could not be swept, with the cause. */
  List<String> failures() {
    return failures.messages();
  }

  /**
   * Returns the table's partitions that have unswept rows. On a replicated table it first waits for
   * running inserts, so that all rows up to each partition's last block are visible.
   *
   * @param sources the tables whose materialized views may write to this table
   */
  private List<SweptRows> unswept(
      MergeTreeTable table, FeedPosition position, List<MergeTreeTable> sources) {
    List<SweptRows> partitions = new ArrayList<>();
    for (var last : position.table(table.name()).lastBlocks().entrySet()) {
      SweptBlock saved = swept.get(positionName(table, last.getKey()));
      // The first block of a replicated table has the number 0.
      long block = saved == null ? -1 : saved.block();
      if (block != last.getValue()) {
        // Block numbers start again if a table was emptied.
        partitions.add(
            new SweptRows(table, last.getKey(), block < last.getValue() ? block + 1 : 0));
      }
    }
    if (table.isReplicated() && !partitions.isEmpty()) {
      Stream<MergeTreeTable> feeding = sources.stream().filter(MergeTreeTable::feedsViews);
      Replicas.awaitRunningInserts(
          writer, Stream.concat(Stream.of(table), feeding).map(MergeTreeTable::name).toList());
    }
    return partitions;
  }

  private void sweepTable(
      MergeTreeTable table, FeedPosition position, List<MergeTreeTable> sources) {
    for (SweptRows rows : unswept(table, position, sources)) {
      report(rows);
      sweepRows(rows, events -> {});
      markSwept(rows, position, null);
      if (table.hasColumn("payload")) {
        // Saves the progress now, because a month of payloads takes too long to sweep again.
        savePositions();
      }
    }
  }

  private void sweepEventPartition(SweptRows rows, FeedPosition position) {
    Optional<PartFiles> before =
        rows.firstBlock() == 0 ? Optional.of(PartFiles.read(writer, rows)) : Optional.empty();
    if (before.filter(files -> wereSwept(rows, files, erasuresHash)).isEmpty()) {
      report(rows);
      removePayloads(rows);
    }
    Optional<String> sweptParts =
        before
            .filter(files -> limit.isEmpty() || wereSwept(rows, files, unfilteredErasures))
            .flatMap(
                files ->
                    Optional.of(PartFiles.read(writer, rows))
                        .filter(after -> after.hasNoInsertSince(files)))
            .map(PartFiles::hash);
    if (clearTypedTables(rows.partition())) {
      markSwept(rows, position, sweptParts.orElse(null));
      savePositions();
    }
  }

  private boolean wereSwept(SweptRows rows, PartFiles files, String erasures) {
    SweptBlock saved = positions.get(positionName(rows.table(), rows.partition()));
    return saved != null && saved.erasures().equals(erasures) && files.hash().equals(saved.parts());
  }

  private void sweepUserTable(MergeTreeTable table, FeedPosition position, FeedPosition covered) {
    for (SweptRows rows : unswept(table, position, List.of())) {
      report(rows);
      Runnable beforeChange = () -> journal.invalidate(table.name());
      ErasureScope scope = new UserTableScope(writer, scrubber, rows, beforeChange);
      TypedRowEraser.of(writer, table.name(), rows.partition(), beforeChange)
          .ifPresent(eraser -> count(table, eraser.erase(scope, warnings)));
      markSwept(rows, covered, null);
    }
  }

  private void markSwept(SweptRows rows, FeedPosition position, @Nullable String parts) {
    Long last =
        limit.orElse(position).table(rows.table().name()).lastBlocks().get(rows.partition());
    if (last != null) {
      unsaved.put(
          positionName(rows.table(), rows.partition()), new SweptBlock(erasuresHash, last, parts));
    }
  }

  private void savePositions() {
    PositionStore.save(writer, unsaved);
    unsaved.clear();
  }

  private static String positionName(MergeTreeTable table, String partition) {
    return POSITIONS + table.uuid() + "/" + table.name() + "/" + partition;
  }

  private void report(SweptRows rows) {
    progress.accept("erasing in " + rows.table().name() + ", partition " + rows.partition());
  }

  /**
   * Removes the payloads that contain an erased string from the given events, and replaces such
   * strings in their other columns.
   */
  private void removePayloads(SweptRows rows) {
    // The typed tables read the payloads first. A broken one only causes a warning.
    sweepRows(
        rows,
        events -> TypedTables.fill(writer, List.of(rows.partition()), events).forEach(warnings));
  }

  /**
   * Clears the values that typed tables had extracted from removed payloads. Returns false if a
   * typed table could not be updated.
   */
  private boolean clearTypedTables(String partition) {
    boolean isComplete = true;
    for (String table : TypedTables.storedNames(writer)) {
      isComplete &= failures.attempt(table, () -> clearErased(table, partition));
    }
    return isComplete;
  }

  private void clearErased(String table, String partition) {
    // A running fill may have read a payload before its removal.
    Replicas.awaitRunningInserts(writer, List.of(table));
    TypedRowEraser.of(writer, table, partition, () -> journal.invalidate(table))
        .ifPresent(TypedRowEraser::clearErased);
  }

  private void sweepRows(SweptRows rows, Consumer<Sql> beforeRemoval) {
    try {
      PartitionSweep sweep = new PartitionSweep(writer, scrubber, rows, /* bySpelling= */ false);
      count(rows.table(), sweep.run(() -> journal.invalidate(rows.table().name()), beforeRemoval));
    } catch (ClickHouseException e) {
      String table = rows.table().name();
      // A staging table vanishes when its rebuild or restore ends.
      if (!StagingTables.isStaging(table) || !StagingTables.list(writer, table).isEmpty()) {
        throw e;
      }
    }
  }

  private void count(MergeTreeTable table, long rows) {
    if (rows > 0) {
      counts.merge(table.name(), rows, Long::sum);
    }
  }
}
