package dev.hookline.standalone.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hookline.cli.CommandRun;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Executables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceCommandTest {
  @TempDir private Path directory;

  @Test
  void installsWhatItPrintsAndCopiesNoSecret() {
    String printed = run("service");
    assertThat(unit()).doesNotExist();

    run("service", "--install");
    assertThat(run("service", "--install")).contains("enable-linger", "service.env");

    assertThat(unit()).hasContent(printed);
    assertThat(printed)
        .contains("\"HOOKLINE_HOME=" + directory + "/my data\"", "/100%%z")
        .doesNotContain("my-token");
  }

  @Test
  void systemdAcceptsTheUnit() {
    assumeTrue(Executables.find("systemd-analyze").isPresent(), "systemd-analyze is not installed");
    run("service", "--install");

    List<String> verify =
        List.of(
            "env",
            "XDG_RUNTIME_DIR=" + directory,
            "systemd-analyze",
            "--user",
            "verify",
            unit().toString());
    CommandOutput output = CommandOutput.of(directory, Duration.ofMinutes(2), verify);

    assumeFalse(output.text().contains("Failed to initialize manager"), output.text());
    assertThat(output.exitCode()).as(output.text()).isZero();
    assertThat(output.text()).as("warnings").doesNotContain("hookline.service");
  }

  private Path unit() {
    return directory.resolve("systemd/user/hookline.service");
  }

  private String run(String... arguments) {
    Map<String, String> environment =
        Map.of(
            "XDG_CONFIG_HOME",
            directory.toString(),
            "PATH",
            "/usr/bin:/100%z:/a \"b\\",
            "HOOKLINE_GITHUB_TOKEN",
            "my-token");
    CommandRun run = CommandRun.of(directory.resolve("my data"), environment, arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }
}
