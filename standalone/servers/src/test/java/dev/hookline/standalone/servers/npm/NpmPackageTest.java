package dev.hookline.standalone.servers.npm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NpmPackageTest {
  @TempDir Path cache;
  @TempDir Path tools;

  /** A small package, which a fake npm "downloads" with {@code cp}. */
  private NpmPackage small;

  private String copy;

  @BeforeEach
  void createPackage() throws Exception {
    tools = Files.createDirectory(tools.resolve("with space"));
    Files.writeString(Files.createDirectory(tools.resolve("package")).resolve("index.js"), "1");
    Path tarball = tools.resolve("small-1.0.0.tgz");
    Process tar =
        new ProcessBuilder("tar", "-czf", tarball.toString(), "package")
            .directory(tools.toFile())
            .start();
    assertThat(tar.waitFor()).isZero();
    byte[] sha512 = MessageDigest.getInstance("SHA-512").digest(Files.readAllBytes(tarball));
    small =
        new NpmPackage("small", "1.0.0", "sha512-" + Base64.getEncoder().encodeToString(sha512));
    copy = "cp \"" + tarball + "\" .\n";
  }

  /** This test uses the user's cache, so only its first run on a machine needs the network. */
  @Test
  void fetchesAPackageWithTheNpmClient() {
    Path directory = NpmPackage.OCTOKIT_WEBHOOKS_EXAMPLES.fetch();

    assertThat(directory.resolve("api.github.com/index.json")).isNotEmptyFile();
  }

  @Test
  void downloadsAPackageOnce() throws IOException {
    List<String> progress = new ArrayList<>();
    Path npm = client("echo \"$@\" >\"" + tools.resolve("arguments") + "\"\n" + copy);

    Path directory = small.fetch(cache, npm, progress::add);

    assertThat(directory.resolve("index.js")).hasContent("1");
    assertThat(tools.resolve("arguments")).content().startsWith("pack small@1.0.0 ");
    assertThat(progress).isNotEmpty();
    progress.clear();
    assertThat(small.fetch(cache, progress::add)).isEqualTo(directory);
    assertThat(progress).as("progress of the second call").isEmpty();
  }

  @Test
  void removesWhatAKilledDownloadLeft() throws IOException {
    Files.createFile(Files.createDirectories(cache.resolve("npm/.download-1")).resolve("half.tgz"));

    Path directory = small.fetch(cache, client(copy), line -> {});

    assertThat(directories()).containsExactly(directory);
  }

  @Test
  void severalThreadsShareOneDownload() throws Exception {
    Path npm = client(copy);
    Queue<String> progress = new ConcurrentLinkedQueue<>();
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      List<Future<Path>> fetched = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        fetched.add(threads.submit(() -> small.fetch(cache, npm, progress::add)));
      }
      for (Future<Path> directory : fetched) {
        assertThat(directory.get(5, TimeUnit.MINUTES).resolve("index.js")).hasContent("1");
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(progress.stream().filter(line -> line.startsWith("downloading"))).hasSize(1);
  }

  @Test
  void rejectsAPackageWithAnotherChecksumAndLeavesNothing() throws IOException {
    NpmPackage other = new NpmPackage("small", "1.0.0", NpmPackage.CHDB_LINUX_X64.integrity());
    Path npm = client(copy);

    assertThatThrownBy(() -> other.fetch(cache, npm, line -> {}))
        .isInstanceOf(StandaloneException.class)
        .hasMessageContaining("small@1.0.0")
        .hasMessageContaining("checksum");

    assertThat(directories()).isEmpty();
  }

  @Test
  void triesAgainWhenTheRegistryFailsOnce() throws IOException {
    Path npm = client("[ -e tried ] || { touch tried; exit 1; }\n" + copy);
    List<String> progress = new ArrayList<>();

    assertThat(small.fetch(cache, npm, progress::add).resolve("index.js")).exists();

    assertThat(progress).anyMatch(line -> line.contains("trying again"));
  }

  @Test
  void failsWhenTheRegistryFailsTwiceAndLeavesNothing() throws IOException {
    Path npm = client("echo no route to the registry\nexit 1\n");

    assertThatThrownBy(() -> small.fetch(cache, npm, line -> {}))
        .isInstanceOf(StandaloneException.class)
        .hasMessageContaining("exit code 1")
        .hasMessageContaining("no route to the registry");

    assertThat(directories()).isEmpty();
  }

  @Test
  void rejectsAChecksumOfAnotherKind() {
    assertThatThrownBy(() -> new NpmPackage("a", "1.0.0", "sha1-AAAA"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("sha512");
  }

  private Path client(String body) throws IOException {
    Path file = tools.resolve("npm.sh");
    Files.writeString(file, "#!/bin/sh\n" + body);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  private List<Path> directories() throws IOException {
    try (Stream<Path> entries = Files.list(cache.resolve("npm"))) {
      return entries.toList();
    }
  }
}
