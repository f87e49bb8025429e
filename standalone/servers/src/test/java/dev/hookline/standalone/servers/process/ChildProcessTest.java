package dev.hookline.standalone.servers.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.MissingPrerequisiteException;
import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildProcessTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir Path directory;

  @Test
  void aFailureIsExplainedByTheMarkedLineOrElseByTheLastMessage() {
    assertThat(
            LogExcerpt.explanation(
                "INFO starting\nunknown key\n\tat a.B.c(B.java:1)\n\t... 3 more\n"))
        .contains("unknown key");
    assertThat(
            LogExcerpt.explanation(
                "ERROR Main - cannot start: unknown key\nINFO Stopped the BLOB server"))
        .contains("cannot start: unknown key");
  }

  @Test
  void outlivesTheStartingThread() throws Exception {
    ChildProcess[] started = new ChildProcess[1];
    Thread asking = new Thread(() -> started[0] = shell("echo up; exec sleep 900"));
    asking.start();
    asking.join(TIMEOUT.toMillis());
    try (ChildProcess child = started[0]) {
      child.awaitReady("the word up", () -> child.logTail().contains("up"), TIMEOUT);
      assertThat(child.awaitExit(Duration.ofMillis(300))).isFalse();
      assertThat(child.isAlive()).isTrue();
    }
    assertThat(started[0].isAlive()).isFalse();
  }

  @Test
  void aStartThatCannotWriteItsPidFileLeavesNoProcess() {
    ChildProcess.Builder builder =
        ChildProcess.builder("sleeper", List.of("sleep", "901"))
            .log(directory.resolve("log"))
            .pidFile(directory);
    assertThatThrownBy(builder::start).isInstanceOf(StandaloneException.class);
    assertThat(
            ProcessHandle.current()
                .children()
                .flatMap(child -> child.info().commandLine().stream()))
        .noneMatch(command -> command.endsWith("sleep 901"));
  }

  @Test
  void diesWithItsStarterEvenWhenThatIsKilled() throws IOException {
    Path pidFile = directory.resolve("grandchild.pid");
    ChildProcess starter =
        ChildProcess.builder(
                "starter",
                List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx32m",
                    "-cp",
                    System.getProperty("java.class.path"),
                    StarterMain.class.getName(),
                    directory.toString(),
                    pidFile.toString()))
            .log(directory.resolve("starter.log"))
            .start();
    starter.awaitReady("the grandchild's pid", () -> Files.exists(pidFile), TIMEOUT);
    long grandchild = Long.parseLong(Files.readString(pidFile));
    assertThat(ProcessStates.runs(grandchild)).isTrue();

    starter.kill();

    await("the end of the grandchild").atMost(TIMEOUT).until(() -> !ProcessStates.runs(grandchild));
  }

  @Test
  void stopsAndContinues() {
    try (ChildProcess child = shell("echo up; exec sleep 900")) {
      child.awaitReady("the word up", () -> child.logTail().contains("up"), TIMEOUT);
      child.signal(ChildProcess.Signal.STOP);
      await("state T").atMost(TIMEOUT).until(() -> ProcessStates.of(child.pid()) == 'T');
      child.signal(ChildProcess.Signal.CONT);
      await("another state").atMost(TIMEOUT).until(() -> ProcessStates.of(child.pid()) != 'T');
    }
  }

  @Test
  void closesAStoppedProcessThatIgnoresTerm() {
    ChildProcess child = shell("trap '' TERM; echo up; while :; do sleep 1; done");
    child.awaitReady("the word up", () -> child.logTail().contains("up"), TIMEOUT);
    child.signal(ChildProcess.Signal.STOP);

    child.close(Duration.ofMillis(200));

    assertThat(child.isAlive()).isFalse();
    assertThat(child.exitCode()).isEqualTo(128 + 9);
  }

  @Test
  void aProcessThatEndsBeforeItIsReadyIsAnErrorWithTheLogsTail() {
    try (ChildProcess child = shell("echo the disk is full; exit 3")) {
      assertThatThrownBy(() -> child.awaitReady("an answer", () -> false, TIMEOUT))
          .isInstanceOf(StandaloneException.class)
          .hasMessageContaining("exit code 3")
          .hasMessageContaining("the disk is full");
    }
  }

  @Test
  void theLogTailOmitsLinesOfEarlierProcesses() {
    ChildProcess former = shell("echo former");
    former.awaitExit(TIMEOUT);
    ChildProcess next = shell("echo next");
    next.awaitExit(TIMEOUT);
    assertThat(next.logTail()).isEqualTo("next");
    assertThat(directory.resolve("child.log")).hasContent("former\nnext");
  }

  @Test
  void aProcessThatIsNotReadyInTimeIsAnErrorWithTheLogsTail() {
    try (ChildProcess child = shell("echo still thinking; exec sleep 900")) {
      child.awaitReady("a log", () -> child.logTail().contains("still"), TIMEOUT);
      assertThatThrownBy(() -> child.awaitReady("an answer", () -> false, Duration.ofMillis(200)))
          .isInstanceOf(StandaloneException.class)
          .hasMessageContaining("an answer")
          .hasMessageContaining("still thinking");
    }
  }

  @Test
  void aMissingProgramIsNamedInOneLine() {
    assertThatThrownBy(() -> Executables.require("no-such-program", "install it"))
        .isInstanceOf(MissingPrerequisiteException.class)
        .hasMessage("no-such-program is not on the PATH: install it");
    assertThat(Executables.find("sh", directory.toString())).isEmpty();
  }

  @Test
  void startsAfterTheStartersDirectoryWasDeleted() {
    Path gone = directory.resolve("gone");
    List<String> command =
        List.of(
            Jvm.JAVA.toString(),
            "-Xmx32m",
            "-cp",
            System.getProperty("java.class.path"),
            HomelessMain.class.getName(),
            directory.toString());
    try (ChildProcess starter =
        ChildProcess.builder("starter", command)
            .workingDirectory(gone)
            .log(directory.resolve("starter.log"))
            .start()) {
      assertThat(starter.awaitExit(TIMEOUT)).isTrue();
    }
    assertThat(directory.resolve("pwd.log")).hasContent("/");
  }

  /** Deletes its working directory, and starts a child that prints its own. */
  static final class HomelessMain {
    private HomelessMain() {}

    public static void main(String[] args) throws IOException {
      Files.delete(Path.of(args[0], "gone"));
      ChildProcess.builder("pwd", List.of("pwd"))
          .log(Path.of(args[0], "pwd.log"))
          .start()
          .awaitExit(TIMEOUT);
    }
  }

  @Test
  void startsJavaAfterAnUpdateHasRemovedTheStartersJava() throws IOException {
    // Java finds its home by the real paths of these two files. All other files are links.
    String script =
        """
        set -e
        cp -Rs "$1/." old
        for file in bin/java lib/server/libjvm.so; do cp --remove-destination "$1/$file" "old/$file"; done
        PATH="$1/bin:$PATH" exec old/bin/java -Xmx32m $4 -cp "$2" "$3"
        """;
    List<String> command =
        List.of(
            "sh",
            "-c",
            script,
            "sh",
            System.getProperty("java.home"),
            System.getProperty("java.class.path"),
            UpdatedMain.class.getName(),
            String.join(" ", Jvm.options()));
    try (ChildProcess starter =
        ChildProcess.builder("starter", command)
            .workingDirectory(directory)
            .log(directory.resolve("starter.log"))
            .start()) {
      assertThat(starter.awaitExit(TIMEOUT)).isTrue();
      assertThat(starter.exitCode()).as(starter.logTail()).isZero();
    }
    assertThat(Files.readString(directory.resolve("java.log"))).contains("Runtime Environment");
  }

  /** Renames its own Java installation, as an update would, and then starts another JVM. */
  static final class UpdatedMain {
    private UpdatedMain() {}

    public static void main(String[] args) throws IOException {
      // Like the supervisor, it has started a process before the update.
      ChildProcess.builder("true", List.of("true")).log(Path.of("true.log")).start().close();
      Files.move(Path.of("old"), Path.of("removed"));
      ChildProcess.builder("java", Jvm.command("64m", "64m", List.of(Path.of(".")), "-version"))
          .log(Path.of("java.log"))
          .start()
          .awaitExit(TIMEOUT);
    }
  }

  private ChildProcess shell(String script) {
    return ChildProcess.builder("child", List.of("/bin/sh", "-c", script))
        .log(directory.resolve("child.log"))
        .start();
  }

  /** Starts a child of its own and waits for a signal. */
  static final class StarterMain {
    private StarterMain() {}

    public static void main(String[] args) throws Exception {
      ChildProcess child =
          ChildProcess.builder("grandchild", List.of("sleep", "900"))
              .log(Path.of(args[0], "grandchild.log"))
              .start();
      Path file = Path.of(args[1]);
      Path draft = file.resolveSibling("draft.pid");
      Files.writeString(draft, Long.toString(child.pid()));
      Files.move(draft, file);
      child.awaitExit(Duration.ofSeconds(890));
    }
  }
}
