package dev.hookline.jobs.ha;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.flink.api.common.JobID;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.blob.BlobStore;
import org.apache.flink.runtime.checkpoint.CheckpointRecoveryFactory;
import org.apache.flink.runtime.highavailability.HighAvailabilityServices;
import org.apache.flink.runtime.highavailability.JobResultStore;
import org.apache.flink.runtime.highavailability.nonha.embedded.EmbeddedJobResultStore;
import org.apache.flink.runtime.jobmanager.ExecutionPlanStore;
import org.apache.flink.runtime.jobmanager.StandaloneExecutionPlanStore;
import org.apache.flink.runtime.leaderelection.LeaderElection;
import org.apache.flink.runtime.leaderretrieval.LeaderRetrievalService;

/**
 * Wraps Flink's high availability services. It keeps their leader election and their list of
 * completed checkpoints, but does not store the job graph or job results, and never cleans up. ADR
 * 0017 explains why.
 *
 * @param evidence see {@link GuardedRecovery}
 */
@SuppressWarnings("try") // Flink declares close() with any exception
record CheckpointOnlyHaServices(HighAvailabilityServices flink, Optional<Path> evidence)
    implements HighAvailabilityServices {

  /** Stores no job graph, so each new leader submits the job from its own jar and settings. */
  @Override
  public ExecutionPlanStore getExecutionPlanStore() {
    return new StandaloneExecutionPlanStore();
  }

  /**
   * Starts empty for each leader, because a stored result would keep the next leader from retrying
   * a failed submission.
   */
  @Override
  public JobResultStore getJobResultStore() {
    return new EmbeddedJobResultStore();
  }

  @Override
  public CheckpointRecoveryFactory getCheckpointRecoveryFactory() throws Exception {
    return new GuardedRecovery(flink.getCheckpointRecoveryFactory(), evidence);
  }

  /** Does nothing, because Flink would delete the job's data after a failed submission. */
  @Override
  public CompletableFuture<Void> globalCleanupAsync(JobID job, Executor executor) {
    return CompletableFuture.completedFuture(null);
  }

  /** Does nothing, because Flink would delete the cluster's data if the job's main method fails. */
  @Override
  public void cleanupAllData() {}

  @Override
  public void close() throws Exception {
    flink.close();
  }

  @Override
  public BlobStore createBlobStore() throws IOException {
    return flink.createBlobStore();
  }

  @Override
  public LeaderElection getResourceManagerLeaderElection() {
    return flink.getResourceManagerLeaderElection();
  }

  @Override
  public LeaderElection getDispatcherLeaderElection() {
    return flink.getDispatcherLeaderElection();
  }

  @Override
  public LeaderElection getJobManagerLeaderElection(JobID job) {
    return flink.getJobManagerLeaderElection(job);
  }

  @Override
  public LeaderElection getClusterRestEndpointLeaderElection() {
    return flink.getClusterRestEndpointLeaderElection();
  }

  @Override
  public LeaderRetrievalService getResourceManagerLeaderRetriever() {
    return flink.getResourceManagerLeaderRetriever();
  }

  @Override
  public LeaderRetrievalService getDispatcherLeaderRetriever() {
    return flink.getDispatcherLeaderRetriever();
  }

  @Override
  public LeaderRetrievalService getClusterRestEndpointLeaderRetriever() {
    return flink.getClusterRestEndpointLeaderRetriever();
  }

  @Override
  public LeaderRetrievalService getJobManagerLeaderRetriever(JobID job, String defaultAddress) {
    return flink.getJobManagerLeaderRetriever(job, defaultAddress);
  }

  @Override
  @Deprecated
  public LeaderRetrievalService getJobManagerLeaderRetriever(JobID job) {
    return flink.getJobManagerLeaderRetriever(job);
  }
}
