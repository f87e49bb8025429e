package dev.hookline.jobs.ha;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.flink.api.common.JobID;
import org.apache.flink.core.execution.RecoveryClaimMode;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.checkpoint.CheckpointIDCounter;
import org.apache.flink.runtime.checkpoint.CheckpointRecoveryFactory;
import org.apache.flink.runtime.checkpoint.CompletedCheckpointStore;
import org.apache.flink.runtime.state.SharedStateRegistryFactory;
import org.apache.flink.runtime.util.ZooKeeperUtils;
import org.apache.flink.util.FlinkException;

/**
 * Recovers the job's checkpoints for a new leader, and fails instead if the job would otherwise
 * start without its latest state.
 *
 * @param evidence the directory in which Flink keeps a file for each completed checkpoint in its
 *     list. If the directory has such a file although the list is empty, the list has been lost.
 */
record GuardedRecovery(CheckpointRecoveryFactory flink, Optional<Path> evidence)
    implements CheckpointRecoveryFactory {

  static final String REMEDY =
      "Run 'hookline recover', and remove the checkpoints when it asks: docs/operate/recover.md";

  @Override
  public CompletedCheckpointStore createRecoveredCompletedCheckpointStore(
      JobID job,
      int retained,
      SharedStateRegistryFactory registries,
      Executor executor,
      RecoveryClaimMode claimMode)
      throws Exception {
    CompletedCheckpointStore store =
        flink.createRecoveredCompletedCheckpointStore(
            job, retained, registries, executor, claimMode);
    if (store.getAllCheckpoints().isEmpty()
        && evidence.isPresent()
        && hasCheckpoints(evidence.get())) {
      throw new FlinkException(
          "cannot start: the job has checkpoints in %s, but ZooKeeper lists none. Check its address. If it has lost its data: %s"
              .formatted(evidence.get(), REMEDY));
    }
    return new KeptCheckpoints(store);
  }

  @Override
  public CheckpointIDCounter createCheckpointIDCounter(JobID job) throws Exception {
    return new EndMarkingCounter(flink.createCheckpointIDCounter(job));
  }

  private static boolean hasCheckpoints(Path directory) throws IOException {
    FileSystem files = directory.getFileSystem();
    return files.exists(directory)
        && Arrays.stream(files.listStatus(directory))
            .map(file -> file.getPath().getName())
            .anyMatch(name -> name.startsWith(ZooKeeperUtils.HA_STORAGE_COMPLETED_CHECKPOINT));
  }
}
