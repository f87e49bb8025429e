package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.SinkHarness.Checkpoint;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.nio.file.Path;
import java.util.Map;
import org.apache.flink.runtime.checkpoint.OperatorSubtaskState;
import org.apache.flink.streaming.util.OperatorSnapshotUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Restores a checkpoint that an earlier release wrote, and commits its blocks unchanged.
 *
 * <p>The golden file is the committer's whole state, including Flink's part. Never regenerate it: a
 * new format gets a new file.
 */
class CommitterStateIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String GOLDEN = "/golden/committer-state-v1.bin";
  private static final int ROWS = 250;

  @Test
  void blocksOfTheFirstStateFormatAreCommittedByThisRelease() throws Exception {
    Path file = Path.of(CommitterStateIT.class.getResource(GOLDEN).toURI());
    OperatorSubtaskState state = OperatorSnapshotUtil.readStateHandle(file.toString());
    try (TestServer server = new TestServer(STACK.clickHouse())) {
      ExactTable table = ExactTable.create(server, "restored_from_v1");
      Checkpoint checkpoint =
          new Checkpoint(1, OperatorSubtaskState.builder().build(), state, Map.of());

      for (int again = 0; again < 2; again++) {
        SinkHarness.restore(table.sink(STACK.clickHouse().httpUrl()), checkpoint).close();
      }

      table.assertExact(ROWS);
      assertThat(table.tokensInOrder()).as("blocks of three months").hasSize(3);
    }
  }

  /** Generates a golden file. Use it for the next format, with a new file name. */
  @Test
  @EnabledIfSystemProperty(named = "hookline.golden", matches = ".+", disabledReason = "on demand")
  void generatesTheGoldenFile() throws Exception {
    try (TestServer server = new TestServer(STACK.clickHouse())) {
      ExactTable table = ExactTable.create(server, "written");
      try (SinkHarness sink = SinkHarness.start(table.sink(STACK.clickHouse().httpUrl()))) {
        sink.write(0, ROWS);
        OperatorSnapshotUtil.writeStateHandle(
            sink.barrier(1).committer(), System.getProperty("hookline.golden"));
      }
    }
  }
}
