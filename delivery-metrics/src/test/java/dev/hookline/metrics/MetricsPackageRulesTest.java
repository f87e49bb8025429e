package dev.hookline.metrics;

import static dev.hookline.PackageRules.LIBRARIES;

import com.tngtech.archunit.core.domain.JavaClasses;
import dev.hookline.PackageRules;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The layers of the delivery metrics. The module compiles against all processes, but runs with the
 * jars of one, so only these rules keep the worker's tasks from using a class of the console.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MetricsPackageRulesTest {
  private static final String METRICS = "facts factstore findings reports importer " + LIBRARIES;

  private final JavaClasses classes = PackageRules.read();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "facts, model",
    "factstore, facts " + LIBRARIES,
    "findings, facts factstore " + LIBRARIES,
    "reports, facts factstore " + LIBRARIES,
    "importer, facts factstore " + LIBRARIES,
    "metrics.worker, worker " + METRICS,
    "metrics.console, console " + METRICS,
    "metrics.cli, cli " + METRICS,
    "metrics.demo, metrics.cli cli standalone simulator " + METRICS
  })
  void aPackageUsesOnlyItsLayer(String name, String allowed) {
    PackageRules.assertUsesOnly(classes, name, allowed);
  }
}
