package dev.hookline.chaos.run;

import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.nemesis.PluginFault;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;

/**
 * Lets an application that is built on the pipeline, such as the delivery metrics, add its own
 * faults and a check of its tables to the chaos suite.
 */
public interface ChaosPlugin {

  List<ChaosPlugin> ALL =
      ServiceLoader.load(ChaosPlugin.class).stream().map(ServiceLoader.Provider::get).toList();

  List<PluginFault> faults();

  /**
   * Returns how the report shows the number of violations that {@link #check} finds. The violations
   * must have the same checker name as the counter.
   */
  ChaosReport.Counter counter();

  /** Checks the application's tables after a schedule, once the job has caught up. */
  List<Violation> check(ClickHouseClient clickHouse, Duration timeout, Consumer<String> progress);
}
