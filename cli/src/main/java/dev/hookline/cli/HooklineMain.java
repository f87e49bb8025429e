package dev.hookline.cli;

import dev.hookline.cli.command.AlertsCommand;
import dev.hookline.cli.command.AuditCommand;
import dev.hookline.cli.command.BackupCommand;
import dev.hookline.cli.command.CatalogCommand;
import dev.hookline.cli.command.CommandFactory;
import dev.hookline.cli.command.CompletionCommand;
import dev.hookline.cli.command.EraseCommand;
import dev.hookline.cli.command.ExplainCommand;
import dev.hookline.cli.command.FindingsCommand;
import dev.hookline.cli.command.ImportCommand;
import dev.hookline.cli.command.McpCommand;
import dev.hookline.cli.command.MigrateCommand;
import dev.hookline.cli.command.OutboxCommand;
import dev.hookline.cli.command.PanelCommand;
import dev.hookline.cli.command.QueryCommand;
import dev.hookline.cli.command.RebuildCommand;
import dev.hookline.cli.command.ReconcileCommand;
import dev.hookline.cli.command.RecoverCommand;
import dev.hookline.cli.command.RejectsCommand;
import dev.hookline.cli.command.ReportCommand;
import dev.hookline.cli.command.StatusCommand;
import dev.hookline.cli.command.WhereCommand;
import dev.hookline.cli.connect.ConnectCommand;
import dev.hookline.cli.connect.ConnectSenderCommand;
import dev.hookline.clients.ControlCharacters;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The {@code hookline} command: runs a subcommand and maps its result to an exit code. */
@Command(
    name = "hookline",
    description =
        "Webhooks of GitHub, GitLab, Gitea, Jira and others, counted exactly once in ClickHouse.",
    footer = {
      "",
      "Exit codes: 0 success, 1 a check failed, 2 error.",
      "Data, logs and state are kept in ${HOOKLINE_HOME:-.hookline}.",
      "${sys:hookline.footer:-}"
    },
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      StatusCommand.class,
      ConnectCommand.class,
      ImportCommand.class,
      ReconcileCommand.class,
      FindingsCommand.class,
      PanelCommand.class,
      ExplainCommand.class,
      WhereCommand.class,
      ReportCommand.class,
      CatalogCommand.class,
      QueryCommand.class,
      McpCommand.class,
      AuditCommand.class,
      BackupCommand.class,
      RebuildCommand.class,
      RecoverCommand.class,
      EraseCommand.class,
      RejectsCommand.class,
      AlertsCommand.class,
      OutboxCommand.class,
      MigrateCommand.class,
      CompletionCommand.class
    })
public final class HooklineMain {

  @Option(
      names = "--verbose",
      scope = ScopeType.INHERIT,
      description = "Show the stack trace of a failure.")
  private boolean verbose;

  private HooklineMain() {}

  /** Runs the command and exits. */
  public static void main(String[] arguments) {
    System.exit(run(CliContext.fromSystem(), arguments));
  }

  /** Runs the command, and returns an {@link ExitCode}. */
  public static int run(CliContext context, String... arguments) {
    return new HooklineMain().execute(context, arguments);
  }

  private int execute(CliContext context, String... arguments) {
    CommandLine line = new CommandLine(this, new CommandFactory(context));
    CliPlugin.all().forEach(plugin -> plugin.commands().forEach(line::addSubcommand));
    ConnectSenderCommand.addAll(line.getSubcommands().get("connect"), context);
    line.setOut(new PrintWriter(context.out(), true, StandardCharsets.UTF_8));
    line.setErr(new PrintWriter(context.err(), true, StandardCharsets.UTF_8));
    line.setParameterExceptionHandler(
        (failure, given) -> {
          context.terminal(false).log(FailureLine.of(failure));
          String command = failure.getCommandLine().getCommandSpec().qualifiedName();
          context.err().println("Try '" + command + " --help'.");
          return ExitCode.ERROR;
        });
    line.setExecutionExceptionHandler((failure, command, parsed) -> report(context, failure));
    line.setExecutionStrategy(HooklineMain::execute);
    return line.execute(arguments);
  }

  private static int execute(ParseResult parsed) {
    if (!parsed.hasSubcommand()
        && !parsed.isUsageHelpRequested()
        && !parsed.isVersionHelpRequested()) {
      CommandLine line = parsed.commandSpec().commandLine();
      line.usage(line.getErr());
      return ExitCode.ERROR;
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  private int report(CliContext context, Exception failure) {
    context.terminal(false).log(FailureLine.of(failure));
    if (verbose) {
      StringWriter trace = new StringWriter();
      failure.printStackTrace(new PrintWriter(trace));
      context.err().print(ControlCharacters.escape(trace.toString()));
    }
    return failure instanceof HooklineException known ? known.exitCode() : ExitCode.ERROR;
  }
}
