package dev.hookline.config;

import java.io.IOException;
import java.io.Serializable;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The security properties of a Kafka client: protocol, SASL and TLS. Every client gets them
 * unchanged. Properties such as {@code acks} are rejected, because changing them could break
 * exactly-once.
 */
public final class KafkaAccess implements Serializable {

  private static final long serialVersionUID = 1L;

  /** A cluster without authentication and encryption. */
  public static final KafkaAccess NONE = new KafkaAccess(Map.of());

  /**
   * The {@code metadata.max.age.ms} of a client. With Kafka's default, a client could keep using a
   * partition's old leader for 5 minutes, if that broker is cut off from the others.
   */
  public static final int METADATA_MAX_AGE_MILLIS = 5_000;

  private static final List<String> ALLOWED_PREFIXES = List.of("security.", "sasl.", "ssl.");
  private static final Set<String> ALLOWED_NAMES = Set.of("client.dns.lookup");
  private static final String PROTOCOL = "security.protocol";
  private static final Set<String> PROTOCOLS =
      new TreeSet<>(Set.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"));

  @SuppressWarnings("serial") // the result of Map.copyOf is serializable
  private final Map<String, String> properties;

  private KafkaAccess(Map<String, String> properties) {
    this.properties = Map.copyOf(properties);
  }

  /**
   * Reads a properties file, in the format of Kafka's {@code --command-config}.
   *
   * @param setting the setting that names the file, for error messages
   * @param file the path; null or blank gives {@link #NONE}
   * @throws SettingException if the file cannot be read, or has an invalid or forbidden property
   */
  public static KafkaAccess read(String setting, String file) {
    if (file == null || file.isBlank()) {
      return NONE;
    }
    Path path = Path.of(file.strip());
    String text = SettingFile.read(setting, path);
    Properties parsed = new Properties();
    try {
      parsed.load(new StringReader(text));
    } catch (IOException | IllegalArgumentException e) {
      // The cause is omitted, because the parser's message may quote a password.
      throw new SettingException(setting, path + " is not a valid properties file (name=value)");
    }
    Map<String, String> properties = new TreeMap<>();
    for (String name : parsed.stringPropertyNames()) {
      validate(setting, path, name, parsed.getProperty(name).strip());
      properties.put(name, parsed.getProperty(name).strip());
    }
    return new KafkaAccess(properties);
  }

  private static void validate(String setting, Path file, String name, String value) {
    if (ALLOWED_PREFIXES.stream().noneMatch(name::startsWith) && !ALLOWED_NAMES.contains(name)) {
      throw new SettingException(
          setting,
          "%s sets %s, which is not a security property; allowed are security.*, sasl.*, ssl.* and client.dns.lookup; remove the line"
              .formatted(file, name));
    }
    if (name.equals(PROTOCOL) && !PROTOCOLS.contains(value)) {
      throw new SettingException(
          setting,
          file + " sets " + PROTOCOL + " to '" + value + "': it must be one of " + PROTOCOLS);
    }
  }

  /** Returns the Kafka client properties. They may contain passwords. */
  public Map<String, String> properties() {
    return properties;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof KafkaAccess that && properties.equals(that.properties);
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(properties);
  }

  /** Lists the property names and omits the values. */
  @Override
  public String toString() {
    return String.join(", ", new TreeSet<>(properties.keySet()));
  }
}
