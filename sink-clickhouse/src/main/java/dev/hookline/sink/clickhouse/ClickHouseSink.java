package dev.hookline.sink.clickhouse;

import java.io.IOException;
import java.util.List;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.streaming.api.functions.ProcessFunction;

/**
 * Writes a stream into a ClickHouse table.
 *
 * <p>The sink batches rows into blocks of one partition. It then seals each block: the block is
 * compressed, gets a deduplication token and never changes again. A retry sends the same bytes with
 * the same token, so the server can discard a duplicate.
 *
 * <p>The table needs a column {@code ingest_block UUID} and a deduplication window. On startup the
 * sink validates the table, its materialized views and the user's profile. If they do not support
 * the {@link DeliveryMode}, the job fails with a message that says how to fix them.
 *
 * @param <T> the stream's type
 */
// One class per delivery mode: Flink adds a commit step for each sink that implements
// SupportsCommitter.
public sealed interface ClickHouseSink<T> extends Sink<T> permits AtLeastOnceSink, ExactlyOnceSink {
  /** Returns a builder with default settings. */
  static <T> ClickHouseSinkBuilder<T> builder() {
    return new ClickHouseSinkBuilder<>();
  }

  /**
   * A function that sends rows which the table cannot hold to the side output {@link
   * ClickHouseSinkBuilder#invalidRowOutput}:
   *
   * <pre>{@code
   * SingleOutputStreamOperator<Order> valid = orders.process(sink.validation());
   * valid.sinkTo(sink);
   * valid.getSideOutput(INVALID).sinkTo(…);
   * }</pre>
   *
   * <p>It encodes each row, and the sink does so again. If the row mapper throws any exception
   * other than {@link InvalidRowException}, the job fails.
   *
   * @throws IllegalStateException if the sink has no such side output
   */
  ProcessFunction<T, T> validation();

  /** Returns a new validator with this sink's schema and limits, for use in any other function. */
  RowValidator<T> validator();

  /**
   * Validates the table, its views and the user now, as each task does on startup.
   *
   * @throws TargetValidationException with all validation errors
   * @throws IOException if the server does not respond within the retry budget
   */
  void validateTarget() throws IOException, InterruptedException;

  /**
   * Asks the server which views outside {@link ClickHouseSinkBuilder#strictViews} may be inexact.
   *
   * @return one message for each view, with its name and the reason
   * @throws IOException if a query fails; it is not retried
   */
  List<String> inexactViews() throws IOException, InterruptedException;
}
