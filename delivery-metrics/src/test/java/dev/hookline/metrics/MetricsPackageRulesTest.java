package dev.hookline.metrics;

import static dev.hookline.PackageRules.LIBRARIES;

import dev.hookline.PackageRules;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The layers of the delivery metrics. The module compiles against all processes, but runs with the
 * jars of one, so only these rules keep the worker's tasks from using a class of the console.
 */
class MetricsPackageRulesTest {
  private static final String METRICS = "facts factstore findings reports importer " + LIBRARIES;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "facts, model",
    "factstore, facts " + LIBRARIES,
    "findings, facts factstore " + LIBRARIES,
    "reports, facts factstore " + LIBRARIES,
    "importer, facts factstore " + LIBRARIES,
    "metrics.worker, " + METRICS,
    "metrics.console, console " + METRICS,
    "metrics.cli, cli " + METRICS,
    "metrics.demo, metrics.cli cli standalone simulator " + METRICS
  })
  void aPackageUsesOnlyItsLayer(String name, String allowed) {
    PackageRules.assertUsesOnly(name, allowed);
  }
}
