package dev.hookline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArgumentsTest {

  @Test
  void aValueWithAnAtSignIsTakenAsTyped(@TempDir Path home) throws IOException {
    Path file = Files.writeString(home.resolve("day"), "content");
    for (String value : new String[] {"@@at", "@" + file}) {
      assertThat(CommandRun.of(home, "delete", "--org", "acme", "--before", value).err())
          .contains("'" + value + "'");
    }
  }
}
