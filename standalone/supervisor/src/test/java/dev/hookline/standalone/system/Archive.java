package dev.hookline.standalone.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The release archive as a user might install it: unpacked into a path with a space, and called
 * through a symbolic link.
 *
 * @param files all paths in the directory right after it was assembled
 */
record Archive(Path directory, Path command, List<Path> files) {

  /** Empties the parent directory, and assembles the archive's files in it. */
  static Archive assemble(Path parent) throws IOException {
    TestDirectories.empty(parent);
    Path directory = parent.resolve("my tools");
    Path script = Checkout.root().resolve("standalone/archive/assemble");
    CommandOutput output =
        CommandOutput.of(
            parent,
            Duration.ofMinutes(5),
            List.of(script.toString(), directory.toString(), "--pipeline"));
    assertThat(output.exitCode()).as(output.text()).isZero();
    Path link =
        Files.createSymbolicLink(parent.resolve("hookline"), Path.of("my tools/bin/hookline"));
    return new Archive(directory, link, list(directory));
  }

  /** Asserts that the archive has the expected files, and that running it has not added any. */
  void assertCompleteAndUnchanged() throws IOException {
    assertThat(list(directory)).isEqualTo(files);
    assertThat(files)
        .extracting(file -> file.getFileName().toString())
        .contains("LICENSE", "NOTICE", "README.txt", "local.md")
        .filteredOn(name -> name.endsWith(".jar"))
        .noneMatch(name -> name.matches("(test-support|chaos|bench|junit|assertj).*|.*-tests.jar"));
    assertThat(directory.resolve("share/bash-completion/completions/hookline"))
        .content()
        .contains("_picocli_hookline_up", "--detach", "_picocli_hookline_demo");
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> tree = Files.walk(directory)) {
      return tree.sorted().toList();
    }
  }
}
