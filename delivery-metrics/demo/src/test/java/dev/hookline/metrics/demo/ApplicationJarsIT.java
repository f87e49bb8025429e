package dev.hookline.metrics.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the application's jar directories can replace the pipeline's, which {@code DemoIT}
 * tests.
 */
class ApplicationJarsIT {
  @ParameterizedTest
  @ValueSource(strings = {"standalone", "cli", "console", "worker"})
  void aDirectoryHasAllJarsOfThePipeline(String name) {
    String[] pipeline = Checkout.dist().resolve("lib/" + name).toFile().list();

    assertThat(Checkout.dist().resolve("lib/application/" + name).toFile().list())
        .contains(pipeline)
        .hasSizeGreaterThan(pipeline.length);
  }

  @Test
  void theArchiveHasTheApplication(@TempDir Path directory) {
    String assemble = Checkout.root().resolve("standalone/archive/assemble").toString();
    CommandOutput.check(directory, Duration.ofMinutes(5), List.of(assemble, "archive"));

    assertThat(directory.resolve("archive/lib/worker"))
        .isDirectoryContaining("glob:**/metrics-worker-*");
    assertThat(directory.resolve("archive/share/bash-completion/completions/hookline"))
        .content()
        .contains("_picocli_hookline_catalog");
  }
}
