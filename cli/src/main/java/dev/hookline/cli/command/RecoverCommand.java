package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.audit.AuditReport;
import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.LocalInstallation;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.FileCheck;
import dev.hookline.cli.installation.HashKeyCheck;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.InstallationMigrator;
import dev.hookline.cli.installation.MigrationCheck;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.config.ConnectionStore;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.backup.Backup;
import dev.hookline.maintenance.backup.RestoreResult;
import dev.hookline.maintenance.recovery.JobControl;
import dev.hookline.maintenance.recovery.MissingSpan;
import dev.hookline.maintenance.recovery.Recovery;
import dev.hookline.maintenance.recovery.RecoveryResult;
import dev.hookline.maintenance.recovery.Truncation;
import dev.hookline.status.DeliveryGap;
import dev.hookline.status.StoredLosses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code hookline recover}: repairs the data after a loss. It stops the job, optionally restores a
 * backup, and restarts the job without state so that it reads Kafka again.
 */
@Command(
    name = "recover",
    description = "Make all views correct again after data or state was lost.",
    footer = {
      "",
      "A recovery does not delete events, and the gateway can keep accepting deliveries"
          + " while it runs. If it is interrupted, run it again.",
      "The fields of --json: backup, removed_duplicates, missing_from, missing_until,"
          + " accepted_loss, audit{}. The audit is null if only a period was accepted.",
      "Exit code 0: recovered; 1: stored rows are still missing, or the final audit failed;"
          + " 2: the recovery is incomplete, for example because a typed table is missing rows."
    })
public final class RecoverCommand extends JsonCommand {

  private static final String NO_GAP =
      "The stored events show no gap. But a record that Kafka lost before it was stored leaves no"
          + " trace. If Kafka lost data, have the events of that time redelivered.";

  @Option(
      names = "--backup",
      paramLabel = "NAME",
      description = "Restore this backup first: a name from 'hookline backup list', or 'latest'.")
  private @Nullable String backupName;

  @Option(
      names = "--accept-loss",
      description =
          "Accept the loss of what this recovery cannot bring back, so that the status is green"
              + " and old backups are removed again. If the only loss is a period that an earlier"
              + " recovery has reported, this takes seconds and does not stop the job.")
  private boolean acceptsLoss;

  @Option(
      names = "--yes",
      description = "Do not prompt. Without a terminal, the command never prompts.")
  private boolean yes;

