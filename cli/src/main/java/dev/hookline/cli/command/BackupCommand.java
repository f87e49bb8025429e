package dev.hookline.cli.command;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.maintenance.backup.Backup;
import dev.hookline.maintenance.backup.BackupService;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline backup}: makes a full or incremental ClickHouse backup, or lists the backups. */
@Command(
    name = "backup",
    description = "Back up ClickHouse to a folder or to S3, or list the backups.",
    footer = {
      "",
      "Hookline can keep receiving events during a backup. The backup.to setting"
          + " (HOOKLINE_BACKUP_TO) says where backups are stored.",
      "'hookline recover --backup latest' restores the newest backup, unless several databases have made backups here.",
      "Exit code 1: a part is damaged, or the backup was made but stored rows have vanished."
    })
public final class BackupCommand extends JsonCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "list",
      description = "List the completed backups instead of making one.")
  private @Nullable String action;

  @Option(names = "--full", description = "Make a full backup, even if a recent one exists.")
  private boolean full;

  @Override
  public Integer call() {
    if (action != null && !action.equals("list")) {
      throw HooklineException.error("backup takes 'list' or nothing; got '" + action + "'");
    }
    Terminal terminal = terminal();
    BackupService backups = loadInstallation().backups();
    if (action == null) {
      return create(backups, terminal);
    }
    list(backups, terminal);
    return ExitCode.OK;
  }

  private int create(BackupService backups, Terminal terminal) {
    Backup backup;
    try (Progress progress = terminal.progress("backup")) {
      progress.accept("writing to " + backups.location());
      backup = backups.create(full);
    }
    terminal.print(
        "created the backup %s (%s) in %s"
            .formatted(backup.name(), kind(backup), backups.location()));
    backups.omission().ifPresent(omission -> terminal.log("warning: " + omission));
    backups.warning(backup).ifPresent(warning -> terminal.log("warning: " + warning));
    Optional<String> missing = backups.missingData();
    missing.ifPresent(
        problem ->
            terminal.log("warning: this backup may lack data, so keep the older ones. " + problem));
    terminal.result(toJson(backup).put("location", backups.location()));
    return missing.isPresent() ? ExitCode.CHECK_FAILED : ExitCode.OK;
  }

  private static void list(BackupService backups, Terminal terminal) {
    List<Backup> all = backups.list();
    terminal.print((all.isEmpty() ? "no backups in " : "backups in ") + backups.location());
    all.forEach(backup -> terminal.print(backup.name() + "  " + kind(backup)));
    List<ObjectNode> listed = all.stream().map(BackupCommand::toJson).toList();
    terminal.result(object("location", backups.location(), "backups", listed));
  }

  private static String kind(Backup backup) {
    return backup.isFull() ? "full" : "incremental, needs " + backup.base();
  }

  private static ObjectNode toJson(Backup backup) {
    return object(
        "name",
        backup.name(),
        "time",
        backup.time(),
        "full",
        backup.isFull(),
        "base",
        backup.base());
  }
}
