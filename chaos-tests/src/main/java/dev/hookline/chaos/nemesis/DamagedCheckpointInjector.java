package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.checker.DataLoss;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Kills all of Flink and truncates its newest checkpoint. The job must not fall back to an older
 * checkpoint, because it would then count events twice.
 */
final class DamagedCheckpointInjector extends DataLossInjector {

  DamagedCheckpointInjector(ChaosStack stack, Consumer<DataLoss> losses) {
    super(stack, losses);
  }

  @Override
  String lose() throws FaultHadNoEffectException, IOException, InterruptedException {
    stack.job().cluster().kill();
    recordWritten();
    Path newest = newestCheckpoint();
    recordLoss();
    try (RandomAccessFile file = new RandomAccessFile(newest.toFile(), "rw")) {
      file.setLength(file.length() / 2);
    }
    return newest.getFileName() + " was truncated to " + Files.size(newest) + " bytes; " + start();
  }

  /**
   * Returns the newest {@code completedCheckpoint} file in Flink's high-availability storage. With
   * a standby JobManager, Flink restores the job from that file.
   */
  private Path newestCheckpoint() throws FaultHadNoEffectException, IOException {
    try (Stream<Path> files = Files.walk(stack.job().haStorage())) {
      return files
          .filter(file -> file.getFileName().toString().startsWith("completedCheckpoint"))
          .max(Comparator.comparing(file -> file.toFile().lastModified()))
          .orElseThrow(() -> new FaultHadNoEffectException("there is no checkpoint"));
    }
  }

  /**
   * Restarts Flink, as a supervisor would before anybody has noticed the damage, and waits until
   * the JobManagers have exited.
   */
  private String start() throws FaultHadNoEffectException, InterruptedException {
    FlinkCluster flink = stack.job().cluster();
    try {
      flink.restart();
    } catch (StandaloneException e) {
      // A JobManager may exit before it lists the job.
    }
    Await.until(
        "the JobManagers to refuse it",
        () -> flink.jobManagers().stream().noneMatch(ManagedService::isAlive));
    return "the JobManagers refused to start";
  }

  @Override
  void replace() {
    // The recovery starts the job.
  }
}
