package dev.hookline.chaos.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.DurableFile;
import dev.hookline.standalone.system.RunningStack;
import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cuts the power just after a file is written, a moment that the power cuts of a whole stack rarely
 * hit.
 */
class SyncedFilesIT {

  @TempDir private Path work;

  @Test
  void aDurableFileHasItsNewContent() throws Exception {
    try (LoopDisk disk = new LoopDisk(work)) {
      Path file = disk.root.resolve("new/directory/state.json");
      for (String content : List.of("created", "replaced")) {
        DurableFile.write(file, content.getBytes(UTF_8));
        disk.cutPower(List.of(), /* partlyWrittenBack= */ false);
        assertThat(file).hasContent(content);
      }
    }
  }

  @Test
  void aJobManagerThatHadNoCheckpointYetRestoresTheSameStateAgain() throws Exception {
    Path savepoint = Files.createDirectory(work.resolve("savepoint"));
    Files.writeString(savepoint.resolve("_metadata"), "I`g-"); // Flink's magic number
    Path java = Files.writeString(work.resolve("java"), "#!/bin/sh\necho \"$*\" >call\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    try (LoopDisk disk = new LoopDisk(work)) {
      startJobManager(disk, savepoint.toString());
      disk.cutPower(List.of(), /* partlyWrittenBack= */ false);
      startJobManager(disk, "");
      assertThat(work.resolve("call"))
          .content()
          .contains("state-recovery.path=file://" + savepoint);
    }
  }

  private void startJobManager(LoopDisk disk, String restoreFrom) {
    RunningStack.execute(
        work,
        "env",
        "PATH=" + work + ":" + System.getenv("PATH"),
        "FLINK_CONF_DIR=conf",
        "HOOKLINE_RESTORE_FROM=" + restoreFrom,
        "bash",
        Checkout.root() + "/deploy/docker/flink/start-jobmanager",
        disk.root.resolve("state").toString(),
        "-Xmx1m",
        "--");
  }
}
