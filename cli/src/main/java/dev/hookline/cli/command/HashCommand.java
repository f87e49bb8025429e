package dev.hookline.cli.command;

import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.HashKeyCheck;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.HashKey;
import dev.hookline.config.HashKeyStore;
import dev.hookline.config.SettingException;
import dev.hookline.provider.json.JsonHasher;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hookline hash}: prints what the gateway stores for a value at a {@code hash} path. */
@Command(
    name = "hash",
    description = "Print the hash that is stored for a value, to use it in a query.",
    footer = {"", "A source's 'hash' lists the fields. See docs/operate/store-less.md."})
public final class HashCommand extends InstallationCommand {

  @Parameters(paramLabel = "VALUE", description = "Such as an e-mail address.")
  private String value = "";

  @Override
  public Integer call() {
    if (value.indexOf('\uFFFD') >= 0) {
      throw HooklineException.error(
          "the value has characters that this locale cannot read; set LC_ALL=C.UTF-8");
    }
    Terminal terminal = context.terminal(false);
    Installation installation = loadInstallation();
    try {
      HashKey key = new HashKeyStore(installation.connectionStore(), context.environment()).read();
      var unused = new HashKeyCheck(installation, context.environment()).key(terminal::log);
      if (JsonHasher.isBlank(value)) {
        terminal.log(
            "a blank value is stored as null; only events of release 0.8.0 have this hash");
      }
      terminal.print(key.hash(value));
      return ExitCode.OK;
    } catch (SettingException e) {
      throw HooklineException.error(e.getMessage(), e);
    }
  }
}
