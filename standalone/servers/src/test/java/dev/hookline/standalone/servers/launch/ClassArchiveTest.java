package dev.hookline.standalone.servers.launch;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks both users of an archive: the stack, and the launcher script with a real JVM. */
@Tag("bulk")
class ClassArchiveTest {
  private static final String MAIN =
      """
      package dev.hookline.cli;
      public class HooklineMain {
        public static void main(String[] arguments) {
          System.out.print("done");
        }
      }
      """;

  @TempDir private Path directory;
  private Path lib;
  private Path archives;
  private ClassArchive archive;
  private Path file;

  @BeforeEach
  void installAndBuild() throws IOException {
    directory = directory.toRealPath();
    lib = Files.createDirectories(directory.resolve("lib/standalone"));
    archives = directory.resolve("archives");
    Files.copy(
        Path.of(System.getProperty("hookline.root", "../.."), "hookline"),
        Files.createDirectory(directory.resolve("bin")).resolve("hookline"),
        COPY_ATTRIBUTES);
    Path source = Files.writeString(directory.resolve("HooklineMain.java"), MAIN);
    ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString());
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(lib.resolve("a.jar")))) {
      jar.putNextEntry(new JarEntry("dev/hookline/cli/HooklineMain.class"));
      Files.copy(directory.resolve("HooklineMain.class"), jar);
    }
    archive = new ClassArchive(lib, archives.toString());
    // Newer JVMs number the classes of each list, and a killed process leaves half a line.
    record("java/lang/Object id: 0\n@lambda-pr");
    record("dev/hookline/cli/HooklineMain id: 0\n");
    archive.build();
    file = Path.of(archive.options().get(0).replace("-XX:SharedArchiveFile=", ""));
    assertUsed();
  }

  @Test
  void aStaleArchiveIsIgnored() throws IOException {
    Files.setLastModifiedTime(lib.resolve("a.jar"), FileTime.fromMillis(0));
    assertIgnored();
  }

  @Test
  void aDamagedArchiveIsIgnoredAndBuiltAgain() throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    Files.delete(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
    assertIgnored();

    Arrays.fill(bytes, bytes.length / 4, bytes.length / 2, (byte) 7);
    Files.write(file, bytes);
    assertIgnored();

    record("dev/hookline/cli/HooklineMain\n");
    archive.build();
    assertUsed();
  }

  @Test
  void anArchiveThatOthersCanReplaceIsIgnored() throws IOException {
    for (Path path : List.of(file, file.getParent(), archives)) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx---rwx"));
      assertIgnored();
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
    }
    assertUsed();
  }

  @Test
  void anArchiveOfAnotherUserIsIgnored() throws IOException {
    assumeTrue(Files.getAttribute(file, "unix:uid").equals(0), "only root can give a file away");
    for (Path path : List.of(file, archives)) {
      Files.setAttribute(path, "unix:uid", 65534);
      assertIgnored();
      Files.setAttribute(path, "unix:uid", 0);
    }
  }

  @Test
  void aFailedBuildLeavesNoRecordingsAndOnlyTheNewestArchives() throws IOException {
    for (int i = 0; i < 20; i++) {
      Path old = Files.createDirectory(archives.resolve(i + ".cds"));
      Files.setLastModifiedTime(old, FileTime.fromMillis(i));
    }
    Files.delete(file);
    record("@no-such-tag\n");
    archive.build();
    assertThat(archive.recordings()).isEmpty();
    assertThat(archives.toFile().list()).hasSize(12).contains("19.cds");
    assertIgnored();
  }

  private void record(String classes) throws IOException {
    Files.writeString(
        Path.of(archive.options().get(0).replace("-XX:DumpLoadedClassList=", "")), classes);
  }

  private void assertUsed() throws IOException {
    assertThat(archive.options()).contains("-XX:SharedArchiveFile=" + file);
    assertThat(launch()).contains("HooklineMain source: shared objects file");
  }

  private void assertIgnored() throws IOException {
    assertThat(archive.options()).noneMatch(option -> option.contains("SharedArchiveFile"));
    assertThat(launch()).contains("HooklineMain source: file:");
  }

  /** Runs the launcher, which must add no output, and returns where each class came from. */
  private String launch() throws IOException {
    String logging = "-Xlog:class+load:file=loaded.txt";
    List<String> command =
        List.of(
            "env",
            "JAVA_HOME=" + System.getProperty("java.home"),
            "JAVA_TOOL_OPTIONS=" + logging,
            "HOOKLINE_CLASS_ARCHIVES=" + archives,
            "bin/hookline");
    assertThat(CommandOutput.of(directory, Duration.ofMinutes(5), command))
        .isEqualTo(new CommandOutput(0, "Picked up JAVA_TOOL_OPTIONS: " + logging + "\ndone"));
    return Files.readString(directory.resolve("loaded.txt"));
  }
}
