package dev.hookline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Executables;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests our patch to mvnw, which would be lost if the wrapper were regenerated. */
class MavenWrapperTest {
  @TempDir private Path home;

  @Test
  void installsMavenWithoutUnzip() throws IOException {
    Path archive = home.resolve("maven-bin.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
      zip.putNextEntry(new ZipEntry("maven/bin/mvn"));
      zip.write("#!/bin/sh\necho Maven runs\n".getBytes(UTF_8));
    }
    Files.copy(Checkout.root().resolve("mvnw"), home.resolve("mvnw"));
    Files.writeString(
        Files.createDirectories(home.resolve(".mvn/wrapper")).resolve("maven-wrapper.properties"),
        "distributionUrl=" + archive.toUri() + "\n");
    for (String tool :
        List.of(
            "uname", "dirname", "basename", "tr", "mktemp", "mkdir", "cat", "chmod", "mv", "rm")) {
      Files.createSymbolicLink(home.resolve(tool), Executables.find(tool).orElseThrow());
    }
    String path = home + ":" + System.getProperty("java.home") + "/bin";

    CommandOutput output =
        CommandOutput.of(
            home,
            Duration.ofMinutes(5),
            List.of("env", "-i", "HOME=" + home, "PATH=" + path, "/bin/sh", "mvnw"));

    assertThat(output.text()).endsWith("Maven runs");
  }
}
