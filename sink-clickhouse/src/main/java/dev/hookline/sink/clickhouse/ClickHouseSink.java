package dev.hookline.sink.clickhouse;

import java.io.IOException;
import java.util.List;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.streaming.api.functions.ProcessFunction;

/**
 * A Flink sink that writes a stream into a ClickHouse table. Create one with {@link #builder()}.
 *
 * <p>The sink batches rows into <em>blocks</em>, each of which is one insert into one partition. A
 * finished block is <em>sealed</em>: its compressed bytes and its deduplication token never change
 * again. A retry is therefore identical to the first attempt, and the server can discard it as a
 * duplicate.
 *
 * <p>The table needs an {@code ingest_block UUID} column and a deduplication window. On startup the
 * sink validates the table, its materialized views and the user's profile. If they do not support
 * the {@link DeliveryMode}, the job fails with a message that says how to fix them.
 *
 * @param <T> the stream's type
 */
// Each delivery mode has its own class, because Flink adds a commit step to every sink that
// implements SupportsCommitter.
public sealed interface ClickHouseSink<T> extends Sink<T> permits AtLeastOnceSink, ExactlyOnceSink {
  /** Returns a builder with default settings. */
  static <T> ClickHouseSinkBuilder<T> builder() {
    return new ClickHouseSinkBuilder<>();
  }

  /**
   * Returns a function that passes valid values on, and sends those that do not fit the table to
   * the side output set with {@link ClickHouseSinkBuilder#invalidRowOutput}:
   *
   * <pre>{@code
   * SingleOutputStreamOperator<Order> valid = orders.process(sink.validation());
   * valid.sinkTo(sink);
   * valid.getSideOutput(INVALID).sinkTo(…);
   * }</pre>
   *
   * <p>The function validates a value by encoding it, so each row is encoded twice. If the row
   * mapper throws anything other than {@link InvalidRowException}, the job fails.
   *
   * @throws IllegalStateException if the sink was built without {@code invalidRowOutput}
   */
  ProcessFunction<T, T> validation();

  /**
   * Returns a new validator with this sink's schema and maximum row size, for use in a function of
   * your own.
   */
  RowValidator<T> validator();

  /**
   * Connects to the server and validates the table, its views and the user's profile, as each task
   * does on startup.
   *
   * @throws TargetValidationException with all validation errors
   * @throws IOException if the server rejects a query, or does not respond within the retry budget
   */
  void validateTarget() throws IOException, InterruptedException;

  /**
   * Queries the server for materialized views that may count rows twice or miss them. Only the
   * views outside {@link ClickHouseSinkBuilder#strictViews} are examined, because the others are
   * validated on startup.
   *
   * @return one message for each such view, with its name and the reason; empty if there is none
   * @throws IOException if a query fails; it is not retried
   */
  List<String> inexactViews() throws IOException, InterruptedException;
}
