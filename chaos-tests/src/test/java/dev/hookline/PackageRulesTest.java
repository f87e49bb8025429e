package dev.hookline;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static dev.hookline.PackageRules.BASE;
import static dev.hookline.PackageRules.LIBRARIES;

import com.tngtech.archunit.core.domain.JavaClasses;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The layers of the pipeline. They are tested here because only this module sees them all. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PackageRulesTest {
  private static final String TABLES = BASE + " clients schema tables";

  private final JavaClasses classes = PackageRules.read();

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "config, ''",
    "model, ''",
    "contract, config",
    "provider, config model contract",
    "secrets, " + BASE,
    "server, config",
    "clients, " + BASE,
    "outbox, " + BASE,
    "gateway, outbox server " + BASE,
    "jobs, sink " + BASE,
    "schema, clients " + BASE,
    "tables, " + TABLES,
    "task, ''",
    "panels, " + TABLES,
    "reconciler, clients outbox " + BASE,
    "watermark, task " + TABLES,
    "application, watermark clients " + BASE,
    "status, watermark " + TABLES,
    "alerts, application outbox " + TABLES,
    "audit, application status task watermark " + TABLES,
    "maintenance, audit status outbox " + TABLES,
    "worker, server " + LIBRARIES,
    "console, server application panels status watermark " + TABLES,
    "cli, " + LIBRARIES,
    "standalone, gateway worker console cli simulator " + LIBRARIES
  })
  void aPackageUsesOnlyItsLayer(String name, String allowed) {
    PackageRules.assertUsesOnly(classes, name, allowed);
  }

  @Test
  void noTwoTopLevelPackagesUseEachOther() {
    slices().matching("dev.hookline.(*)..").should().beFreeOfCycles().check(classes);
  }
}
