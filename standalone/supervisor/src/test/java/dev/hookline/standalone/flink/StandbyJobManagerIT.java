package dev.hookline.standalone.flink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.clients.flink.SavepointOutcome;
import dev.hookline.config.Urls;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.testsupport.docs.Checkout;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests two JobManagers with ZooKeeper, set up as docs/install/standby.md describes. */
class StandbyJobManagerIT {
  private static final Path ROOT = Checkout.root();
  private static final Path DIST = Checkout.dist();
  private static final Path LIB = DIST.resolve("lib/flink");
  private static final Path SCRIPTS = ROOT.resolve("deploy/docker/flink");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path home;

  private final int zooKeeperPort = LoopbackPort.free();
  private final URI first = URI.create("http://127.0.0.1:" + LoopbackPort.free());
  private final URI second = URI.create("http://127.0.0.1:" + LoopbackPort.free());
  private final FlinkClient flink = new FlinkClient(Urls.of(first, second));
  private final List<ChildProcess> processes = new ArrayList<>();
  private String zooKeeperRoot = "/flink";

  @BeforeEach
  void install() throws IOException {
    Path jobs = ROOT.resolve("standalone/supervisor/src/test/resources/jobs");
    Path usrlib = Files.createDirectories(home.resolve("usrlib"));
    Path job = JobJar.compile(jobs.resolve("CountingJob.java"), LIB, home.resolve("job"));
    Files.copy(job, usrlib.resolve("counting.jar"));
    Files.copy(DIST.resolve("job/flink-jobs.jar"), usrlib.resolve("flink-jobs.jar"));
    FatalExitAgent.writeJar(home.resolve("agent.jar"));
    Files.copy(jobs.resolve("standby.yaml"), home.resolve("config.yaml"));
  }

  @AfterEach
  void stop() {
    processes.forEach(ChildProcess::kill);
  }

  @Test
  void eachLeaderRunsItsOwnJobFromTheNewestCheckpointOrDoesNotStart() throws IOException {
    start(
        List.of(Jvm.JAVA.toString(), "-Dzookeeper.admin.enableServer=false"),
        jvmOptions(),
        List.of(
            "org.apache.flink.runtime.zookeeper.FlinkZooKeeperQuorumPeer",
            "--zkConfigFile",
            zooKeeperSettings().toString(),
            "--peerId",
            "1"));
    start(
        List.of(Jvm.JAVA.toString()),
        jvmOptions(),
        List.of("org.apache.flink.runtime.taskexecutor.TaskManagerRunner"),
        List.of("--configDir", home.toString()),
        highAvailability());
    ChildProcess leader = jobManager(first, 1, "--config", "written");
    long checkpoint = checkpointAfter(0);

    // The standby forwards REST requests to the leader. Its own arguments make the job's main
    // method fail.
    ChildProcess standby = jobManager(second, 1, "--invalid");
    reply(new FlinkClient(second)::runningJob);
    checkpoint = checkpointAfter(checkpoint);
    leader.close();
    assertExits(standby, "usage: --config FILE");

    leader = jobManager(second, 2, "--config", "written");
    String restored = reply(flink::restoredFrom);
    assertThat(Long.parseLong(restored.substring(restored.lastIndexOf('-') + 1)))
        .isGreaterThanOrEqualTo(checkpoint);
    reply(flink::latestCheckpoint);
    assertThat(reply(flink::tasks)).anyMatch(task -> task.subtask() == 1);

    assertThat(flink.stopWithSavepoint(TIMEOUT).state()).isEqualTo(SavepointOutcome.State.STOPPED);
    assertThat(leader.awaitExit(TIMEOUT)).as(leader.logTail()).isTrue();
    ChildProcess afterStop = jobManager(first, 1, "--config", "written");
    zooKeeperRoot = "/empty";
    ChildProcess afterLoss = jobManager(second, 1, "--config", "written");
    assertExits(afterStop, "cannot start: the job was cancelled, stopped");
    assertExits(afterLoss, "but ZooKeeper lists none");
  }

  private Path zooKeeperSettings() throws IOException {
    return Files.write(
        home.resolve("zoo.cfg"),
        List.of(
            "dataDir=" + home.resolve("zookeeper"),
            "clientPortAddress=127.0.0.1",
            "clientPort=" + zooKeeperPort));
  }

  private List<String> highAvailability() {
    return List.of(
        "-Dhigh-availability.type=zookeeper",
        "-Dhigh-availability.zookeeper.quorum=127.0.0.1:" + zooKeeperPort,
        "-Dhigh-availability.zookeeper.path.root=" + zooKeeperRoot,
        "-Dhigh-availability.storageDir=" + home.resolve("ha").toUri(),
        "-Dexecution.checkpointing.dir=" + home.resolve("checkpoints").toUri(),
        "-Dexecution.checkpointing.savepoint-dir=" + home.resolve("savepoints").toUri());
  }

  private ChildProcess jobManager(URI url, int parallelism, String... arguments) {
    String script = SCRIPTS.resolve("start-jobmanager").toString();
    return start(
        List.of("bash", script, "--ha", home.resolve("state").toString()),
        jvmOptions(),
        List.of("--", "--job-classname", "CountingJob", "-Dparallelism.default=" + parallelism),
        List.of("-Drest.bind-port=" + url.getPort(), "-Djobmanager.rpc.port=0"),
        highAvailability(),
        List.of("--"),
        List.of(arguments));
  }

  private List<String> jvmOptions() {
    return List.of(
        "@" + SCRIPTS.resolve("add-opens.txt"),
        "-javaagent:agent.jar",
        "-Xmx256m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-Djava.io.tmpdir=" + home,
        "-Dlog4j2.configurationFile=" + ROOT.resolve("deploy/docker/log4j2.properties"),
        "-cp",
        LIB + "/*");
  }

  @SafeVarargs
  private ChildProcess start(List<String>... parts) {
    List<String> command = new ArrayList<>();
    for (List<String> part : parts) {
      command.addAll(part);
    }
    String name = "process-" + processes.size();
    ChildProcess process =
        ChildProcess.builder(name, command)
            .environment(
                Map.of(
                    "PATH", Jvm.JAVA.getParent() + File.pathSeparator + System.getenv("PATH"),
                    "FLINK_CONF_DIR", home.toString(),
                    "FLINK_LIB_DIR", home.resolve("lib").toString()))
            .workingDirectory(home)
            .log(home.resolve(name + ".log"))
            .start();
    processes.add(process);
    return process;
  }

  private static void assertExits(ChildProcess process, String reason) {
    assertThat(process.awaitExit(TIMEOUT)).as(process.logTail()).isTrue();
    assertThat(process.exitCode()).isNotZero();
    assertThat(process.log()).content().contains(reason);
  }

  private long checkpointAfter(long id) {
    return reply(() -> flink.latestCheckpoint().filter(latest -> latest.id() > id)).id();
  }

  private static <T> T reply(Supplier<FlinkResult<T>> question) {
    FlinkResult<T> reply = FlinkResult.await(TIMEOUT, question);
    assertThat(reply.value()).as(reply.reason()).isPresent();
    return reply.value().get();
  }
}
