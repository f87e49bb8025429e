package dev.hookline.jobs.ha;

import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.HighAvailabilityOptions;
import org.apache.flink.core.fs.Path;
import org.apache.flink.runtime.highavailability.HighAvailabilityServices;
import org.apache.flink.runtime.highavailability.HighAvailabilityServicesFactory;
import org.apache.flink.runtime.highavailability.HighAvailabilityServicesUtils;
import org.apache.flink.util.FatalExitExceptionHandler;

/**
 * The factory that the start-jobmanager script sets as {@code high-availability.type}. It wraps
 * Flink's ZooKeeper services if a quorum is configured, and its Kubernetes services otherwise.
 */
public final class HaServicesFactory implements HighAvailabilityServicesFactory {

  @Override
  public HighAvailabilityServices createHAServices(Configuration configuration, Executor executor)
      throws Exception {
    boolean isZooKeeper = configuration.contains(HighAvailabilityOptions.HA_ZOOKEEPER_QUORUM);
    Configuration wrapped = new Configuration(configuration);
    wrapped.set(HighAvailabilityOptions.HA_MODE, isZooKeeper ? "zookeeper" : "kubernetes");
    HighAvailabilityServices services =
        HighAvailabilityServicesUtils.createAvailableOrEmbeddedServices(
            wrapped,
            executor,
            error ->
                FatalExitExceptionHandler.INSTANCE.uncaughtException(
                    Thread.currentThread(), error));
    // On Kubernetes, an empty list of checkpoints is not treated as lost, because an administrator
    // deletes the list on purpose to start the job without state.
    Optional<Path> evidence =
        isZooKeeper
            ? Optional.of(HighAvailabilityServicesUtils.getClusterHighAvailableStoragePath(wrapped))
            : Optional.empty();
    return new CheckpointOnlyHaServices(services, evidence);
  }
}
