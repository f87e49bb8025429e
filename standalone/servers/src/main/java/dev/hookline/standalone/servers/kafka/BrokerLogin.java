package dev.hookline.standalone.servers.kafka;

/**
 * Generates Kafka's SASL/PLAIN settings for a single user. The password may contain only letters
 * and digits.
 */
public final class BrokerLogin {
  static final String USER = "hookline";

  private BrokerLogin() {}

  /** Returns the content of a Kafka client properties file that logs in with this password. */
  public static String clientProperties(String password) {
    return """
        security.protocol=SASL_PLAINTEXT
        sasl.mechanism=PLAIN
        sasl.jaas.config=%s;
        """
        .formatted(login(password));
  }

  /**
   * Returns the broker settings that require a login with this password. Append them to
   * server.properties, so that they override earlier lines.
   */
  static String brokerProperties(String password) {
    return """
        listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT
        sasl.enabled.mechanisms=PLAIN
        sasl.mechanism.inter.broker.protocol=PLAIN
        sasl.mechanism.controller.protocol=PLAIN
        listener.name.plaintext.plain.sasl.jaas.config=%1$s user_%2$s="%3$s";
        listener.name.controller.plain.sasl.jaas.config=%1$s user_%2$s="%3$s";
        """
        .formatted(login(password), USER, password);
  }

  private static String login(String password) {
    return "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\""
        .formatted(USER, password);
  }
}
