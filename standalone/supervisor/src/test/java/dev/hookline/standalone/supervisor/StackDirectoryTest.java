package dev.hookline.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.LocalInstallation.LocalProcess;
import dev.hookline.standalone.supervisor.StackState.Phase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StackDirectoryTest {

  @TempDir private Path directory;

  private StackState state(ProcessRef supervisor) {
    return new StackState(
        Phase.READY,
        "",
        supervisor,
        "/dist",
        "/conf/demo.yaml",
        List.of(new LocalProcess("kafka", "up", 1234)));
  }

  @Test
  void aStateIsReadAsItWasWrittenAndNoHalfFileIsLeft() throws Exception {
    StackDirectory home = new StackDirectory(directory.resolve("home"));
    assertThat(home.state()).isEmpty();
    StackState written = state(ProcessRef.self());
    home.write(written);
    home.write(written);
    assertThat(home.state()).contains(written);
    assertThat(home.state().orElseThrow().supervised()).isTrue();
    try (var files = Files.list(home.directory())) {
      assertThat(files.map(file -> file.getFileName().toString())).containsExactly("state.json");
    }
  }

  @Test
  void aStateOfANewerReleaseIsReadWithoutWhatIsUnknown() throws Exception {
    StackDirectory home = new StackDirectory(directory);
    home.write(state(ProcessRef.self()));
    Path file = directory.resolve("state.json");
    Files.writeString(file, Files.readString(file).replaceFirst("\\{", "{\"new_field\":1,"));
    assertThat(home.state()).contains(state(ProcessRef.self()));
  }

  @Test
  void theTablesInTheArchiveThatRanBeforeMoveToTheDataDirectory() throws Exception {
    Path former = directory.resolve("former");
    Files.writeString(
        Files.createDirectories(former.resolve("conf/tables")).resolve("mine.sql"), "SELECT 1");
    Files.createDirectories(directory.resolve("new/conf/tables"));
    StackDirectory home = new StackDirectory(directory.resolve("home"));
    home.write(new StackState(Phase.DOWN, "", ProcessRef.self(), former.toString(), "", List.of()));

    home.copyTablesOfArchive(directory.resolve("new"));

    assertThat(home.directory().resolve("conf/tables/mine.sql")).hasContent("SELECT 1");
  }

  @Test
  void theSchemasBesideTheTablesAreThoseOfThisRelease() throws Exception {
    Path shipped = directory.resolve("new/conf");
    Files.writeString(
        Files.createDirectories(shipped.resolve("schemas")).resolve("table.json"), "{}");
    Path copy =
        Files.createDirectories(directory.resolve("home/conf/schemas")).resolve("table.json");
    Files.writeString(copy, "older");

    new StackDirectory(directory.resolve("home")).copySchemas(shipped, _ -> {});

    assertThat(copy).hasContent("{}");
  }

  @Test
  void anotherProcessWithTheSupervisorsIdIsNotTheSupervisor() {
    ProcessRef self = ProcessRef.self();
    ProcessRef former = new ProcessRef(self.pid(), self.startTicks() - 1);
    assertThat(state(former).supervised()).isFalse();
    assertThat(former.handle()).isEmpty();
    assertThat(self.handle()).isPresent();
  }

  @Test
  void stoppingAStackWhoseSupervisorIsGoneTouchesNoProcessWithItsId() {
    StackDirectory home = new StackDirectory(directory);
    ProcessRef self = ProcessRef.self();
    home.write(state(new ProcessRef(self.pid(), self.startTicks() - 1)));
    assertThat(StackStopper.stop(home, step -> {})).isEmpty();
    assertThat(self.isAlive()).isTrue();
  }

  @Test
  void aProcessThatHasEndedIsNotAlive() throws Exception {
    Process process = new ProcessBuilder("cat").start();
    ProcessRef running = ProcessRef.of(process.pid()).orElseThrow();
    assertThat(running.isAlive()).isTrue();
    process.getOutputStream().close();
    process.waitFor();
    assertThat(running.isAlive()).isFalse();
  }
}
