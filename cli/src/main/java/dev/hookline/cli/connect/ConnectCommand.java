package dev.hookline.cli.connect;

import picocli.CommandLine.Command;

/** {@code hookline connect}. */
@Command(
    name = "connect",
    description = "Connect GitHub, GitLab, Jira or another source of events.",
    commandListHeading = "%nSources:%n",
    synopsisSubcommandLabel = "SOURCE",
    subcommands = {
      ConnectGitHubCommand.class,
      ConnectSecretCommand.GitLab.class,
      ConnectGiteaCommand.class,
      ConnectSecretCommand.Jira.class,
      ConnectSecretCommand.PagerDuty.class,
      ConnectFluxCommand.class,
      ConnectSecretCommand.Alertmanager.class,
      ConnectSecretCommand.Api.class,
      ConnectSecretCommand.Git.class,
      ConnectCustomCommand.class
    },
    mixinStandardHelpOptions = true)
public final class ConnectCommand {
  ConnectCommand() {}
}
