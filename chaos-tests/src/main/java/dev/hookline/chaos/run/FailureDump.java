package dev.hookline.chaos.run;

import dev.hookline.chaos.stack.BreakableView;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.tables.Ledger;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Jvm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Saves the evidence of a failed or inconclusive schedule in the stack's directory: the violations,
 * thread dumps and table contents. The stack must still be running.
 */
final class FailureDump {

  private static final List<String> TABLES =
      List.of(
          "normalized_events",
          "rejected_events",
          "v_audits",
          "v_events",
          "v_employee_metrics_hourly",
          "internal_employee_windows",
          "v_events_by_hour",
          Ledger.TABLE,
          BreakableView.TARGET);

  private final ChaosStack stack;
  private final Path directory;

  FailureDump(ChaosStack stack, Path directory) {
    this.stack = stack;
    this.directory = directory;
  }

  private interface Action {
    void run() throws IOException;
  }

  void write(ScheduleResult result, String reproduce) {
    List<String> findings = new ArrayList<>(List.of(reproduce));
    result.violations.forEach(violation -> findings.add(violation.toString()));
    findings.addAll(result.inconclusive);
    for (ManagedService service : stack.services()) {
      if (!service.name().equals("redis")) {
        attempt(findings, "the threads of " + service.name(), () -> dumpThreads(service));
      }
    }
    for (String table : TABLES) {
      attempt(findings, "the rows of " + table, () -> dumpRows(table));
    }
    attempt(
        findings, "the findings", () -> Files.write(directory.resolve("findings.txt"), findings));
  }

  /**
   * Runs one step of the dump. If the step fails, its error is added to {@code findings}, and the
   * other steps still run.
   */
  private static void attempt(List<String> findings, String description, Action action) {
    try {
      action.run();
    } catch (IOException | RuntimeException e) {
      findings.add(description + " are missing: " + e.getMessage());
    }
  }

  private void dumpRows(String table) throws IOException {
    try (InputStream rows =
        stack
            .sql()
            .run(Sql.of("SELECT * FROM {table:Identifier}").bind("table", table), "TSVWithNames")) {
      Files.copy(rows, directory.resolve(table + ".tsv"));
    }
  }

  private void dumpThreads(ManagedService service) throws IOException {
    String jcmd = Jvm.JAVA.resolveSibling("jcmd").toString();
    List<String> command = List.of(jcmd, Long.toString(service.pid()), "Thread.print");
    String threads = CommandOutput.of(directory, Duration.ofMinutes(1), command).text();
    Files.writeString(directory.resolve("threads-" + service.name() + ".txt"), threads);
  }
}
