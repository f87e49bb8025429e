package dev.hookline.standalone.servers.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.launch.CommandOutput;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JvmTest {
  @Test
  void aServerDoesNotInheritATurkishLocale(@TempDir Path directory) {
    List<String> command = new ArrayList<>(List.of("env", "JAVA_TOOL_OPTIONS=-Duser.language=tr"));
    command.addAll(
        Jvm.command("64m", "64m", List.of(directory), "-XshowSettings:properties", "-version"));

    assertThat(CommandOutput.of(directory, Duration.ofMinutes(5), command).text())
        .contains("user.language = en");
  }

  @Test
  void theLauncherHasTheRequiredOptions() {
    assertThat(Path.of(System.getProperty("hookline.root", "../.."), "hookline"))
        .content(UTF_8)
        .contains(Jvm.REQUIRED_OPTIONS);
  }
}
