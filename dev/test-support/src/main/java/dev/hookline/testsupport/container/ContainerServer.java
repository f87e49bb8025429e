package dev.hookline.testsupport.container;

import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import java.time.Duration;
import org.testcontainers.clickhouse.ClickHouseContainer;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/** A Kafka, Redis or ClickHouse server that runs in a Docker container. */
class ContainerServer implements Server {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final int REDIS_PORT = 6379;

  private final ServerType type;
  private final GenericContainer<?> container;
  private final String endpoint;

  ContainerServer(ServerType type, GenericContainer<?> container, String endpoint) {
    this.type = type;
    this.container = container;
    this.endpoint = endpoint;
  }

  static ContainerServer start(ServerType type) {
    DockerImageName image = DockerImageName.parse(ContainerImages.of(type));
    return switch (type) {
      case KAFKA -> kafka(image);
      case REDIS -> redis(image);
      case CLICKHOUSE -> clickHouse(image);
      case POSTGRES, FLINK ->
          throw new IllegalArgumentException(type + " does not run as a container");
    };
  }

  @SuppressWarnings("resource") // Testcontainers removes it after the end of the JVM
  private static ContainerServer kafka(DockerImageName image) {
    KafkaContainer kafka =
        new KafkaContainer(image)
            .withEnv(KafkaEnvironment.fromServerProperties())
            .withStartupTimeout(START_TIMEOUT);
    kafka.start();
    return new ContainerServer(ServerType.KAFKA, kafka, kafka.getBootstrapServers());
  }

  @SuppressWarnings("resource") // Testcontainers removes it after the end of the JVM
  private static ContainerServer redis(DockerImageName image) {
    GenericContainer<?> redis =
        new GenericContainer<>(image)
            .withExposedPorts(REDIS_PORT)
            .withCommand(
                "redis-server",
                "--save",
                "",
                "--appendonly",
                "no",
                "--maxmemory-policy",
                "volatile-lru")
            .waitingFor(Wait.forLogMessage(".*Ready to accept connections.*", 1))
            .withStartupTimeout(START_TIMEOUT);
    redis.start();
    return new ContainerServer(
        ServerType.REDIS,
        redis,
        "redis://" + redis.getHost() + ":" + redis.getMappedPort(REDIS_PORT));
  }

  @SuppressWarnings("resource") // Testcontainers removes it after the end of the JVM
  private static ContainerServer clickHouse(DockerImageName image) {
    ClickHouseContainer clickHouse =
        new ClickHouseContainer(image)
            .withUsername(ClickHouseContainerServer.USER)
            .withPassword(ClickHouseContainerServer.PASSWORD)
            .withEnv("CLICKHOUSE_DEFAULT_ACCESS_MANAGEMENT", "1")
            .withEnv("TZ", "UTC")
            .withStartupTimeout(START_TIMEOUT);
    clickHouse.start();
    return new ClickHouseContainerServer(clickHouse);
  }

  @Override
  public String name() {
    return type.label();
  }

  @Override
  public String endpoint() {
    return endpoint;
  }

  @Override
  public void pause() {
    container.getDockerClient().pauseContainerCmd(container.getContainerId()).exec();
  }

  @Override
  public void resume() {
    container.getDockerClient().unpauseContainerCmd(container.getContainerId()).exec();
  }
}
