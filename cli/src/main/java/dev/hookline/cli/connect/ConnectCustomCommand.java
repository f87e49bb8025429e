package dev.hookline.cli.connect;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.Settings;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.secrets.ConnectedSecrets;
import dev.hookline.secrets.OrganisationConfig;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code hookline connect custom}, which connects a sender that is described in a YAML file. The
 * description is copied into the connection file.
 */
@Command(name = "custom", description = "Connect a sender that you describe in a YAML file.")
final class ConnectCustomCommand extends ConnectSenderCommand {

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description =
          "The YAML file that describes the sender. The source is named after the file, so"
              + " billing.yaml becomes custom-billing. For a shipped source, such as stripe.yaml, the file may have only 'redact'.")
  private Path file;

  ConnectCustomCommand() {
    super("", INSTRUCTIONS.formatted("custom {org} FILE"));
  }

  @Override
  String source() {
    return CustomSources.PREFIX
        + file.getFileName().toString().replaceAll("^custom-|\\.ya?ml$", "");
  }

  @Override
  Map<String, SourceDescription> descriptions() {
    return Map.of(
        source(),
        Settings.read(
            file,
            keys -> CustomSources.resolve(source(), Settings.of(SourceDescription.class, keys))));
  }

  @Override
  protected ObjectNode sections(ConnectSession connection) {
    SourceDescription next = descriptions().get(source());
    if (previousDescription(connection)
        .filter(previous -> !previous.identifiesLike(next))
        .isPresent()) {
      connection
          .terminal()
          .log(
              "warning: 'each', 'id', 'type', 'time', 'timeUnit' or 'timeZone' has changed, so a stored event that is sent again can count twice."
                  + " Do not send old events again; 'hookline rejects replay' recovers conflicts safely. For a sender of other events, restore the old description, and connect this file under another name.");
    }
    JsonNode description = Settings.read(file, new ObjectMapper()::valueToTree);
    return object(ConnectedSecrets.DESCRIPTION, description);
  }

  /** Returns the source's current description, or empty if the source is new. */
  private Optional<SourceDescription> previousDescription(ConnectSession connection) {
    OrganisationConfig configured;
    try {
      configured =
          connection.installation().organisation(connection.key().org(), context.environment());
    } catch (HooklineException e) { // the gateway's file may be on another machine
      configured = new OrganisationConfig(Map.of(), Optional.empty());
    }
    if (connection.secrets().isEmpty() && !configured.secrets().containsKey(source())) {
      return Optional.empty();
    }
    SourceDescription fallback =
        configured.sources().getOrDefault(source(), CustomSources.shipped().get(source()));
    return connection
        .description()
        .or(() -> Optional.ofNullable(fallback))
        .map(written -> CustomSources.resolve(source(), written));
  }
}
