package dev.hookline.testsupport.container;

import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.dockerclient.DockerClientConfigUtils;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/**
 * Kafka, Redis and ClickHouse from their official images, shared by the tests of this JVM. Each is
 * started on first use. Testcontainers removes them after the end of the JVM.
 */
public final class Containers {
  private static final Map<ServerType, Optional<String>> UNAVAILABLE_REASONS =
      new EnumMap<>(ServerType.class);
  private static final Map<ServerType, Server> RUNNING = new EnumMap<>(ServerType.class);

  private Containers() {}

  /**
   * Returns why Kafka, Redis or ClickHouse cannot run as a container here, or empty if it can. The
   * first call for a server pulls its missing images.
   */
  public static synchronized Optional<String> unavailableReason(ServerType type) {
    return UNAVAILABLE_REASONS.computeIfAbsent(type, Containers::prepare);
  }

  private static Optional<String> prepare(ServerType type) {
    List<String> images = new ArrayList<>(helperImages());
    images.add(ContainerImages.of(type));
    Optional<String> error =
        DockerCli.prepare(images.stream().map(Containers::withRegistry).toList());
    if (error.isEmpty() && !DockerClientFactory.instance().isDockerAvailable()) {
      return Optional.of("Testcontainers does not find the Docker engine; set DOCKER_HOST");
    }
    return error;
  }

  /**
   * Prefixes the image's name with the registry from Testcontainers' configuration, if there is
   * one.
   */
  private static String withRegistry(String image) {
    return ImageNameSubstitutor.instance()
        .apply(DockerImageName.parse(image))
        .asCanonicalNameString();
  }

  /** Returns the images that Testcontainers starts by itself. */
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
   * Returns the container of Kafka, Redis or ClickHouse, and starts it on first use.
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
