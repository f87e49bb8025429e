package dev.hookline.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MovedCheckpointsTest {
  private static final String CHECKPOINTS = "flink/state/checkpoints";
  private static final String STATE = "000001/job/shared/b023de5b-8f9f-4e7b-b167-468caf1160cf";

  @Test
  void onlyAMoveThatLeavesAFileOutOfReachCounts(@TempDir Path work) throws IOException {
    Path home = work.resolve("my data");
    Path checkpoints = home.resolve(CHECKPOINTS);
    Files.createDirectories(checkpoints.resolve(STATE).getParent());
    Files.createFile(checkpoints.resolve(STATE));
    Files.writeString(
        checkpoints.resolve("_metadata"), "\0\1file:" + checkpoints.resolve(STATE) + "\0\1");
    assertThat(MovedCheckpoints.areIn(checkpoints)).isFalse();

    Path moved = Files.move(home, work.resolve("moved"));
    assertThat(MovedCheckpoints.areIn(moved.resolve(CHECKPOINTS))).isTrue();

    Files.createSymbolicLink(home, moved);
    assertThat(MovedCheckpoints.areIn(moved.resolve(CHECKPOINTS))).as("with a link").isFalse();

    Files.delete(home);
    Files.delete(moved.resolve(CHECKPOINTS).resolve(STATE));
    assertThat(MovedCheckpoints.areIn(moved.resolve(CHECKPOINTS))).as("inline state").isFalse();
  }
}
