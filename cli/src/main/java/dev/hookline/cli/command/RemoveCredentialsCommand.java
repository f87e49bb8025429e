package dev.hookline.cli.command;

import static dev.hookline.clients.JsonObjects.object;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.maintenance.erasure.CredentialRemoval;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hookline remove-credentials}: applies the gateway's list to the stored payloads. */
@Command(
    name = "remove-credentials",
    description = "Remove the senders' credentials from the stored payloads.",
    footer = {
      "",
      "The job must be running. If the command is interrupted, run it again."
          + " See docs/reference/sources.md#credentials.",
      "The fields of --json: payloads, removed.",
      "Exit code 0: removed; 1: you did not confirm, so nothing was changed; 2: incomplete."
    })
public final class RemoveCredentialsCommand extends JsonCommand {

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "How long to wait for the job to catch up. Default: ${DEFAULT-VALUE}.")
  private long wait = 120;

  @Override
  public Integer call() throws InterruptedException {
    if (wait < 0) {
      throw HooklineException.error("--wait must be 0 or more; got " + wait);
    }
    Terminal terminal = terminal();
    Installation installation = loadInstallation();
    CredentialRemoval removal = new CredentialRemoval(installation.requireWriter());
    long payloads;
    try (Progress progress = terminal.progress("search")) {
      // Kafka may hold events that an older gateway has accepted with their credentials.
      CatchUp.awaitTopic(
          installation.connections(), Duration.ofSeconds(wait), Sleeper.SYSTEM, progress);
      payloads = yes ? 0 : removal.count(progress);
    }
    if (!yes) {
      terminal.print(
          "Credentials become null in %s, and in the typed tables. A reject that loses one can be replayed only while Kafka has its record."
              .formatted(Numbers.count(payloads, "payload")));
      if (!terminal.confirmIrreversible("remove", "removed")) {
        terminal.result(object("payloads", payloads).put("removed", false));
        return ExitCode.CHECK_FAILED;
      }
    }
    try (Progress progress = terminal.progress("remove")) {
      payloads = removal.remove(progress, terminal::log);
    }
    terminal.print("removed the credentials from " + Numbers.count(payloads, "payload"));
    terminal.print(
        "Kafka keeps its records until they expire, and older backups until you delete them.");
    terminal.result(object("payloads", payloads).put("removed", true));
    return ExitCode.OK;
  }
}
