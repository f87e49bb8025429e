package dev.hookline.jobs.objects;

import dev.hookline.config.Periodic;
import dev.hookline.jobs.bootstrap.ClickHouseReader;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.sink.clickhouse.ClickHouseSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.util.IOUtils;
import org.apache.flink.util.concurrent.ExecutorThreadFactory;

/**
 * Passes each object of an event to the at-least-once sink of its table. All objects are inserted
 * before the checkpoint completes, and therefore before their event is committed.
 *
 * <p>One operator serves all tables. A table's writer is created when its first object arrives, so
 * an unused table costs nothing. At a checkpoint, several tables are flushed in parallel.
 *
 * @param tables the sink of each object table, by table name; these sinks must have neither state
 *     nor a committer
 * @param watched the sinks whose materialized views are checked periodically. Views that could
 *     count a block twice or miss it are listed in the {@code inexactViews} gauge, which {@code
 *     hookline status} reads. The check runs here because an unused table has no writer that could
 *     run it.
 * @param server tells whether the definitions have changed, because checking all sinks takes some
 *     75 queries
 */
public record ObjectSink(
    Map<String, Sink<byte[]>> tables, List<ClickHouseSink<?>> watched, ClickHouseReader server)
    implements Sink<EncodedEvent> {
  private static final int MAX_PARALLEL_FLUSHES = 4;

  /** Limits the size of the gauge, because Flink drops a gauge value of more than 64 KB. */
  private static final int MAX_REPORTED_VIEWS = 20;

  @Override
  public SinkWriter<EncodedEvent> createWriter(WriterInitContext context) {
    Writer writer = new Writer(tables, context);
    if (context.getTaskInfo().getIndexOfThisSubtask() == 0) {
      context.metricGroup().gauge("inexactViews", () -> writer.inexactViews);
      Periodic.schedule(
          writer.viewChecks, Duration.ofMinutes(1), () -> writer.checkViews(watched, server));
    }
    return writer;
  }

  @SuppressWarnings("try") // SinkWriter.close() throws Exception
  private static final class Writer implements SinkWriter<EncodedEvent> {
    private final Map<String, Sink<byte[]>> tables;
    private final WriterInitContext initContext;
    private final Map<String, SinkWriter<byte[]>> writers = new HashMap<>();
    private final Set<SinkWriter<byte[]>> unflushed = new LinkedHashSet<>();
    private final ExecutorService flushThreads =
        Executors.newFixedThreadPool(
            MAX_PARALLEL_FLUSHES, new ExecutorThreadFactory("objects-flush"));
    private final ScheduledExecutorService viewChecks =
        Executors.newSingleThreadScheduledExecutor(new ExecutorThreadFactory("view-check"));
    private volatile String inexactViews = "";
    private String checkedDefinitions = "";

    Writer(Map<String, Sink<byte[]>> tables, WriterInitContext initContext) {
      this.tables = tables;
      this.initContext = initContext;
    }

    @Override
    public void write(EncodedEvent event, Context context)
        throws IOException, InterruptedException {
      for (EncodedEvent.ObjectRow object : event.objects()) {
        String table = object.table();
        SinkWriter<byte[]> writer = writers.get(table);
        if (writer == null) {
          writer = tables.get(table).createWriter(new TableContext(initContext, table));
          writers.put(table, writer);
        }
        writer.write(object.row(), context);
        unflushed.add(writer);
      }
    }

    /**
     * Flushes the writers in parallel. The task's thread waits for them, so no writer is used by
     * two threads at once.
     */
    @Override
    public void flush(boolean endOfInput) throws IOException, InterruptedException {
      List<Future<?>> running = new ArrayList<>();
      for (SinkWriter<byte[]> writer : unflushed) {
        running.add(
            flushThreads.submit(
                () -> {
                  writer.flush(endOfInput);
                  return null;
                }));
      }
      try {
        for (Future<?> flush : running) {
          flush.get();
        }
      } catch (ExecutionException e) {
        throw e.getCause() instanceof IOException ioFailure
            ? ioFailure
            : new IOException(e.getCause());
      }
      unflushed.clear();
    }

    private void checkViews(List<ClickHouseSink<?>> sinks, ClickHouseReader server) {
      try {
        String definitions = server.versionOfDefinitions();
        if (definitions.equals(checkedDefinitions)) {
          return;
        }
        List<String> views = new ArrayList<>();
        for (ClickHouseSink<?> sink : sinks) {
          views.addAll(sink.inexactViews());
        }
        inexactViews = views.stream().limit(MAX_REPORTED_VIEWS).collect(Collectors.joining("\n"));
        checkedDefinitions = definitions;
      } catch (IOException e) {
        throw new UncheckedIOException(e); // the gauge keeps its last value
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void close() throws Exception {
      viewChecks.shutdownNow();
      flushThreads.shutdownNow();
      IOUtils.closeAll(writers.values());
    }
  }
}
