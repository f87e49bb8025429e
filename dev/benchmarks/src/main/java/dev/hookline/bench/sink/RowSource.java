package dev.hookline.bench.sink;

import dev.hookline.provider.NormalizedEvent;
import java.util.concurrent.atomic.LongAdder;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.connector.datagen.source.GeneratorFunction;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Generates the {@link ExampleRows} in a Flink job. */
final class RowSource implements GeneratorFunction<Long, NormalizedEvent> {

  private static final long serialVersionUID = 1L;

  /**
   * The number of generated rows. A static counter is enough, because the process runs a single job
   * that never restarts.
   */
  static final LongAdder ROWS = new LongAdder();

  private transient ExampleRows rows;

  static DataStream<NormalizedEvent> stream(StreamExecutionEnvironment env) {
    return env.fromSource(
        new DataGeneratorSource<>(
            new RowSource(), ExampleRows.MAX_ROWS, TypeInformation.of(NormalizedEvent.class)),
        WatermarkStrategy.noWatermarks(),
        "rows");
  }

  @Override
  public void open(SourceReaderContext context) {
    rows = ExampleRows.load();
  }

  @Override
  public NormalizedEvent map(Long number) {
    ROWS.increment();
    return rows.row(number);
  }
}
