package dev.hookline.standalone.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordTest {
  private static final String VARIABLE = "HOOKLINE_ANALYST_PASSWORD";

  @TempDir Path temp;

  private Path home() {
    return temp.resolve("home");
  }

  /** Returns all passwords after a start with these variables. */
  private List<String> start(Map<String, String> environment) {
    DataDirectory stack = new DataDirectory(home());
    Password.prepareAll(stack, environment);
    return Stream.of(Password.values()).map(password -> password.read(stack)).toList();
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  void theFirstStartGeneratesPrivateFilesAndLaterOnesKeepThem() throws IOException {
    List<String> first = start(Map.of(VARIABLE, ""));
    assertThat(first).doesNotHaveDuplicates().allMatch(text -> text.matches("[0-9a-f]{48}"));
    assertThat(permissions(home())).isEqualTo("rwx------");
    for (Password password : Password.values()) {
      assertThat(permissions(home().resolve("passwords/" + password.label())))
          .isEqualTo("rw-------");
    }
    assertThat(start(Map.of())).isEqualTo(first);
  }

  @Test
  void aVariableReplacesTheFileAndIsNotNeededAgain() throws IOException {
    start(Map.of());
    Path mounted = Files.writeString(temp.resolve("secret"), "mounted\n");
    List<String> given =
        start(Map.of(VARIABLE, "mine", "HOOKLINE_REDIS_PASSWORD_FILE", mounted.toString()));
    assertThat(home().resolve("passwords/analyst")).hasContent("mine");
    assertThat(home().resolve("passwords/redis")).hasContent("mounted");
    assertThat(start(Map.of())).isEqualTo(given);
  }

  @Test
  void completesWhatAKilledStartLeft() throws IOException {
    Path files = Files.createDirectories(home().resolve("passwords"));
    Files.writeString(files.resolve("migration"), "finished");
    Files.writeString(files.resolve("job.next"), "half");
    Files.createFile(files.resolve("writer"));
    assertThat(start(Map.of())).startsWith("finished").doesNotContain("half", "");
    assertThat(files.resolve("job.next")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sesame ", "ses\name"})
  void rejectsAPasswordThatAFileCannotHold(String value) {
    assertThatThrownBy(() -> start(Map.of(VARIABLE, value)))
        .hasMessageContaining(VARIABLE)
        .hasMessageNotContaining(value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"HOOKLINE_CONSOLE_PASSWORD", "HOOKLINE_READ_TOKEN", "HOOKLINE_METRICS_TOKEN"})
  void doesNotStoreASecretThatTheConsoleRejects(String variable) {
    List<String> first = start(Map.of());
    assertThatThrownBy(() -> start(Map.of(variable, "x".repeat(15))))
        .hasMessageContaining(variable);
    assertThat(start(Map.of())).isEqualTo(first);
  }

  @Test
  void leavesASharedDirectoryAlone() throws IOException {
    Files.setAttribute(Files.createDirectory(home()), "unix:mode", Integer.parseInt("1777", 8));
    assertThatThrownBy(() -> start(Map.of())).hasMessageContaining("set HOOKLINE_HOME");
    assertThat(permissions(home())).isEqualTo("rwxrwxrwx");
  }
}
