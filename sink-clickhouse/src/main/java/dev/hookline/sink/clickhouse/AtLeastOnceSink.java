package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.check.ShardConnections;
import dev.hookline.sink.clickhouse.internal.writer.WriterFactory;
import java.io.IOException;
import java.util.List;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.streaming.api.functions.ProcessFunction;

/** The sink for {@link DeliveryMode#AT_LEAST_ONCE}, whose writer inserts the blocks itself. */
record AtLeastOnceSink<T>(WriterFactory<T> writers) implements ClickHouseSink<T> {

  @Override
  public SinkWriter<T> createWriter(WriterInitContext context) throws IOException {
    return writers.createInsertingWriter(context);
  }

  @Override
  public ProcessFunction<T, T> validation() {
    return writers.validation();
  }

  @Override
  public RowValidator<T> validator() {
    return writers.validator();
  }

  @Override
  public void validateTarget() throws IOException, InterruptedException {
    ShardConnections.open(writers.settings(), /* unverifiedBeforeMillis= */ 0).close();
  }

  @Override
  public List<String> inexactViews() throws IOException, InterruptedException {
    return ShardConnections.inexactViews(writers.settings());
  }

  @Override
  public String toString() {
    return "ClickHouseSink[" + writers.settings() + "]";
  }
}
