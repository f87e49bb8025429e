package dev.hookline.testsupport.container;

import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import java.util.Optional;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts a component as a container for a test class, or skips the class and prints the reason:
 *
 * <pre>{@code
 * @RegisterExtension
 * static final ContainerExtension CONTAINER = ContainerExtension.of(ServerType.KAFKA);
 * }</pre>
 *
 * <p>All test classes of a JVM share the container, so each class needs its own names for topics,
 * keys and databases. A test that pauses it must resume it.
 */
public final class ContainerExtension implements ExecutionCondition, BeforeAllCallback {
  private final ServerType type;

  private ContainerExtension(ServerType type) {
    this.type = type;
  }

  /** Returns an extension for Kafka, Redis or ClickHouse. */
  public static ContainerExtension of(ServerType type) {
    return new ContainerExtension(type);
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    Optional<String> reason = Containers.unavailableReason(type);
    if (context.getTestMethod().isEmpty()) {
      // Maven only writes the reason into its report files.
      reason.ifPresent(
          text -> System.err.println("Skipped: " + context.getDisplayName() + ": " + text));
    }
    return reason
        .map(ConditionEvaluationResult::disabled)
        .orElseGet(() -> ConditionEvaluationResult.enabled(ContainerImages.of(type) + " can run"));
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    Containers.get(type);
  }

  public Server server() {
    return Containers.get(type);
  }

  /** Returns the ClickHouse server. The extension must have been created for ClickHouse. */
  public ClickHouseServer clickHouse() {
    return (ClickHouseServer) server();
  }
}
