package dev.hookline.chaos.run;

import dev.hookline.chaos.stack.BreakableView;
import dev.hookline.chaos.tables.Ledger;
import dev.hookline.standalone.servers.Service;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Adds to a stack's folder, which has the logs and the history, what is needed to understand a
 * failure: findings, the command, thread dumps and the tables.
 *
 * @param session the stack, which still runs
 * @param folder its folder
 */
record Evidence(Session session, Path folder) {

  private static final long DUMP_LIMIT_SECONDS = 60;

  private static final List<String> TABLES =
      List.of(
          "normalized_events",
          "rejected_events",
          "v_events",
          "v_employee_metrics_hourly",
          "v_employee_windows",
          "v_events_by_hour",
          Ledger.TABLE,
          BreakableView.TARGET);

  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  void write(ScheduleResult result, String reproduce) throws InterruptedException {
    List<String> findings = new ArrayList<>(List.of(reproduce));
    result.violations().forEach(one -> findings.add(one.toString()));
    findings.addAll(result.undecided());
    for (Service service : session.stack().services()) {
      if (!service.name().equals("redis")) {
        attempt(findings, "the threads of " + service.name(), () -> threads(service));
      }
    }
    for (String table : TABLES) {
      attempt(findings, "the rows of " + table, () -> rows(table));
    }
    attempt(findings, "the findings", () -> Files.write(folder.resolve("findings.txt"), findings));
  }

  /** A part that is in no state to be asked costs no other evidence. */
  private static void attempt(List<String> findings, String what, Step step)
      throws InterruptedException {
    try {
      step.run();
    } catch (IOException | RuntimeException e) {
      findings.add(what + " are missing: " + e.getMessage());
    }
  }

  private void rows(String table) throws IOException {
    try (InputStream rows = session.stack().sql().run("SELECT * FROM " + table, "TSVWithNames")) {
      Files.copy(rows, folder.resolve(table + ".tsv"));
    }
  }

  private void threads(Service service) throws IOException, InterruptedException {
    Process dump =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(service.pid()),
                "Thread.print")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("threads-" + service.name() + ".txt").toFile())
            .start();
    if (!dump.waitFor(DUMP_LIMIT_SECONDS, TimeUnit.SECONDS)) {
      dump.destroyForcibly();
      throw new IOException("jcmd did not answer in " + DUMP_LIMIT_SECONDS + " s");
    }
  }
}
