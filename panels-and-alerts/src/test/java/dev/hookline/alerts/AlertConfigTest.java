package dev.hookline.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertConfigTest {
  @Test
  void aRuleReplacesTheApplicationsFileOfTheSameName(@TempDir Path own, @TempDir Path application)
      throws IOException {
    Path shipped = Files.createFile(application.resolve("a.sql"));
    Files.createFile(application.resolve("b.sql"));
    Path edited = Files.createFile(own.resolve("b.sql"));
    Files.createFile(own.resolve("template.json"));

    assertThat(new AlertConfig(own, Optional.of(application), Map.of()).ruleFiles())
        .containsExactly(shipped, edited);
    assertThat(new AlertConfig(own, Optional.empty(), Map.of()).ruleFiles())
        .containsExactly(edited);
  }
}
