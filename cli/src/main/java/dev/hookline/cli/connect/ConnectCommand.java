package dev.hookline.cli.connect;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliPlugin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code hookline connect}: sets up a sender's webhooks, with one subcommand for each source. */
@Command(
    name = "connect",
    description = "Connect GitHub, GitLab, Jira or another source of events.",
    commandListHeading = "%nSources:%n",
    synopsisSubcommandLabel = "SOURCE",
    mixinStandardHelpOptions = true)
public final class ConnectCommand {
  private static final List<Class<?>> SOURCES =
      List.of(
          ConnectGitHubCommand.class,
          ConnectSecretCommand.GitLab.class,
          ConnectSecretCommand.Gitea.class,
          ConnectSecretCommand.Jira.class,
          ConnectSecretCommand.PagerDuty.class,
          ConnectFluxCommand.class,
          ConnectSecretCommand.Alertmanager.class,
          ConnectSecretCommand.Api.class,
          ConnectCustomCommand.class);

  ConnectCommand() {}

  /** Adds a subcommand for each source, including those of {@link CliPlugin#connectCommands}. */
  public static void addSources(CommandLine connect, CliContext context) {
    List<Class<?>> types = new ArrayList<>(SOURCES);
    CliPlugin.all().forEach(plugin -> types.addAll(plugin.connectCommands()));
    Map<String, Class<?>> byName = new LinkedHashMap<>();
    types.forEach(type -> byName.put(type.getAnnotation(Command.class).name(), type));
    byName.values().forEach(connect::addSubcommand);
    ConnectSenderCommand.addAll(connect, context);
  }
}
