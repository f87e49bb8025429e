package dev.hookline.testsupport.container;

import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.testcontainers.dockerclient.DockerClientConfigUtils;

/**
 * Kafka, Redis and ClickHouse from their official images, shared by the tests of this JVM. Each is
 * started on first use. Testcontainers removes them after the end of the JVM.
 */
public final class Containers {
  /** More than the 10 s that Testcontainers waits for an address. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration PULL_TIMEOUT = Duration.ofMinutes(3);

  private static final Availability AVAILABILITY =
      new Availability(TestcontainersEngine::connect, RESPONSE_TIMEOUT, PULL_TIMEOUT);
  private static final Map<ServerType, Server> RUNNING = new EnumMap<>(ServerType.class);

  private Containers() {}

  /**
   * Why Kafka, Redis or ClickHouse cannot run as a container here: no engine responds within 15 s,
   * or an image is missing and cannot be pulled within 3 minutes. Checked once in a JVM.
   *
   * @return empty if it can
   */
  public static Optional<String> unavailableReason(ServerType type) {
    List<String> images = new ArrayList<>(helperImages());
    images.add(ContainerImages.of(type));
    return AVAILABILITY.unavailableReason(images);
  }

  /** Without these Testcontainers waits two minutes for each, and then fails. */
  private static List<String> helperImages() {
    List<String> images = new ArrayList<>();
    if (!Boolean.parseBoolean(System.getenv("TESTCONTAINERS_RYUK_DISABLED"))) {
      images.add(ContainerImages.reaper());
    }
    if (DockerClientConfigUtils.IN_A_CONTAINER
        && System.getenv("TESTCONTAINERS_HOST_OVERRIDE") == null) {
      images.add(ContainerImages.gateway());
    }
    return images;
  }

  /**
   * The container of Kafka, Redis or ClickHouse, started if necessary.
   *
   * @throws IllegalStateException with the reason if it cannot run here
   * @throws org.testcontainers.containers.ContainerLaunchException if it is not ready in 2 minutes
   */
  public static synchronized Server get(ServerType type) {
    unavailableReason(type)
        .ifPresent(
            reason -> {
              throw new IllegalStateException(type.label() + " as a container: " + reason);
            });
    return RUNNING.computeIfAbsent(type, ContainerServer::start);
  }
}
