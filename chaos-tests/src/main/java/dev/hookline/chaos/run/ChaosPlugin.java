package dev.hookline.chaos.run;

import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.nemesis.PluginFault;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/** Adds an application's faults and its check to the chaos suite. */
public interface ChaosPlugin {

  List<ChaosPlugin> ALL =
      ServiceLoader.load(ChaosPlugin.class).stream().map(ServiceLoader.Provider::get).toList();

  List<PluginFault> faults();

  /**
   * Returns the checker name that the violations from {@link #check} carry, with the JSON field and
   * the text label under which the report shows their number.
   */
  ChaosReport.Counter counter();

  /** Checks the application's tables after a schedule, once the job has caught up. */
  List<Violation> check(ClickHouseClient clickHouse, Duration timeout, Consumer<String> progress);
}
