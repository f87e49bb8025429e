package dev.hookline.sink.sql;

import java.time.Clock;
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

/** Adds the sink to a job. With a primary key, it first turns changes into rows with versions. */
record ClickHouseTableSink(ConnectorOptions options, TableMapping mapping, Clock clock)
    implements DynamicTableSink {
  @Override
  public ChangelogMode getChangelogMode(ChangelogMode requested) {
    if (mapping.declared().hasPrimaryKey()) {
      // Since Flink 2.1, ChangelogMode.upsert() allows deletes that have only their key.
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
  public SinkRuntimeProvider getSinkRuntimeProvider(Context context) {
    // No lambda: in Flink 1.20, this method is not the interface's abstract method.
    return new DataStreamSinkProvider() {
      @Override
      public DataStreamSink<?> consumeDataStream(ProviderContext ids, DataStream<RowData> input) {
        requireUnusedUid(input);
        int parallelism =
            options
                .values()
                .getOptional(FactoryUtil.SINK_PARALLELISM)
                .orElse(input.getParallelism());
        DataStream<RowData> rows =
            mapping.declared().hasPrimaryKey() ? withVersions(input, parallelism, context) : input;
        return rows.sinkTo(options.sink(mapping.row()))
            .uid(options.uid())
            .name(options.uid())
            .setParallelism(parallelism);
      }
    };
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
   * The shuffle keeps a key in one subtask. It also lets all subtasks finish together: Flink takes
   * no checkpoint while only some subtasks with union state have finished.
   */
  private DataStream<RowData> withVersions(
      DataStream<RowData> input, int parallelism, Context context) {
    DataStream<RowData> changes = input.keyBy(new PrimaryKeySelector(mapping.primaryKey()));
    if (mapping.positionFields().length > 0) {
      MovedRowDeleter moves =
          new MovedRowDeleter(mapping.declared().type(), mapping.positionFields(), context);
      changes =
          changes
              .flatMap(moves, input.getType())
              .uid(options.uid() + "-positions")
              .name("Moved rows")
              .setParallelism(parallelism);
    }
    return changes
        .map(
            new RowVersionAppender(clock),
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
