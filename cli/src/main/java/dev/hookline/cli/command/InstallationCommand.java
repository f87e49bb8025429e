package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.installation.Installation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that works on any installation. It has {@code --installation} and {@code --help}. */
@Command(mixinStandardHelpOptions = true)
public abstract class InstallationCommand implements Callable<Integer> {

  /** {@link CommandFactory} sets it, before picocli sets the options. */
  protected CliContext context;

  @Mixin protected InstallationOption installationOption;

  /** Loads the installation, as {@link InstallationOption#load} describes. */
  protected Installation loadInstallation() {
    return installationOption.load(context);
  }
}
