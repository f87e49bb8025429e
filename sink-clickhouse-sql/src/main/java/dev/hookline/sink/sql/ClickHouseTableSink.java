package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.ClickHouseSink;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.DataStreamSink;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.connector.ChangelogMode;
import org.apache.flink.table.connector.ProviderContext;
import org.apache.flink.table.connector.sink.DataStreamSinkProvider;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.factories.FactoryUtil;
import org.apache.flink.types.RowKind;

/**
 * Adds the sink to a job. If the table has a primary key, the changelog is first converted to rows
 * with a version and a deletion flag.
 */
record ClickHouseTableSink(ConnectorOptions options, TableMapping mapping, Clock clock)
    implements DynamicTableSink {
  @Override
  public ChangelogMode getChangelogMode(ChangelogMode requested) {
    if (mapping.declared().hasPrimaryKey()) {
      // Not ChangelogMode.upsert(), because since Flink 2.1 it allows deletes that carry only the
      // key columns. Flink would then drop the operator that completes them, and with it the values
      // that a TTL or a view needs.
      return ChangelogMode.newBuilder()
          .addContainedKind(RowKind.INSERT)
          .addContainedKind(RowKind.UPDATE_AFTER)
          .addContainedKind(RowKind.DELETE)
          .build();
    }
    if (!requested.containsOnly(RowKind.INSERT)) {
      throw new ValidationException(
          "the query updates or deletes rows of %s: add PRIMARY KEY (…) NOT ENFORCED to Flink's table"
              .formatted(mapping.stored().name()));
    }
    return requested;
  }

  @Override
  @SuppressWarnings("deprecation") // Flink 1.20 lacks the successor of getTargetColumns
  public SinkRuntimeProvider getSinkRuntimeProvider(Context context) {
    context.getTargetColumns().ifPresent(this::requireAllColumns);
    // A lambda would not work, because in Flink 1.20 this is not the interface's abstract method.
    return new DataStreamSinkProvider() {
      @Override
      public DataStreamSink<?> consumeDataStream(ProviderContext ids, DataStream<RowData> input) {
        requireUnusedUid(input);
        int parallelism =
            options
                .values()
                .getOptional(FactoryUtil.SINK_PARALLELISM)
                .orElse(input.getParallelism());
        ClickHouseSink<RowData> sink = mapping.sink(options.builder());
        DataStream<RowData> valid =
            options.values().get(ConnectorOptions.SKIP_INVALID_ROWS)
                ? validRows(input, sink)
                : input;
        DataStream<RowData> rows =
            mapping.declared().hasPrimaryKey() ? withVersions(valid, parallelism, context) : valid;
        return rows.sinkTo(sink).uid(options.uid()).name(options.uid()).setParallelism(parallelism);
      }
    };
  }

  /**
   * Rejects an INSERT that omits columns of a table with a primary key. Flink would fill them with
   * NULL, which would overwrite the stored values.
   */
  private void requireAllColumns(int[][] targetColumns) {
    List<String> names = mapping.declared().type().getFieldNames();
    List<String> missing = new ArrayList<>(names);
    Stream.of(targetColumns)
        .filter(path -> path.length == 1)
        .forEach(path -> missing.remove(names.get(path[0])));
    if (mapping.declared().hasPrimaryKey() && targetColumns.length > 0 && !missing.isEmpty()) {
      throw new ValidationException(
          ("the INSERT leaves out %s, but a change replaces the whole row of its key: list all columns."
                  + " To update only some, append to a CoalescingMergeTree, without a PRIMARY KEY and at least once")
              .formatted(missing));
    }
  }

  private DataStream<RowData> validRows(DataStream<RowData> input, ClickHouseSink<RowData> sink) {
    return input
        .filter(new InvalidRowFilter(sink.validator()))
        .uid(options.uid() + "-valid")
        .name("Valid rows")
        .setParallelism(input.getParallelism());
  }

  private void requireUnusedUid(DataStream<RowData> input) {
    if (input.getExecutionEnvironment().getTransformations().stream()
        .anyMatch(step -> options.uid().equals(step.getUid()))) {
      throw new ValidationException(
          "two INSERTs of this job have the uid %s: write the second as INSERT INTO … /*+ OPTIONS('sink.uid' = 'second') */"
              .formatted(options.uid()));
    }
  }

  /**
   * Adds a version and a deletion flag to each change. The keyBy sends all changes of a key to one
   * subtask. It also makes all subtasks finish together, which matters because Flink takes no
   * checkpoint while only some subtasks of an operator with union state have finished.
   */
  private DataStream<RowData> withVersions(
      DataStream<RowData> input, int parallelism, Context context) {
    DataStream<RowData> changes = input.keyBy(new EncodedKeySelector(mapping.primaryKey()));
    if (mapping.positionFields().length > 0) {
      MovedRowDeleter moves =
          new MovedRowDeleter(
              mapping, options.values().get(ConnectorOptions.SKIP_INVALID_ROWS), context);
      changes =
          changes
              .flatMap(moves, input.getType())
              .uid(options.uid() + "-positions")
              .name("Moved rows")
              .setParallelism(parallelism);
    }
    return changes
        .map(
            new RowVersionAppender(clock, mapping.omittedColumns()),
            context.<RowData>createTypeInformation(mapping.writtenType()))
        .uid(options.uid() + "-versions")
        .name("Row versions")
        .setParallelism(parallelism);
  }

  @Override
  public DynamicTableSink copy() {
    return this;
  }

  @Override
  public String asSummaryString() {
    return "ClickHouse";
  }
}
