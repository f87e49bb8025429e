package dev.hookline.standalone.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.LocalInstallation.LocalProcess;
import dev.hookline.cli.installation.Installations;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.supervisor.ProcessRef;
import dev.hookline.standalone.supervisor.StackState;
import dev.hookline.standalone.supervisor.StackState.Phase;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code up} while a stack is running. This process acts as its supervisor. */
class UpCommandTest {

  @TempDir private Path home;
  private HttpServer console;

  @BeforeEach
  void aStackIsUp() throws Exception {
    Path database = EmbeddedClickHouse.databaseFile(new DataDirectory(home));
    Files.createDirectories(database.getParent());
    Files.createFile(database);
    console = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    console.createContext(
        "/readyz",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    console.start();
    Files.writeString(
        home.resolve("installation.yaml"),
        Files.readString(Installations.FILE)
            .replace("8083", Integer.toString(console.getAddress().getPort()))
            .replaceAll(":(8081|8082|8123)}", ":1}"));
    writeState("");
  }

  @AfterEach
  void stopConsole() {
    console.stop(0);
  }

  private void writeState(String message) throws Exception {
    writeState(message, "console", ProcessHandle.current().pid());
  }

  private void writeState(String message, String process, long pid) throws Exception {
    StackState state =
        new StackState(
            Phase.READY,
            message,
            ProcessRef.self(),
            "/opt/former",
            home.resolve("gateway.yaml").toString(),
            List.of(new LocalProcess(process, "up", pid)));
    Files.write(home.resolve("state.json"), new ObjectMapper().writeValueAsBytes(state));
  }

  @Test
  void aStackThatIsUpIsShownWithItsAddresses() {
    CommandRun run =
        CommandRun.of(home, "up", "--config", home.resolve("x/../gateway.yaml").toString());
    assertThat(run.exitCode()).isZero();
    assertThat(run.out())
        .contains("http://127.0.0.1:8080", "hookline query", "redis      not installed")
        .contains("/play?user=hookline_analyst&")
        .doesNotContain("passwords/console");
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
  void aJobThatFailedAtTheStartIsCheckedAgain() throws Exception {
    writeState("an old timeout");
    Map<String, String> environment =
        Map.of("HOOKLINE_FLINK", "http://127.0.0.1:1", "HOOKLINE_AUDITOR_PASSWORD", "unused");
    assertThat(CommandRun.of(home, environment, "up").err())
        .contains("the job does not run: ")
        .doesNotContain("an old timeout");
  }

  @Test
  void aDeadProcessIsNotUpEvenIfTheStateFileSaysSo() throws Exception {
    Process dead = new ProcessBuilder("true").start();
    dead.waitFor();
    writeState("", "console", dead.pid());
    CommandRun run = CommandRun.of(home, "up");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("not up: console (dead)", "supervisor.log");
  }

  @Test
  void aSuspendedProcessIsNotUpEvenIfNoOtherProcessHasNoticed() throws Exception {
    Process suspended = new ProcessBuilder("sh", "-c", "kill -STOP $$").start();
    try {
      await().atMost(Duration.ofMinutes(1)).until(() -> ProcessRef.isSuspended(suspended.pid()));
      writeState("", "redis", suspended.pid());
      assertThat(CommandRun.of(home, "up").err()).contains("not up: redis (suspended)");
    } finally {
      suspended.destroyForcibly();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gateway", "clickhouse", "flink-jobmanager", "flink-tm-1", "console"})
  void aProcessThatDoesNotAnswerIsNotUp(String process) throws Exception {
    console.stop(0);
    writeState("", process, ProcessHandle.current().pid());
    CommandRun run = CommandRun.of(home, "up");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("not up: " + process + " (");
  }

  @Test
  void aStackThatHasLostItsDataIsNotUp() throws Exception {
    writeState("", "clickhouse", ProcessHandle.current().pid());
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
