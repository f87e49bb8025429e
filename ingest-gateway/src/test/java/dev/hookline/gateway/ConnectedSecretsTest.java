package dev.hookline.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectedSecretsTest {
  @TempDir private Path directory;

  @Test
  void aConnectionAddsItsOrganisationAndReplacesThePublicSecrets() throws IOException {
    assertThat(secrets("acme", "github")).containsExactly(new Secret("demo-github-secret"));

    ConnectionStore store = new ConnectionStore(directory);
    for (String org : List.of("acme", "mine")) {
      store.write(
          new ConnectionStore.Key(org, "github"),
          new ObjectMapper().readTree("{\"webhook\": {\"secrets\": [\"a${b}\"]}}"));
    }

    Secret replacement = store.demoSecret().orElseThrow();
    assertThat(secrets("mine", "github")).containsExactly(new Secret("a${b}"));
    assertThat(secrets("acme", "github")).containsExactly(new Secret("a${b}"), replacement);
    assertThat(secrets("acme", "jira")).containsExactly(replacement);
  }

  private List<Secret> secrets(String org, String source) {
    Path demo = Path.of(System.getProperty("hookline.root"), "conf", "demo.yaml");
    return GatewayMain.load(demo, Map.of(ConnectionStore.VARIABLE, directory.toString()))
        .organisations()
        .get(org)
        .secrets(source, Instant.now());
  }
}
