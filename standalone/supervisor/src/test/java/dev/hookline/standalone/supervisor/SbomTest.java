package dev.hookline.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.npm.NpmPackage;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the archive's sbom.mjs on an archive without libraries. */
class SbomTest {
  private static final String MAVEN_BOM =
      """
      {"metadata": {"component": {"bom-ref": "root"}},
       "components": [
         {"group": "dev.hookline", "name": "flink-jobs", "bom-ref": "job"},
         {"group": "dev.hookline", "name": "panels-and-alerts", "bom-ref": "panels-and-alerts"},
         {"group": "dev.hookline", "name": "kafka-jars", "bom-ref": "kafka"},
         {"group": "dev.hookline", "name": "flink-jars", "bom-ref": "flink"}],
       "dependencies": [
         {"ref": "root", "dependsOn": []}, {"ref": "job", "dependsOn": []}, {"ref": "panels-and-alerts", "dependsOn": []}]}
      """;

  @TempDir private Path archive;

  @Test
  void listsTheEngineThatTheStackDownloads() throws IOException {
    for (String directory : List.of("lib", "job", "package")) {
      Files.createDirectory(archive.resolve(directory));
    }
    Files.createFile(archive.resolve("job/flink-jobs.jar"));
    Files.writeString(
        archive.resolve("package/package.json"), "{\"name\": \"echarts\", \"dependencies\": {}}");
    Path bom = Files.writeString(archive.resolve("bom.json"), MAVEN_BOM);
    String echarts = archive + "/echarts.tgz";
    run("tar", "-czf", echarts, "-C", archive.toString(), "package");

    run(
        "node",
        Checkout.root() + "/standalone/archive/sbom.mjs",
        bom.toString(),
        echarts,
        archive.toString());

    NpmPackage engine = NpmPackage.CHDB_LINUX_X64;
    byte[] checksum = Base64.getDecoder().decode(engine.integrity().replace("sha512-", ""));
    assertThat(archive.resolve("sbom.cdx.json"))
        .content()
        .contains(
            "pkg:npm/%40chdb/lib-linux-x64-gnu@" + engine.version(),
            HexFormat.of().formatHex(checksum));
    assertThat(archive.resolve("THIRD-PARTY.txt")).content().contains(engine.name());
  }

  private void run(String... command) {
    CommandOutput output = CommandOutput.of(archive, Duration.ofMinutes(2), List.of(command));
    assertThat(output.exitCode()).as(output.text()).isZero();
  }
}
