package dev.hookline.metrics.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationJarsIT {
  @Test
  void theArchiveHasTheApplication(@TempDir Path directory) {
    String assemble = Checkout.root().resolve("standalone/archive/assemble").toString();
    CommandOutput.check(directory, Duration.ofMinutes(5), List.of(assemble, "archive"));

    assertThat(directory.resolve("archive/lib/application"))
        .isDirectoryContaining("glob:**/delivery-metrics-*");
    assertThat(directory.resolve("archive/share/bash-completion/completions/hookline"))
        .content()
        .contains("_picocli_hookline_catalog");
  }
}
