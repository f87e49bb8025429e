package dev.hookline.standalone.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.ContextCommand;
import dev.hookline.clients.ExitCode;
import dev.hookline.config.DurableFile;
import dev.hookline.standalone.servers.CacheDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hookline service}: prints or installs a systemd unit for the local stack. */
@Command(
    name = "service",
    description = "Print a systemd user unit that starts the stack at boot.",
    mixinStandardHelpOptions = true)
public final class ServiceCommand extends ContextCommand implements Callable<Integer> {
  private static final String UNIT =
      """
      [Unit]
      Description=Hookline

      [Service]
      ExecStart=%s up
      Environment=%s
      Environment=%s
      Environment=%s
      EnvironmentFile=-%s
      Restart=on-failure
      RestartSec=10
      # Java exits with 143 after SIGTERM, which 'hookline down' sends too.
      SuccessExitStatus=143
      # The supervisor stops its processes in order, and restarts a process that was killed.
      KillMode=mixed
      OOMPolicy=continue
      TimeoutStopSec=200

      [Install]
      WantedBy=default.target
      """;

  @Option(
      names = "--install",
      description = "Write the unit into ~/.config/systemd/user, and print how to enable it.")
  private boolean install;

  @Override
  public Integer call() throws IOException {
    if (!install) {
      context.out().print(unit());
      return ExitCode.OK;
    }
    Path file = unitDirectory().resolve("hookline.service");
    DurableFile.write(file, unit().getBytes(UTF_8));
    // systemd warns about a unit file that is not world-readable.
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    Terminal terminal = context.terminal(false);
    terminal.print("wrote " + file);
    terminal.print(
        "The service does not see the variables of this shell. Put them into " + environmentFile());
    terminal.print("To start it now and at every boot, run:");
    terminal.print("  " + CliContext.COMMAND + " down");
    terminal.print("  loginctl enable-linger");
    terminal.print("  systemctl --user daemon-reload");
    terminal.print("  systemctl --user enable --now hookline");
    return ExitCode.OK;
  }

  private String unit() {
    Path inArchive = context.root().resolve("bin/hookline");
    Path launcher = Files.exists(inArchive) ? inArchive : context.root().resolve("hookline");
    return UNIT.formatted(
        quote(launcher.toString()),
        quote("HOOKLINE_HOME=" + context.home()),
        quote("HOOKLINE_CACHE=" + CacheDirectory.path().toAbsolutePath()),
        quote("PATH=" + variable("PATH", "/usr/bin:/bin")),
        environmentFile().toString().replace("%", "%%"));
  }

  private Path environmentFile() {
    return context.home().resolve("service.env");
  }

  private Path unitDirectory() {
    String userHome = variable("HOME", System.getProperty("user.home"));
    return Path.of(variable("XDG_CONFIG_HOME", userHome + "/.config"), "systemd/user");
  }

  private String variable(String name, String fallback) {
    String value = context.environment().getOrDefault(name, "");
    return value.isEmpty() ? fallback : value;
  }

  /**
   * Quotes a value as systemd.syntax(7) describes, and escapes {@code %}, which would start a
   * specifier.
   */
  private static String quote(String value) {
    return '"'
        + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("%", "%%")
        + '"';
  }
}
