package dev.hookline.testsupport.container;

import dev.hookline.standalone.servers.ServerType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/** The names and versions of the Docker images that tests use, from {@code images.properties}. */
final class ContainerImages {
  private static final Properties NAMES = read();

  private ContainerImages() {}

  /** Returns the image of Kafka, Redis or ClickHouse. */
  static String of(ServerType type) {
    String name = NAMES.getProperty(type.label());
    if (name == null) {
      throw new IllegalArgumentException(type + " does not run as a container");
    }
    return name;
  }

  /**
   * Returns the image of Ryuk, which Testcontainers runs to remove containers after the JVM exits.
   */
  static String reaper() {
    return Objects.requireNonNull(NAMES.getProperty("reaper"));
  }

  /**
   * Returns the image that Testcontainers uses to find the Docker host's address if the JVM itself
   * runs in a container.
   */
  static String gateway() {
    return Objects.requireNonNull(NAMES.getProperty("gateway"));
  }

  private static Properties read() {
    Properties names = new Properties();
    try (InputStream in = ContainerImages.class.getResourceAsStream("images.properties")) {
      names.load(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return names;
  }
}