  @Option(
      names = "--flink-is-down",
      description =
          "Confirm that the JobManager is stopped or cannot start. Not needed for the local stack.")
  private boolean flinkIsDown;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description =
          "The timeout for the job to stop, to start, and to catch up with Kafka. The"
              + " final audit uses the same timeout, capped at 10 minutes. Default:"
              + " ${DEFAULT-VALUE}.")
  private long wait = 3600;

  @Override
  public Integer call() throws InterruptedException {
    if (wait < 1) {
      throw HooklineException.error("--wait must be 1 or more; got " + wait);
    }
    Terminal terminal = terminal();
    Installation installation = loadInstallation();
    List<DeliveryGap> gaps =
        acceptsLoss && backupName == null
            ? Recovery.gapsToAccept(installation.requireWriter())
            : List.of();
    if (!gaps.isEmpty()) {
      return accept(terminal, installation, gaps);
    }
    FileCheck files =
        FileCheck.run(
            Optional.empty(),
            installation.connectionStore().map(ConnectionStore::new),
            installation.tableFolders(),
            context.environment());
    MigrationCheck.require(installation, files, terminal::log);
    InstallationMigrator.apply(installation).changes().forEach(terminal::log);
    Optional<Backup> backup =
        Optional.ofNullable(backupName).map(name -> installation.backups().find(name));
    backup.ifPresent(found -> installation.backups().requireRestorable(found));
    confirm(terminal, backup);
    // Create the typed tables first, because the recovery only fills tables that exist, and a
    // restore would create a missing table on one replica only.
    installation.applyTables(line -> {});
    AuditPrinter audit = new AuditPrinter(terminal::print);
    RecoveryResult result;
    boolean hasAllTables;
    try (Progress progress = terminal.progress("recover");
        Sweeper sweeper = installation.sweeper()) {
      Runnable restore =
          () ->
              backup.ifPresent(
                  found -> {
                    report(terminal, installation.backups().restore(found, progress));
                    int records = sweeper.restoreRecords();
                    if (records > 0) {
                      terminal.print(
                          "restored %s of later erasures and deletions from the backups' location"
                              .formatted(Numbers.count(records, "record")));
                    }
                  });
      result =
          new Recovery(
                  installation.connections(),
                  installation.requireWriter(),
                  sweeper,
                  jobControl(installation, terminal),
                  Duration.ofSeconds(wait),
                  Sleeper.SYSTEM,
                  progress)
              .run(restore, acceptsLoss, terminal::print, audit::printEvents);
      hasAllTables = installation.applyTables(terminal::log);
    } catch (HooklineException e) {
      throw HooklineException.error(
          "the recovery is incomplete, and the job may be stopped; run it again: " + e.getMessage(),
          e);
    }
    new HashKeyCheck(installation, context.environment()).afterRestore(terminal::log);
    audit.print(result.audit(), result.losses());
    report(terminal, backup, result);
    return exitCode(result, hasAllTables);
  }

  /**
   * Returns the exit code of a recovery that has run all its steps.
   *
   * @throws HooklineException if a table is missing or lacks rows
   */
  static int exitCode(RecoveryResult result, boolean hasAllTables) {
    if (!result.unfilledTables().isEmpty()) {
      throw HooklineException.error(
          "the recovery is incomplete: " + String.join("; ", result.unfilledTables()));
    } else if (!hasAllTables) {
      throw HooklineException.error(
          "the recovery is incomplete: the file of a table has an error; correct it, and run 'hookline migrate'");
    }
    // An audit that had nothing to compare is not a failure, because a new topic has no records.
    return result.losses().isOpen() || result.audit().verdict() == AuditReport.Verdict.FAILED
        ? ExitCode.CHECK_FAILED
        : ExitCode.OK;
  }

  private int accept(Terminal terminal, Installation installation, List<DeliveryGap> gaps) {
    gaps.forEach(gap -> terminal.print("Events received " + gap.period() + " may be missing."));
    confirm(terminal, "This accepts their loss, and ends the warning.");
    gaps.forEach(gap -> gap.close(installation.requireWriter()));
    terminal.print(
        "Accepted. No recovery was run; if the status still asks for one, run 'hookline recover'.");
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    Optional<MissingSpan> missing = MissingSpan.covering(gaps);
    object.putNull("backup").put("removed_duplicates", 0);
    putSpan(object, missing);
    terminal.result(object.put("accepted_loss", 0).putNull("audit"));
    return ExitCode.OK;
  }

  private static void putSpan(ObjectNode object, Optional<MissingSpan> missing) {
    object.put("missing_from", missing.map(span -> span.from().toString()).orElse(null));
    object.put("missing_until", missing.map(span -> span.until().toString()).orElse(null));
  }

  private void confirm(Terminal terminal, Optional<Backup> backup) {
    confirm(
        terminal,
        "This stops the job, "
            + backup
                .map(restoredBackup -> "restores the backup " + restoredBackup.name() + ", ")
                .orElse("")
            + "discards the job's state, and reads Kafka again. Numbers are incomplete meanwhile."
            + (acceptsLoss ? " What is still missing afterwards is accepted as lost." : ""));
  }

  private void confirm(Terminal terminal, String effect) {
    terminal.print(effect);
    if (!yes && !terminal.confirm("Continue?", /* withoutConsole= */ true)) {
      throw HooklineException.error("cancelled");
    }
  }

  private JobControl jobControl(Installation installation, Terminal terminal) {
    boolean isLocal =
        LocalInstallation.find(context)
            .map(local -> Installation.load(local.file(), context.environment()).flink())
            .filter(installation.flink()::equals)
            .isPresent();
    return CliPlugin.all().stream()
        .filter(plugin -> isLocal)
        .flatMap(plugin -> plugin.localJob(context).stream())
        .findFirst()
        .orElseGet(
            () ->
                new ManualJobControl(
                    new FlinkClient(installation.flink()),
                    flinkIsDown,
                    Duration.ofSeconds(wait),
                    Sleeper.SYSTEM,
                    terminal::print));
  }

  private static void report(Terminal terminal, RestoreResult restored) {
    terminal.print("restored " + restored.addedRows() + " rows from " + restored.backup().name());
    restored
        .skippedTables()
        .forEach(table -> terminal.print(table + " is not restored, because it has rows"));
    restored.notes().forEach(terminal::print);
  }

  private static void report(Terminal terminal, Optional<Backup> backup, RecoveryResult result) {
    terminal.print(
        "recomputed the objects of %d events; removed %d duplicate rows"
            .formatted(
                result.rebuild().events()
                    + result.rebuild().withoutPayload()
                    + result.rebuild().unreadable(),
                result.removedDuplicates()));
    for (Truncation truncation : result.truncations()) {
      terminal.print(
          "Kafka's log was truncated: partition %d lost its records from offset %d on."
              .formatted(truncation.partition(), truncation.offset()));
    }
    result.missing().map(RecoverCommand::describe).ifPresent(terminal::print);
    if (result.losses().isOpen()) {
      terminal.print("Not repaired: " + describe(result.losses(), backup));
    } else if (result.accepted().isOpen()) {
      terminal.print("Accepted as lost: " + result.accepted().summary());
    } else if (result.missing().isEmpty()) {
      terminal.print(NO_GAP);
    }
    terminal.print(
        "Kafka holds only events, so it cannot bring back what commands have stored, such as"
            + " decisions about rejects. If ClickHouse lost data, repeat those since "
            + backup
                .map(restoredBackup -> restoredBackup.time().toString())
                .orElse("the time of its copy")
            + ".");
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    object.put("backup", backup.map(Backup::name).orElse(null));
    object.put("removed_duplicates", result.removedDuplicates());
    putSpan(object, result.missing());
    object.put("accepted_loss", result.accepted().events());
    object.set("audit", result.audit().toJson());
    terminal.result(object);
  }

  /**
   * Describes which data is still lost after the recovery, and what the user can do. The advice
   * never suggests the backup that was just restored.
   */
  private static String describe(StoredLosses losses, Optional<Backup> restored) {
    String untried = losses.lastIntactBackup();
    if (!untried.isEmpty() && !restored.map(Backup::name).orElse("").equals(untried)) {
      return losses.message();
    }
    return losses.summary()
        + " Try --backup with another name from 'hookline backup list', have the events"
        + " redelivered, or run 'hookline recover --accept-loss'.";
  }

  private static String describe(MissingSpan span) {
    return span.from().equals(Instant.EPOCH)
        ? "Events received before %s may be missing. Restore them with --backup, or import them."
            .formatted(span.until())
        : "Events received from %s until %s may be missing. Have them redelivered, or import them."
            .formatted(span.from(), span.until());
  }
}
