package dev.hookline.sink.sql;

import java.util.List;
import java.util.Map;
import net.jpountz.lz4.LZ4Factory;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.runtime.state.FunctionInitializationContext;
import org.apache.flink.runtime.state.FunctionSnapshotContext;
import org.apache.flink.runtime.util.EnvironmentInformation;
import org.apache.flink.streaming.api.checkpoint.CheckpointedFunction;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;

/** The job of {@link ShadedJarIT}. It passes numbers on, and fails once after some checkpoints. */
public final class FailoverJob implements MapFunction<Long, Long>, CheckpointedFunction {
  static final int ROWS = 5_000;
  private static final int ROWS_PER_CHECKPOINT = 1_000;
  private static final int FAILING_ROW = 3_500;
  private static final long serialVersionUID = 1;

  private transient ListState<Long> state;
  private long rows;
  private boolean restored;

  /** Runs the arguments as SQL statements, which can read the view {@code numbers (n)}. */
  public static void main(String[] statements) throws Exception {
    System.out.println("Flink " + EnvironmentInformation.getVersion());
    System.out.println(LZ4Factory.fastestInstance());
    var environment =
        StreamExecutionEnvironment.getExecutionEnvironment(
            Configuration.fromMap(
                Map.of(
                    "parallelism.default", "2",
                    "execution.checkpointing.interval", "200 ms",
                    "restart-strategy.type", "fixed-delay",
                    "restart-strategy.fixed-delay.attempts", "1",
                    "restart-strategy.fixed-delay.delay", "0 s")));
    var source =
        new DataGeneratorSource<Long>(
            number -> number,
            ROWS,
            RateLimiterStrategy.perCheckpoint(ROWS_PER_CHECKPOINT),
            Types.LONG);
    var numbers =
        environment
            .fromSource(source, WatermarkStrategy.noWatermarks(), "numbers")
            .setParallelism(1)
            .map(new FailoverJob())
            .setParallelism(1);
    var tables = StreamTableEnvironment.create(environment);
    tables.createTemporaryView("numbers", tables.fromDataStream(numbers).as("n"));
    for (String statement : statements) {
      tables.executeSql(statement).await();
    }
  }

  @Override
  public Long map(Long number) {
    rows++;
    if (rows == FAILING_ROW && !restored) {
      throw new IllegalStateException("the planned failure");
    }
    return number;
  }

  @Override
  public void snapshotState(FunctionSnapshotContext context) throws Exception {
    state.update(List.of(rows));
  }

  @Override
  public void initializeState(FunctionInitializationContext context) throws Exception {
    state =
        context.getOperatorStateStore().getListState(new ListStateDescriptor<>("rows", Types.LONG));
    restored = context.isRestored();
    if (restored) {
      rows = state.get().iterator().next();
      System.out.println("restored a checkpoint of " + rows + " rows");
    }
  }
}
