package dev.hookline.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.MissingPrerequisiteException;
import dev.hookline.standalone.servers.debian.DebianPackage;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Executables;
import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs Prometheus's own checks on deploy/prometheus. */
class AlertRulesTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"check, config, prometheus.yml", "test, rules, alerts-test.yml"})
  void promtoolSucceeds(String command, String subject, String file) {
    try (ChildProcess promtool =
        ChildProcess.builder("promtool", List.of(promtool().toString(), command, subject, file))
            .workingDirectory(Checkout.root().resolve("deploy/prometheus"))
            .log(folder.resolve("promtool.log"))
            .start()) {
      assertThat(promtool.awaitExit(Duration.ofMinutes(2))).as("promtool exits").isTrue();
      assertThat(promtool.exitCode()).as(promtool.logTail()).isZero();
    }
  }

  private static Path promtool() {
    try {
      return Executables.find("promtool")
          .orElseGet(
              () ->
                  new DebianPackage("prometheus", "install promtool")
                      .unpacked(CacheDirectory.path(), System.err::println)
                      .resolve("usr/bin/promtool"));
    } catch (MissingPrerequisiteException e) {
      System.err.println("Skipped: " + e.getMessage());
      return Assumptions.abort(e.getMessage());
    }
  }
}
