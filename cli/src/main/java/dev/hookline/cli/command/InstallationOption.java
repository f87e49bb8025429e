package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.LocalInstallation;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * A picocli mixin with the {@code --installation} option, which selects the installation that a
 * command runs against.
 */
public final class InstallationOption {

  private static final String VARIABLE = "HOOKLINE_INSTALLATION";

  @Option(
      names = "--installation",
      paramLabel = "FILE",
      description =
          "The file that describes the installation to connect to, such as"
              + " conf/compose.yaml. Default: $HOOKLINE_INSTALLATION if set, otherwise the local"
              + " stack that 'up' started.")
  private @Nullable Path file;

  /**
   * Returns the installation file named by {@code --installation} or {@code HOOKLINE_INSTALLATION},
   * or empty if neither is set.
   */
  public Optional<Path> given(CliContext context) {
    return Optional.ofNullable(file)
        .or(
            () ->
                Optional.ofNullable(context.environment().get(VARIABLE))
                    .filter(path -> !path.isBlank())
                    .map(Path::of));
  }

  /**
   * Loads the installation named by {@code --installation} or {@code HOOKLINE_INSTALLATION}, or
   * else the local stack.
   *
   * @throws HooklineException when the file cannot be used, or none is named and no stack is up
   */
  public Installation load(CliContext context) {

    Path found =
        given(context)
            .or(() -> LocalInstallation.find(context).map(LocalInstallation::file))
            .orElseThrow(
                () ->
                    HooklineException.error(
                        "no stack is up in %s: run '%s up --detach', or select another installation with --installation FILE"
                            .formatted(context.home(), CliContext.COMMAND)));
    return Installation.load(found, context.environment());
  }
}
