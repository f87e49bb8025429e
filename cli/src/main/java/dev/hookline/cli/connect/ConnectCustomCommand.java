package dev.hookline.cli.connect;

import static dev.hookline.importer.Payloads.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.config.Settings;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.secrets.ConnectedSecrets;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code hookline connect custom}. It stores the description in the connection's file. */
@Command(name = "custom", description = "Store the events of a sender that a YAML file describes.")
final class ConnectCustomCommand extends ConnectSenderCommand {

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "The description. billing.yaml is the source custom-billing.")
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
        source(), Settings.read(file, keys -> Settings.of(SourceDescription.class, keys)));
  }

  @Override
  ObjectNode sections(Connection connection) {
    JsonNode description = Settings.read(file, new ObjectMapper()::valueToTree);
    return object(ConnectedSecrets.DESCRIPTION, description);
  }
}
