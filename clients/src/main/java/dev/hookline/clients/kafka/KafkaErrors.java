package dev.hookline.clients.kafka;

import dev.hookline.clients.HooklineException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Converts Kafka's exceptions to user messages that name the brokers and say what to do. */
public final class KafkaErrors {

  private static final String CHECK_SETTINGS =
      "check kafka.bootstrapServers (HOOKLINE_KAFKA) and kafka.clientProperties (HOOKLINE_KAFKA_PROPERTIES)";

  private KafkaErrors() {}

  /**
   * Creates a Kafka client. On failure it reports the root cause, because Kafka's own exception
   * does not give the reason.
   */
  public static <T> T open(String servers, Supplier<T> constructor) {
    try {
      return constructor.get();
    } catch (KafkaException e) {
      Throwable cause = e;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      // Hides the parser's message, because it quotes sasl.jaas.config, which has a password.
      String reason =
          cause instanceof IllegalArgumentException
              ? "a property is malformed, such as sasl.jaas.config"
              : cause.toString();
      throw HooklineException.error(
          "Kafka at %s: cannot create a client (%s); %s".formatted(servers, reason, CHECK_SETTINGS),
          e);
    }
  }

  /** Returns whether Kafka has refused a request, so that a retry does not help. */
  public static boolean isRefusal(RuntimeException failure) {
    Throwable cause = failure.getCause();
    return cause instanceof AuthorizationException
        || cause instanceof PolicyViolationException
        || cause instanceof UnsupportedVersionException
        || cause instanceof InvalidRequestException
        || (cause instanceof InvalidConfigurationException
            && !(cause instanceof InvalidReplicationFactorException)
            && !(cause instanceof AuthenticationException));
  }

  /** Waits for a response, as long as the client's own timeout allows. */
  static <T> T await(KafkaConfig kafka, String operation, Future<T> response) {
    try {
      return response.get();
    } catch (ExecutionException e) {
      throw of(kafka.bootstrapServers(), operation, e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw HooklineException.error(operation + " was interrupted", e);
    }
  }

  /**
   * Creates the exception for a failed Kafka request.
   *
   * @param operation what was attempted, such as {@code Create on the topic webhook-events}
   */
  static HooklineException of(String servers, String operation, Throwable cause) {
    String advice = "see docs/install/kafka.md";
    if (cause instanceof AuthorizationException) {
      advice = "add the missing ACL for the user of kafka.clientProperties: " + advice;
    } else if (cause instanceof AuthenticationException) {
      advice = CHECK_SETTINGS;
    } else if (cause instanceof TimeoutException) {
      advice = "start Kafka, or " + CHECK_SETTINGS;
    }
    return HooklineException.error(
        "Kafka at %s: %s failed (%s); %s".formatted(servers, operation, cause.getMessage(), advice),
        cause);
  }
}
