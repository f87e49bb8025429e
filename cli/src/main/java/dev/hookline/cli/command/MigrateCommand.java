package dev.hookline.cli.command;

import static dev.hookline.clients.JsonObjects.object;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.FileCheck;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.InstallationMigrator;
import dev.hookline.cli.installation.MigrationCheck;
import dev.hookline.cli.installation.ServerFiles;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.ConnectionStore;
import dev.hookline.status.Health;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code hookline migrate}: creates or updates the ClickHouse schema, the Kafka topics and the
 * user-defined tables.
 */
@Command(
    name = "migrate",
    description = "Migrate the schema, create the topics, and apply conf/tables.",
    footer = {
      "",
      "The fields of --json: done[], or planned[] with --dry-run.",
      "Exit code 1: a file in conf/tables has an error, or a change has broken a derived table. Everything else was applied."
    })
public final class MigrateCommand extends JsonCommand {

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "How long to wait for ClickHouse and Kafka to respond. Default: 0.")
  private long wait;

  @Option(
      names = "--ignore-table-errors",
      description =
          "Exit with 0 despite errors in conf/tables, so that they do not stop a deployment. An invalid file still stops an upgrade.")
  private boolean ignoresTableErrors;

  @Option(
      names = "--settings",
      paramLabel = "DIRECTORY",
      description =
          "First check gateway.yaml, worker.yaml, console.yaml and job.yaml in this directory, and the alert rules. It needs the variables of all these processes.")
  private @Nullable Path settings;

  @Option(
      names = "--dry-run",
      description =
          "List what would be created, backfilled, rebuilt, hidden or refused, and change nothing.")
  private boolean isDryRun;

  @Override
  public Integer call() throws InterruptedException {
    if (wait < 0) {
      throw HooklineException.error("--wait must be 0 or more; got " + wait);
    }
    Terminal terminal = terminal();
    Installation installation = loadInstallation();
    List<String> done = new ArrayList<>();
    boolean hasAllTables;
    try (Progress progress = terminal.progress("migrating")) {
      if (wait > 0) {
        URI clickHouse = installation.clickhouse().url();
        await("clickhouse at " + clickHouse, () -> Health.ofHttp(clickHouse, "/ping"), progress);
        await(
            "kafka at " + installation.kafka().bootstrapServers(),
            () -> Health.ofKafka(installation.kafka()),
            progress);
      }
      progress.accept("ClickHouse and Kafka");
      FileCheck files =
          FileCheck.run(
              Optional.ofNullable(settings).map(folder -> ServerFiles.in(folder, context.dist())),
              installation.connectionStore().map(ConnectionStore::new),
              installation.tableFolders(),
              context.environment());
      installation
          .connectionStore()
          .map(ConnectionStore::new)
          .ifPresent(store -> FileCheck.warnOfMisnamed(store.misnamedFiles(), terminal::log));
      if (isDryRun) {
        return dryRun(installation, files, terminal);
      }
      MigrationCheck.require(installation, files, terminal::log);
      done.addAll(InstallationMigrator.apply(installation).changes());
      hasAllTables = installation.applyTables(done::add);
      installation.wakeWorker();
      InstallationMigrator.reportCredentials(installation, terminal::log);
    }
    done.forEach(terminal::print);
    if (done.isEmpty()) {
      terminal.print("nothing to do: schema, topics and derived tables are up to date");
    }
    terminal.log("the folder of your tables is " + installation.tables());
    terminal.result(object("done", done));
    return hasAllTables || ignoresTableErrors ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }

  private int dryRun(Installation installation, FileCheck files, Terminal terminal) {
    try {
      MigrationCheck.require(installation, files, terminal::log);
    } catch (HooklineException e) {
      if (files.fatal().isEmpty() && files.isolated().isEmpty()) {
        throw e;
      }
      terminal.log(e.getMessage());
      terminal.result(object("planned", List.of()));
      return ExitCode.CHECK_FAILED;
    }
    List<String> planned = new ArrayList<>();
    boolean hasAllTables = InstallationMigrator.dryRun(installation, planned::add);
    planned.forEach(line -> terminal.print("(dry run) " + line));
    terminal.print(
        planned.isEmpty()
            ? "nothing to do: the schema and the tables are up to date"
            : "nothing was changed");
    terminal.result(object("planned", planned));
    return hasAllTables || ignoresTableErrors ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }

  private void await(String server, Supplier<Health> check, Progress progress)
      throws InterruptedException {
    progress.accept("waiting for " + server);
    long deadline = System.nanoTime() + Duration.ofSeconds(wait).toNanos();
    if (!Sleeper.SYSTEM.pollUntil(deadline, Duration.ofSeconds(1), () -> check.get().isUp())) {
      throw HooklineException.error(
          "%s was not ready within %d s (%s): start it, or increase --wait"
              .formatted(server, wait, check.get().problem()));
    }
  }
}
