package dev.hookline.sink.clickhouse.internal.row;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import dev.hookline.testsupport.container.Containers;
import java.util.Optional;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.SkipExecutionHook;

/** Runs the type tests against the official ClickHouse image. */
@AddLifecycleHook(EveryTypeContainerIT.RequiresContainer.class)
class EveryTypeContainerIT extends EveryTypeContract {

  @BeforeContainer
  static void start() {
    connect((ClickHouseServer) Containers.get(ServerType.CLICKHOUSE));
  }

  @AfterContainer
  static void stop() {
    disconnect();
  }

  /** Skips the tests if no container is available. jqwik does not run JUnit extensions. */
  static final class RequiresContainer implements SkipExecutionHook {
    @Override
    public SkipResult shouldBeSkipped(LifecycleContext context) {
      Optional<String> reason = Containers.unavailableReason(ServerType.CLICKHOUSE);
      reason.ifPresent(why -> System.err.println("Skipped: " + context.label() + ": " + why));
      return reason.map(SkipResult::skip).orElseGet(SkipResult::doNotSkip);
    }
  }
}
