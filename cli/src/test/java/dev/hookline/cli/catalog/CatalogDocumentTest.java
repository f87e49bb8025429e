package dev.hookline.cli.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatalogDocumentTest {

  private static final Path EXAMPLE =
      Path.of(System.getProperty("hookline.root"), "conf", "catalog.yaml");

  @TempDir private Path directory;

  @Test
  void theExampleHasEverySection() throws Exception {
    CatalogDocument example = read(EXAMPLE);

    assertThat(example.changesTo(read(EXAMPLE))).isEmpty();
    assertThat(example.json().fieldNames()).toIterable().hasSize(9);
    assertThat(example.json().path("bots")).hasToString("[\"github:acme-ci\"]");
    assertThat(example.json().path("deployments")).hasSize(1);
  }

  @Test
  void aChangeIsShownAsADiff() throws Exception {
    CatalogDocument before = read("organisation: acme\nteams: {core: [ada], web: [bob]}");
    CatalogDocument after =
        read("organisation: acme\nteams: {core: ['a: b', 'null']}\nagents: [x]");

    assertThat(before.changesTo(after))
        .containsExactly(
            "- teams.core: [ada]",
            "+ teams.core: [\"a: b\", \"null\"]",
            "- teams.web: [bob]",
            "+ agents: [x]");
  }

  @Test
  void theOrderOfNamesChangesNothing() throws Exception {
    CatalogDocument one = read("organisation: acme\nteams: {a: [x], b: [y], c: [z]}");
    CatalogDocument other = read("organisation: acme\nteams: {c: [z], b: [y], a: [x]}");
    assertThat(one.json()).hasToString(other.json().toString());
  }

  @Test
  void aDirectoryEndsWithASlash() throws Exception {
    assertThat(
            read("organisation: acme\nservices: {cart: {repository: acme/shop, path: cart}}")
                .json()
                .at("/services/0/path")
                .asText())
        .isEqualTo("cart/");
  }

  @Test
  void anInvalidDeploymentIsReportedWithItsPath() {
    assertThatThrownBy(() -> read("organisation: acme\ndeployments: [{by: tag}]"))
        .hasMessageContaining(
            "deployments[0].by: must be one of deployment_status, workflow, release; got 'tag'");
    assertThatThrownBy(() -> read("organisation: acme\ndeployments: [{by: workflow}]"))
        .hasMessageContaining(
            "deployments[0].name: is missing; set it to the name of the workflow");
  }

  private CatalogDocument read(String yaml) throws Exception {
    return read(Files.writeString(directory.resolve("catalog.yaml"), yaml));
  }

  private static CatalogDocument read(Path file) {
    return CatalogDocument.of(Settings.load(file, Catalog.class, Map.of()));
  }
}
