package dev.hookline.sink.clickhouse.internal.writer;

import dev.hookline.sink.clickhouse.InvalidRow;
import dev.hookline.sink.clickhouse.PartitionKey;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.RowValidator;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.block.BlockAssembler;
import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.TableIdentity;
import dev.hookline.sink.clickhouse.internal.check.ShardConnections;
import dev.hookline.sink.clickhouse.internal.client.InsertMetrics;
import dev.hookline.sink.clickhouse.internal.client.RejectedBlockStore;
import dev.hookline.sink.clickhouse.internal.commit.JobCheckpoints;
import dev.hookline.sink.clickhouse.internal.commit.UncommittedBlocks;
import dev.hookline.sink.clickhouse.internal.files.BlockFileWriter;
import dev.hookline.sink.clickhouse.internal.files.RerunGuard;
import dev.hookline.sink.clickhouse.internal.row.BlockHeader;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import dev.hookline.sink.clickhouse.internal.row.RowValidation;
import dev.hookline.sink.clickhouse.internal.settings.SinkSettings;
import java.io.IOException;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.StatefulSinkWriter;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.functions.ProcessFunction;
import org.apache.flink.util.OutputTag;

/**
 * Creates a sink's writers. Each writer checks the table first, so that the job does not accept
 * rows that it cannot write.
 *
 * @param partitionKey null to derive it from the table
 * @param invalidRows the side output for invalid rows; null if they fail the job
 * @param <T> the stream's type
 */
public record WriterFactory<T>(
    SinkSettings settings,
    RowMapper<T> rowMapper,
    PartitionKey<T> partitionKey,
    OutputTag<InvalidRow<T>> invalidRows)
    implements Serializable {
  /**
   * Creates the at-least-once writer, which inserts blocks.
   *
   * @throws IOException if the check fails
   */
  public SinkWriter<T> createInsertingWriter(WriterInitContext context) throws IOException {
    InsertMetrics inserts = new InsertMetrics(context.metricGroup());
    context.metricGroup().setCurrentSendTimeGauge(inserts::lastLatencyMillis);
    ShardConnections connection = connectAndCheck();
    return new InsertingWriter<>(
        rowBatcher(connection),
        connection.inserter(inserts),
        writerMetrics(context),
        context.getProcessingTimeService(),
        settings.flushInterval());
  }

  /**
   * Creates the exactly-once writer, which seals blocks for the committer.
   *
   * @param sinkId distinguishes the sinks of a job
   * @param fileOwners the restored state; empty for a new subtask
   * @throws IOException if the check fails
   */
  public StatefulSinkWriter<T, String> createSealingWriter(
      UUID sinkId, JobCheckpoints checkpoints, List<String> fileOwners, WriterInitContext context)
      throws IOException {
    Optional<RerunGuard> guard = checkpoints.rerunGuard(settings, context, context.metricGroup());
    if (guard.isPresent()) {
      guard.get().beforeWriting();
    }
    ShardConnections connection = connectAndCheck();
    connection.close();
    List<String> owners = fileOwners.isEmpty() ? List.of(newFileOwner(context)) : fileOwners;
    Optional<BlockFileWriter> files =
        fileWriter(checkpoints, connection.identities(), owners, context);
    UncommittedBlocks uncommitted =
        UncommittedBlocks.ofWriter(UncommittedBlocks.Key.of(sinkId, context));
    WriterMetrics.register(uncommitted, context.metricGroup());
    BlockBuffer buffer =
        new BlockBuffer(
            settings, checkpoints.interval(), uncommitted, files, writerMetrics(context));
    return new SealingWriter<>(rowBatcher(connection), buffer, owners.get(0));
  }

  /**
   * Returns the owner id for a new subtask's block files. It is deterministic, so that a subtask
   * that fails before its first checkpoint gets the same id again and can delete its files.
   */
  private static String newFileOwner(WriterInitContext context) {
    String subtask =
        "%s %s %s %s"
            .formatted(
                context.getJobInfo().getJobId(),
                context.metricGroup().getAllVariables().get("<operator_id>"),
                context.getTaskInfo().getIndexOfThisSubtask(),
                context.getRestoredCheckpointId().orElse(0));
    return UUID.nameUUIDFromBytes(subtask.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private Optional<BlockFileWriter> fileWriter(
      JobCheckpoints checkpoints,
      List<TableIdentity> tables,
      List<String> owners,
      WriterInitContext context)
      throws IOException {
    Optional<Path> root = checkpoints.blockFiles(settings);
    if (root.isEmpty()) {
      return Optional.empty();
    }
    OptionalLong restored =
        checkpoints.interval().isZero()
            ? context.getRestoredCheckpointId()
            : OptionalLong.of(context.getRestoredCheckpointId().orElse(0));
    boolean deletesExpired = context.getTaskInfo().getIndexOfThisSubtask() == 0;
    try {
      return Optional.of(
          new BlockFileWriter(
              root.get(),
              context.getJobInfo().getJobId(),
              tables,
              owners,
              restored,
              deletesExpired));
    } catch (IOException | RuntimeException e) {
      throw new IOException(
          root.get()
              + " cannot be used for block files: check blocksDirectory or execution.checkpointing.dir",
          e);
    }
  }

  /**
   * Creates the function that sends invalid rows to the side output.
   *
   * @throws IllegalStateException if there is no side output
   */
  public ProcessFunction<T, T> validation() {
    if (invalidRows == null) {
      throw new IllegalStateException(
          "validation() needs a side output: call invalidRowOutput(tag) on the builder");
    }
    return new RowValidation<>(validator(), invalidRows);
  }

  /** Creates a validator for the sink's rows. */
  public RowValidator<T> validator() {
    return RowValidator.of(settings.target().schema(), rowMapper, settings.blocks().maxBytes());
  }

  private WriterMetrics writerMetrics(WriterInitContext context) {
    RejectedBlockStore rejected =
        new RejectedBlockStore(settings.rejectedBlocksDirectory(), settings.target());
    // Count the files, because a counter would be reset by a restart while the rows are still
    // missing.
    context.metricGroup().gauge("skippedBlocks", rejected.skippedBlocks()::getAsLong);
    return new WriterMetrics(context.metricGroup());
  }

  private RowBatcher<T> rowBatcher(ShardConnections connection) {
    TableSchema declared = settings.target().schema();
    byte[] header = BlockHeader.of(connection.storedSchema());
    // A row that a validator accepts must fit, even if the table's types make the header longer.
    int extra = Math.max(0, header.length - BlockHeader.of(declared).length);
    RowEncoder<T> encoder = new RowEncoder<>(declared, rowMapper);
    // The batcher asks for a value's key right after it has encoded the value.
    return new RowBatcher<>(
        encoder,
        connection.router(),
        partitionKey != null ? partitionKey : value -> connection.derivedKey().of(encoder),
        new BlockAssembler(
            header, settings.blocks().plusBytes(extra), BlockToken.source(), Clock.systemUTC()),
        invalidRows != null);
  }

  /**
   * Connects and checks the table. An interrupt becomes an IOException, because Flink's {@code
   * createWriter} cannot throw InterruptedException.
   */
  private ShardConnections connectAndCheck() throws IOException {
    try {
      return ShardConnections.open(settings, /* unverifiedBeforeMillis= */ 0);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("the task was cancelled while it checked the table", e);
    }
  }
}
