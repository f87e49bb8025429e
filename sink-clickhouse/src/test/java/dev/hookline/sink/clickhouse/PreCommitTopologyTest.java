package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.RuntimeExecutionMode;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.CheckpointingMode;
import org.apache.flink.runtime.jobgraph.JobVertex;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.graph.StreamEdge;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreCommitTopologyTest {
  private static final String COMMITTER = "Committer";

  @Test
  void writerAndCommitterAreSeparateTasks() {
    List<JobVertex> tasks = tasks(sink());

    assertThat(tasks).hasSize(2);
    assertThat(tasks.get(0).getName()).contains("Writer").doesNotContain(COMMITTER);
    assertThat(tasks.get(1).getName()).contains(COMMITTER).doesNotContain("Writer");
    assertThat(tasks.get(1).getParallelism()).isEqualTo(tasks.get(0).getParallelism());
    assertThat(tasks.get(1).getSlotSharingGroup()).isEqualTo(tasks.get(0).getSlotSharingGroup());
  }

  /** Otherwise blocks would miss their checkpoint. */
  @Test
  void noBarrierOvertakesBlocksBetweenWriterAndCommitter() {
    List<StreamEdge> between =
        graph(sink()).getStreamNodes().stream()
            .filter(node -> node.getOperatorName().contains(COMMITTER))
            .flatMap(node -> node.getInEdges().stream())
            .toList();

    assertThat(between).hasSize(1);
    assertThat(between.get(0).supportsUnalignedCheckpoints()).isFalse();
  }

  @Test
  void refusesAnUnboundedStreamWithoutCheckpoints() {
    StreamExecutionEnvironment env = new StreamExecutionEnvironment();
    env.fromSequence(1, 10)
        .union(env.socketTextStream("localhost", 1).map(Long::valueOf))
        .sinkTo(sink());

    assertThatThrownBy(env::getStreamGraph)
        .hasMessageContaining("set execution.checkpointing.interval");
  }

  @ParameterizedTest
  @CsvSource({"BATCH, true", "BATCH, false", "AUTOMATIC, true", "STREAMING, false"})
  void refusesAJobWithNeitherCheckpointsNorADirectory(
      RuntimeExecutionMode mode, boolean hasInterval) {
    StreamExecutionEnvironment env = new StreamExecutionEnvironment().setRuntimeMode(mode);
    if (hasInterval) {
      env.enableCheckpointing(1000);
    }
    env.fromSequence(1, 10).sinkTo(sink());

    assertThatThrownBy(env::getStreamGraph)
        .hasMessageContaining("set execution.checkpointing.dir or blocksDirectory");
  }

  @Test
  void refusesTheCheckpointModeAtLeastOnce() {
    StreamExecutionEnvironment env = new StreamExecutionEnvironment();
    env.enableCheckpointing(1000, CheckpointingMode.AT_LEAST_ONCE);
    env.fromSequence(1, 10).sinkTo(sink());

    assertThatThrownBy(env::getStreamGraph)
        .hasMessageContaining("execution.checkpointing.mode is AT_LEAST_ONCE");
  }

  @Test
  void refusesAJobWithoutAFinalCheckpoint() {
    String key = "execution.checkpointing.checkpoints-after-tasks-finish";
    StreamExecutionEnvironment env =
        new StreamExecutionEnvironment(Configuration.fromMap(Map.of(key, "false")));
    env.enableCheckpointing(1000);
    env.fromSequence(1, 10).sinkTo(sink());

    assertThatThrownBy(env::getStreamGraph).hasMessageContaining(key);
  }

  private static ClickHouseSink<Long> sink() {
    return ClickHouseSink.<Long>builder()
        .endpoint("http://127.0.0.1:1")
        .table("numbers")
        .schema(TableSchema.of(Column.of("n", "Int64")))
        .rowMapper((value, row) -> row.integer("n", value))
        .unpartitioned()
        .deliveryMode(DeliveryMode.EXACTLY_ONCE)
        .build();
  }

  private static List<JobVertex> tasks(Sink<Long> sink) {
    return graph(sink).getJobGraph().getVerticesSortedTopologicallyFromSources();
  }

  private static StreamGraph graph(Sink<Long> sink) {
    StreamExecutionEnvironment env = StreamExecutionEnvironment.getExecutionEnvironment();
    env.setParallelism(2);
    env.enableCheckpointing(1000);
    env.getCheckpointConfig().enableUnalignedCheckpoints();
    env.fromSequence(1, 10).uid("numbers").sinkTo(sink).uid("table");
    return env.getStreamGraph();
  }
}
