package dev.hookline.bench.sink;

import dev.hookline.bench.rows.ExampleRows;
import dev.hookline.provider.NormalizedEvent;
import java.util.concurrent.atomic.LongAdder;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.connector.source.SourceReaderContext;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.connector.datagen.source.GeneratorFunction;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** An endless stream of rows. */
final class RowSource {
  /** The process runs one job without restarts, so each row counts once. */
  private static final LongAdder ROWS = new LongAdder();

  private RowSource() {}

  /**
   * The stream.
   *
   * @param rowsPerSecond limit for all tasks together; 0 for none
   */
  static DataStream<NormalizedEvent> in(StreamExecutionEnvironment env, long rowsPerSecond) {
    return env.fromSource(
        new DataGeneratorSource<>(
            new Numbered(),
            ExampleRows.MAX_ROWS,
            rowsPerSecond == 0
                ? RateLimiterStrategy.noOp()
                : RateLimiterStrategy.perSecond((double) rowsPerSecond),
            TypeInformation.of(NormalizedEvent.class)),
        WatermarkStrategy.noWatermarks(),
        "rows");
  }

  /** The number of rows so far. */
  static long count() {
    return ROWS.sum();
  }

  private static final class Numbered implements GeneratorFunction<Long, NormalizedEvent> {
    private static final long serialVersionUID = 1L;

    private transient ExampleRows rows;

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
}
