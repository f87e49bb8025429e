package dev.hookline.jobs.ha;

import java.util.List;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.runtime.checkpoint.CheckpointsCleaner;
import org.apache.flink.runtime.checkpoint.CompletedCheckpoint;
import org.apache.flink.runtime.checkpoint.CompletedCheckpointStore;
import org.apache.flink.runtime.state.SharedStateRegistry;

/** Wraps Flink's store of completed checkpoints, so that they are kept when the job ends. */
record KeptCheckpoints(CompletedCheckpointStore flink) implements CompletedCheckpointStore {

  @Override
  public void shutdown(JobStatus status, CheckpointsCleaner cleaner) throws Exception {
    flink.shutdown(JobStatus.SUSPENDED, cleaner);
  }

  @Override
  public CompletedCheckpoint addCheckpointAndSubsumeOldestOne(
      CompletedCheckpoint checkpoint, CheckpointsCleaner cleaner, Runnable postCleanup)
      throws Exception {
    return flink.addCheckpointAndSubsumeOldestOne(checkpoint, cleaner, postCleanup);
  }

  @Override
  public List<CompletedCheckpoint> getAllCheckpoints() {
    return flink.getAllCheckpoints();
  }

  @Override
  public int getNumberOfRetainedCheckpoints() {
    return flink.getNumberOfRetainedCheckpoints();
  }

  @Override
  public int getMaxNumberOfRetainedCheckpoints() {
    return flink.getMaxNumberOfRetainedCheckpoints();
  }

  @Override
  public boolean requiresExternalizedCheckpoints() {
    return flink.requiresExternalizedCheckpoints();
  }

  @Override
  public SharedStateRegistry getSharedStateRegistry() {
    return flink.getSharedStateRegistry();
  }
}
