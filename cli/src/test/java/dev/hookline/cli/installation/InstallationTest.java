package dev.hookline.cli.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.HooklineException;
import dev.hookline.config.ConfigurationPage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {

  @TempDir private Path directory;

  private Installation load(String clickhouse, String more) throws Exception {
    String yaml =
        """
        gateway: http://127.0.0.1:1
        admin: http://127.0.0.1:2
        kafka: {bootstrapServers: "127.0.0.1:3", clientProperties: client.properties}
        flink: http://127.0.0.1:4
        clickhouse: {url: "http://127.0.0.1:5", analystPassword: a%s}
        %s
        """;
    Files.writeString(directory.resolve("client.properties"), "security.protocol=SSL");
    return Installation.load(
        Files.writeString(directory.resolve("installation.yaml"), yaml.formatted(clickhouse, more)),
        Map.of());
  }

  @Test
  void theShippedFileIsDockerComposeOnThisMachine() {
    assertThatThrownBy(() -> Installation.load(Installations.FILE, Map.of()))
        .hasMessageContaining("HOOKLINE_ANALYST_PASSWORD is not set");
    Installation installation =
        Installation.load(Installations.FILE, Map.of("HOOKLINE_ANALYST_PASSWORD", "a"));
    assertThat(installation.gateway()).isEqualTo(URI.create("http://127.0.0.1:8080"));
    assertThat(installation.kafka().clientSettings())
        .containsEntry("bootstrap.servers", "127.0.0.1:9092")
        .doesNotContainKey("security.protocol");
    assertThat(installation.webhookSecret("acme", "jira", Map.of())).isEqualTo("demo-jira-secret");
    assertThat(installation.webhookSecret("other", "jira", Map.of())).isEqualTo("unconfigured");
  }

  @Test
  void pathsAreRelativeToTheInstallationFile() throws Exception {
    Files.writeString(
        directory.resolve("gateway.yaml"),
        """
        kafka: {bootstrapServers: "${UNSET}"}
        organisations:
          mine: {secrets: {github: ["${MINE}"]}}
          other: {secrets: {github: ["${UNSET}"]}}
        """);
    Installation installation = load("", "gatewayConfig: gateway.yaml");
    assertThat(installation.kafka().clientSettings()).containsEntry("security.protocol", "SSL");
    assertThat(installation.webhookSecret("mine", "github", Map.of("MINE", "geheim")))
        .as("without the variables of the other settings")
        .isEqualTo("geheim");
  }

  @Test
  void aMissingSettingIsReported() throws Exception {
    Installation installation = load("", "");
    assertThat(installation.analyst()).isNotNull();
    assertThatThrownBy(installation::migration)
        .isInstanceOf(HooklineException.class)
        .hasMessageContaining("no clickhouse.writerPassword");
    assertThatThrownBy(() -> installation.webhookSecret("acme", "github", Map.of()))
        .isInstanceOf(HooklineException.class)
        .hasMessageContaining("no gatewayConfig");
    assertThatThrownBy(() -> load("", "flnk: x"))
        .isInstanceOf(HooklineException.class)
        .hasMessageContaining("installation.yaml: flnk");
  }

  @Test
  void theMigrationsRunAsTheirOwnUserAndNeedEveryPassword() throws Exception {
    String otherPasswords = ", writerPassword: w, jobPassword: j, auditorPassword: u";
    assertThatThrownBy(load(otherPasswords, "")::migration)
        .hasMessageContaining("no clickhouse.migrationPassword");
    assertThat(load(otherPasswords + ", migrationPassword: m", "").migration())
        .extracting(
            "user",
            "password",
            "jobPassword",
            "writerPassword",
            "auditorPassword",
            "analystPassword")
        .containsExactly("hookline_migration", "m", "j", "w", "u", "a");
  }

  @Test
  void theReferenceListsEverySetting() throws IOException {
    ConfigurationPage.assertDocuments("Settings of the commands", Installation.class);
  }
}
