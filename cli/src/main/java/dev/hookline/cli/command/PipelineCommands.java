package dev.hookline.cli.command;

import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.CommandGroup;
import dev.hookline.cli.connect.ConnectCommand;
import dev.hookline.cli.send.SendCommand;
import dev.hookline.cli.tail.TailCommand;
import java.util.List;
import java.util.Map;

/** Lists the commands that every installation has. */
public final class PipelineCommands implements CliPlugin {
  @Override
  public Map<CommandGroup, List<Class<?>>> commands() {
    return Map.of(
        CommandGroup.RUN,
        List.of(StatusCommand.class),
        CommandGroup.INGEST,
        List.of(
            ConnectCommand.class, SendCommand.class, ReconcileCommand.class, TableCommand.class),
        CommandGroup.ASK,
        List.of(QueryCommand.class, HashCommand.class),
        CommandGroup.CHECK,
        List.of(
            TailCommand.class,
            AuditCommand.class,
            GapsCommand.class,
            RejectsCommand.class,
            AlertsCommand.class,
            OutboxCommand.class),
        CommandGroup.MAINTAIN,
        List.of(
            BackupCommand.class,
            RecoverCommand.class,
            RebuildCommand.class,
            EraseCommand.class,
            DeleteCommand.class,
            RemoveCredentialsCommand.class,
            MigrateCommand.class),
        CommandGroup.SET_UP,
        List.of(CompletionCommand.class));
  }
}
