package dev.hookline.cli.command;

import dev.hookline.cli.installation.Installation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The base class of commands that connect to an installation, whether local or remote. It provides
 * the {@code --installation} and {@code --help} options.
 */
@Command(mixinStandardHelpOptions = true)
public abstract class InstallationCommand extends ContextCommand implements Callable<Integer> {

  @Mixin protected InstallationOption installationOption;

  /** Loads the installation, as {@link InstallationOption#load} describes. */
  protected Installation loadInstallation() {
    return installationOption.load(context);
  }
}
