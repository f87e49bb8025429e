package dev.hookline.standalone.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.CommandRun;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.supervisor.StackDirectory;
import dev.hookline.standalone.supervisor.StackState;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;

/** Runs commands of the packaged distribution against the local stack of a data directory. */
public record StackUnderTest(Path home, Map<String, String> environment) {

  public static final Duration TIMEOUT = Duration.ofMinutes(5);

  /**
   * How often a command is run if it exits with an error, as it may on a slow machine. All commands
   * are idempotent.
   */
  private static final int MAX_RUNS = 3;

  private static final List<String> PARTS =
      List.of("gateway", "admin", "kafka", "flink", "clickhouse", "worker");

  /** Polls once a second, because a command or a query takes CPU time from the stack. */
  public static ConditionFactory poll(String what) {
    return await(what).atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
  }

  public void awaitAllUp() {
    poll("all parts to be up").untilAsserted(this::assertAllUp);
  }

  private void assertAllUp() throws IOException {
    JsonNode status = succeed("status", "--json");
    assertThat(status.path("parts").findValuesAsText("name")).isEqualTo(PARTS);
    assertThat(status.path("parts").findValuesAsText("state")).containsOnly("up");
    assertThat(status.path("processes").findValuesAsText("name"))
        .contains("gateway", "console", "worker", "flink-jobmanager", "flink-tm-1");
    assertThat(status.path("processes").findValuesAsText("state")).containsOnly("up");
    assertThat(status.path("job_state").asText()).isEqualTo("RUNNING");
  }

  public void awaitQuery(String sql, String expected) {
    poll(sql).untilAsserted(() -> assertThat(query(sql)).isEqualTo(expected));
  }

  public String query(String sql) {
    CommandRun run = run("query", sql, "--format", "TSV");
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out().strip();
  }

  /** Reads the installation file of the stack. */
  public Installation installation() {
    return Installation.load(new StackDirectory(home).installationFile(), environment);
  }

  /** Sends a GitHub webhook repeatedly until it is acknowledged. */
  public void deliver(Webhook webhook) throws IOException {
    Path body = Files.write(home.resolve("webhook.json"), webhook.body());
    String[] send = {
      "send",
      "--source=github",
      "--event=" + webhook.eventType(),
      "--body=" + body,
      "--delivery=" + webhook.deliveryId()
    };
    await("the delivery to be acknowledged")
        .atMost(TIMEOUT)
        .untilAsserted(
            () -> {
              CommandRun sent = run(send);
              assertThat(sent.exitCode()).as("%s%s", sent.out(), sent.err()).isZero();
            });
  }

  void kill(String name) {
    ProcessHandle process = process(name);
    process.destroyForcibly();
    await(name + " to have another process")
        .atMost(TIMEOUT)
        .ignoreExceptions() // until the state file has it
        .until(() -> process(name).pid() != process.pid());
  }

  public ProcessHandle process(String name) {
    return state().processes().stream()
        .filter(process -> process.name().equals(name))
        .flatMap(process -> ProcessHandle.of(process.pid()).stream())
        .findFirst()
        .orElseThrow();
  }

  StackState state() {
    return new StackDirectory(home).state().orElseThrow();
  }

  List<ProcessHandle> processes() {
    List<ProcessHandle> processes = new ArrayList<>();
    processes.add(ProcessHandle.of(state().supervisor().pid()).orElseThrow());
    state().processes().forEach(p -> processes.add(ProcessHandle.of(p.pid()).orElseThrow()));
    assertThat(processes).hasSizeGreaterThanOrEqualTo(8).allMatch(ProcessHandle::isAlive);
    return processes;
  }

  /** Runs a command that must succeed, and returns its JSON. */
  public JsonNode succeed(String... arguments) throws IOException {
    CommandRun run = run(arguments);
    for (int runs = 1; runs < MAX_RUNS && run.exitCode() == ExitCode.ERROR; runs++) {
      run = run(arguments);
    }
    assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run.err()).isZero();
    return run.json();
  }

  public CommandRun run(String... arguments) {
    return CommandRun.run(home, Checkout.dist(), environment, arguments);
  }
}
