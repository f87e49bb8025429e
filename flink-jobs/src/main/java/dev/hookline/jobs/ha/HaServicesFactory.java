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
 * The JobManager's {@code high-availability.type}, which start-jobmanager sets. It wraps Flink's
 * services for ZooKeeper if a quorum is configured, and otherwise those for Kubernetes.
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
    // On Kubernetes, deleting the list is how an operator asks for a start without state.
    Optional<Path> evidence =
        isZooKeeper
            ? Optional.of(HighAvailabilityServicesUtils.getClusterHighAvailableStoragePath(wrapped))
            : Optional.empty();
    return new CheckpointOnlyHaServices(services, evidence);
  }
}
