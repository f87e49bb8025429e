package dev.hookline.standalone.servers.debian;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.MissingPrerequisiteException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DebianPackageTest {
  @TempDir Path cache;

  /** If two threads updated apt's package lists at the same time, the second would fail. */
  @Test
  void severalThreadsShareOneDownload() throws Exception {
    Function<String, Optional<Path>> tools =
        tools(
            script(
                """
                case "$1" in
                  --simulate) echo "Inst program [1] (2 Debian)" ;;
                  download) touch "$2.deb" ;;
                esac
                """));
    Queue<String> progress = new ConcurrentLinkedQueue<>();
    ExecutorService threads = Executors.newFixedThreadPool(3);
    try {
      List<Future<Path>> unpacked = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        unpacked.add(threads.submit(() -> program().unpacked(cache, progress::add, tools)));
      }
      for (Future<Path> root : unpacked) {
        assertThat(root.get(5, TimeUnit.MINUTES).resolve("program.deb")).exists();
      }
    } finally {
      threads.shutdownNow();
    }
    assertThat(progress.stream().filter(line -> line.startsWith("downloading"))).hasSize(1);
  }

  /** Until they are updated, the package lists refer to a file that the mirror has replaced. */
  @Test
  void afterADownloadThatFailsTheListsAreUpdatedAndItIsTriedOnceMore() throws IOException {
    Path apt =
        script(
            """
            for argument; do
              case "$argument" in -oDir::State::Lists=*) lists=${argument#*=} ;; esac
            done
            case "$1" in
              --simulate) echo "Inst program [1] (2 Debian)" ;;
              update) touch "${lists:?only root may update the lists of the system}/updated" ;;
              download)
                if [ ! -e "$lists/updated" ]; then
                  touch half.deb; echo "E: 404 Not Found"; exit 100
                fi
                touch whole.deb ;;
            esac
            """);
    List<String> progress = new ArrayList<>();

    Path root = program().unpacked(cache, progress::add, tools(apt));

    assertThat(root.resolve("whole.deb")).exists();
    assertThat(root.resolve("half.deb")).as("of the first try").doesNotExist();
    assertThat(progress).anyMatch(line -> line.contains("404 Not Found"));
  }

  @Test
  void aDownloadThatFailsTwiceIsOneLineWithTheRemedy() throws IOException {
    Path apt =
        script(
            """
            case "$1" in
              --simulate) echo "Inst program [1] (2 Debian)" ;;
              download) echo "E: 404 Not Found"; exit 100 ;;
            esac
            """);
    assertThatThrownBy(() -> program().unpacked(cache, line -> {}, tools(apt)))
        .isInstanceOf(MissingPrerequisiteException.class)
        .hasMessageContaining("404 Not Found")
        .hasMessageContaining("install program")
        .hasMessageNotContaining("\n");
  }

  private static DebianPackage program() {
    return new DebianPackage("program", "install program");
  }

  /**
   * Returns a PATH lookup with the given apt-get, and a fake dpkg that just copies the package
   * file.
   */
  private Function<String, Optional<Path>> tools(Path apt) throws IOException {
    Path dpkg = script("cp \"$2\" \"$3\"");
    return tool -> Optional.of(tool.equals("dpkg") ? dpkg : apt);
  }

  private Path script(String body) throws IOException {
    Path file = Files.createTempFile(cache, "tool-", ".sh");
    Files.writeString(file, "#!/bin/sh\n" + body);
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }
}
