package dev.hookline.standalone.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.LocalInstallation.LocalProcess;
import dev.hookline.cli.installation.Installations;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.supervisor.Home;
import dev.hookline.standalone.supervisor.LocalJob;
import dev.hookline.standalone.supervisor.ProcessRef;
import dev.hookline.standalone.supervisor.StackState;
import dev.hookline.standalone.supervisor.StackState.Phase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code up} while a stack is running. This process acts as its supervisor. */
class UpCommandTest {

  @TempDir private Path home;

  @BeforeEach
  void aStackIsUp() throws Exception {
    Path database = EmbeddedClickHouse.databaseFile(new DataDirectory(home));
    Files.createDirectories(database.getParent());
    Files.createFile(database);
    Files.copy(Installations.FILE, home.resolve("installation.yaml"));
    writeState("");
  }

  private void writeState(String message) throws Exception {
    writeState(message, ProcessHandle.current().pid());
  }

  private void writeState(String message, long clickHousePid) throws Exception {
    StackState state =
        new StackState(
            Phase.READY,
            message,
            ProcessRef.self(),
            "/opt/former",
            home.resolve("gateway.yaml").toString(),
            List.of(new LocalProcess("clickhouse", "up", clickHousePid)));
    Files.write(home.resolve("state.json"), new ObjectMapper().writeValueAsBytes(state));
  }

  @Test
  void aStackThatIsUpIsShownWithItsAddresses() {
    CommandRun run =
        CommandRun.of(home, "up", "--config", home.resolve("x/../gateway.yaml").toString());
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .contains("http://127.0.0.1:8080", "hookline query", "redis      not installed")
        .doesNotContain("password");
  }

  @Test
  void outsideATerminalOnlyTheFileOfTheConsolesPasswordIsPrinted() {
    DataDirectory stack = new DataDirectory(home);
    Password.prepareAll(stack, Map.of());
    CommandRun run = CommandRun.of(home, "up");
    assertThat(run.out() + run.err())
        .contains("passwords/console")
        .doesNotContain(Password.CONSOLE.read(stack));
  }

  @Test
  void aStackOfAnotherReleaseIsNotTakenForAnUpgrade() {
    assertThat(CommandRun.of(home, "up").err()).contains("still runs from /opt/former", "down");
  }

  @Test
  void theAdviceToRecoverEndsWhenARecoveryHasFinished() throws Exception {
    writeState("ClickHouse was empty");
    LocalJob job = new LocalJob(new Home(home));
    job.recoveryFinished(); // an earlier recovery
    job.startWithoutState();
    assertThat(CommandRun.of(home, "up").exitCode()).isEqualTo(1);

    job.recoveryFinished();

    CommandRun run = CommandRun.of(home, "up");
    assertThat(run.exitCode()).isZero();
    assertThat(run.err()).doesNotContain("was empty");
  }

  @Test
  void aJobThatFailedAtTheStartIsCheckedAgain() throws Exception {
    writeState(StackState.JOB_FAILURE + "an old timeout");
    Map<String, String> environment =
        Map.of("HOOKLINE_FLINK", "http://127.0.0.1:1", "HOOKLINE_AUDITOR_PASSWORD", "unused");
    assertThat(CommandRun.of(home, environment, "up").err())
        .contains(StackState.JOB_FAILURE)
        .doesNotContain("an old timeout");
  }

  @Test
  void aDeadProcessIsNotUpEvenIfTheStateFileSaysSo() throws Exception {
    Process dead = new ProcessBuilder("true").start();
    dead.waitFor();
    writeState("", dead.pid());
    CommandRun run = CommandRun.of(home, "up");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("not up: clickhouse", "free space");
  }

  @Test
  void aStackThatHasLostItsDataIsNotUp() throws Exception {
    FileTree.delete(home.resolve("clickhouse"));
    CommandRun run = CommandRun.of(home, "up");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("its data is gone", "hookline recover");
  }

  @Test
  void anotherConfigurationThanThatOfTheRunningStackIsRejected() {
    CommandRun config = CommandRun.of(home, "up", "--config", "conf/demo.yaml", "--json");
    assertThat(config.exitCode()).isEqualTo(2);
    assertThat(config.out()).isEmpty();
    assertThat(config.err()).contains("a stack is up with", "gateway.yaml", "down");
  }

  @Test
  void aComponentThatIsUnknownOrNotRunningIsRejected() {
    assertThat(CommandRun.of(home, "up", "--with=outbox").err()).contains("without the outbox");
    assertThat(CommandRun.of(home, "up", "--with=other").err()).contains("--with takes outbox;");
  }

  @Test
  void warnsOnlyOfBackupsOnTheDiskOfTheData() {
    assertThat(CommandRun.of(home, Map.of("HOOKLINE_BACKUP_TO", home.toString()), "up").out())
        .contains("lost with the data's disk");
    for (String elsewhere : List.of("/proc", "https://bucket.example/backups")) {
      assertThat(CommandRun.of(home, Map.of("HOOKLINE_BACKUP_TO", elsewhere), "up").out())
          .contains("hookline query")
          .doesNotContain("lost with");
    }
  }
}
