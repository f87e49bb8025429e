package dev.hookline.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the {@code hookline} launcher script in a temporary checkout, with stub programs that
 * record their calls. As on older macOS, the PATH has neither flock nor {@code readlink -f}.
 */
@Tag("bulk")
class ScriptTest {

  private static final List<String> TOOLS =
      List.of(
          "bash", "env", "dirname", "uname", "sed", "grep", "find", "touch", "mkdir", "rm", "sleep",
          "tail", "cat", "ln", "rmdir", "kill");

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path directory;
  private Path root;
  private Path bin;
  private Path calls;

  private record Run(int exitCode, String out, String err) {}

  @BeforeEach
  void prepare() throws Exception {
    directory = directory.resolve("with space");
    root = Files.createDirectories(directory.resolve("checkout"));
    bin = Files.createDirectories(directory.resolve("bin"));
    calls = directory.resolve("calls");
    Files.createDirectories(root.resolve("cli/src/main"));
    Files.writeString(root.resolve("pom.xml"), "<project/>");
    Files.createDirectories(root.resolve("dev/lint"));
    for (String script : List.of("hookline", "dev/checkout-commands", "dev/run-tests")) {
      Files.copy(
          Checkout.root().resolve(script),
          root.resolve(script),
          StandardCopyOption.COPY_ATTRIBUTES);
    }
    for (String tool : TOOLS) {
      Path real = Path.of("/usr/bin", tool);
      program(tool, "exec " + (Files.exists(real) ? "/usr/bin/" : "/bin/") + tool + " \"$@\"\n");
    }
    program(
        "java",
        """
        if [ "$1" = -XshowSettings:properties ]; then
          echo "    java.specification.version = ${FAKE_JAVA:-25}" >&2
          echo "    sun.jnu.encoding = ${FAKE_ENCODING:-UTF-8}" >&2
        else
          echo "java locale=$LC_ALL home=$HOOKLINE_HOME servers=$HOOKLINE_JVM_OPTIONS $*" >>CALLS
          exit ${FAKE_EXIT:-0}
        fi
        """);
    program("readlink", "[[ $1 != -* ]] && exec /usr/bin/readlink \"$1\"\n");
    program("javac", "");
    program("../checkout/dev/lint/run", "exit ${FAKE_LINT:-0}\n");
    program("node", "echo v${FAKE_NODE:-26.0.0}\n");
    program("npm", "");
    program(
        "mvn",
        """
        echo "mvn $*" >>CALLS
        echo "[INFO] Building cli 0.1.0 [8/8]"
        [ -z "${FAKE_HOLD:-}" ] || read -r -t 60 <>"$FAKE_HOLD"
        if [ -n "${FAKE_FAILURE:-}" ]; then
          echo "[ERROR] $FAKE_FAILURE"
          exit 1
        fi
        mkdir -p target/dist/lib/cli
        exit ${FAKE_EXIT:-0}
        """);
  }

  private void program(String name, String text) throws IOException {
    Path file = bin.resolve(name);
    Files.writeString(file, "#!/bin/bash\n" + text.replace("CALLS", "\"" + calls + "\""));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private ProcessBuilder script(String... arguments) throws IOException {
    ProcessBuilder builder = new ProcessBuilder();
    builder.command().add(root.resolve("hookline").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().put("PATH", bin.toString());
    builder.environment().put("HOME", directory.toString());
    builder.redirectOutput(Files.createTempFile(directory, "out", "").toFile());
    builder.redirectError(Files.createTempFile(directory, "err", "").toFile());
    return builder;
  }

  private static Run finish(ProcessBuilder builder, Process process) throws Exception {
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("the script ends").isTrue();
    return new Run(
        process.exitValue(),
        Files.readString(builder.redirectOutput().file().toPath()),
        Files.readString(builder.redirectError().file().toPath()));
  }

  private Run run(ProcessBuilder builder) throws Exception {
    return finish(builder, builder.start());
  }

  private List<String> calls() throws IOException {
    return Files.exists(calls)
        ? Files.readAllLines(calls, StandardCharsets.UTF_8).stream()
            .map(line -> line.substring(0, line.indexOf(' ')))
            .toList()
        : List.of();
  }

  @Test
  void onlyTheFirstUseBuilds() throws Exception {
    Run first = run(script("status", "--json"));
    assertThat(first.exitCode()).isZero();
    assertThat(first.out()).isEmpty();
    assertThat(first.err()).contains("hookline: building: first use", "hookline: built in");
    Run second = run(script("status"));
    assertThat(second.err()).isEmpty();
    assertThat(calls()).containsExactly("mvn", "java", "java");
    assertThat(Files.readString(calls)).contains("HooklineMain status --json");
  }

  @Test
  void aSourceThatIsNewerThanTheBuildIsBuiltAgain() throws Exception {
    run(script("status"));
    Path source = Files.writeString(root.resolve("cli/src/main/A.java"), "class A {}");
    Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(1)));
    assertThat(run(script("status")).err()).contains("sources are newer");
    assertThat(calls()).containsExactly("mvn", "java", "mvn", "java");
  }

  @Test
  void aDeletedModuleLeavesNoJarInTheBuild() throws Exception {
    Path pom = Files.createFile(Files.createDirectory(root.resolve("extra")).resolve("pom.xml"));
    run(script("status"));
    Path lib = Files.createDirectories(root.resolve("target/dist/lib/worker"));
    Path jar = Files.createFile(lib.resolve("extra.jar"));

    Files.delete(pom);
    run(script("status"));

    assertThat(calls()).containsExactly("mvn", "java", "mvn", "java");
    assertThat(jar).doesNotExist();
  }

  @Test
  void aFailedBuildShowsItsErrorsAndRunsNothing() throws Exception {
    ProcessBuilder builder = script("status");
    builder.environment().put("FAKE_FAILURE", "A.java:[1,1] ';' expected");
    Run failed = run(builder);
    assertThat(failed.exitCode()).isEqualTo(2);
    assertThat(failed.err()).contains("';' expected", "the build failed", "build.log");
    assertThat(calls()).containsExactly("mvn");
    assertThat(run(script("status")).exitCode()).isZero();
  }

  @Test
  void twoFirstUsesAtOnceBuildOnce() throws Exception {
    assertTwoFirstUsesBuildOnce();
  }

  private void assertTwoFirstUsesBuildOnce() throws Exception {
    ProcessBuilder firstScript = script("status");
    ProcessBuilder two = script("status");
    Process first = firstScript.start();
    Process second = two.start();
    assertThat(finish(firstScript, first).exitCode()).isZero();
    assertThat(finish(two, second).exitCode()).isZero();
    assertThat(calls()).containsOnlyOnce("mvn").filteredOn("java"::equals).hasSize(2);
  }

  @Test
  void aSecondBuildWaitsForTheFirst() throws Exception {
    Path pipe = root.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    ProcessBuilder firstScript = script("status");
    firstScript.environment().put("FAKE_HOLD", pipe.toString());
    Process first = firstScript.start();
    await().atMost(TIMEOUT).until(() -> calls().contains("mvn"));
    ProcessBuilder two = script("status");
    Process second = two.start();
    Path errors = two.redirectError().file().toPath();
    await().atMost(TIMEOUT).until(() -> Files.readString(errors).contains("waiting for another"));
    assertThat(calls()).containsExactly("mvn");
    Files.writeString(pipe, "continue\n");
    assertThat(finish(firstScript, first).exitCode()).isZero();
    assertThat(finish(two, second).exitCode()).isZero();
    assertThat(calls()).containsExactly("mvn", "java", "java");
  }

  @Test
  void theLockOfADeadProcessIsTakenOverByOneBuild() throws Exception {
    Process dead = new ProcessBuilder("true").start();
    dead.waitFor();
    Path lock = Files.createDirectories(root.resolve("target")).resolve(".build.pid");
    Files.createSymbolicLink(lock, Path.of(Long.toString(dead.pid())));
    assertTwoFirstUsesBuildOnce();
    assertThat(Files.isSymbolicLink(lock)).isFalse();
  }

  @Test
  void aDeletedSourceCausesABuild() throws Exception {
    Path source = Files.createFile(root.resolve("cli/src/main/panel.sql"));
    run(script("status"));
    Files.delete(source);
    assertThat(run(script("status")).err()).contains("sources are newer");
  }

  @Test
  void aBuildRemovesTheCopyOfADeletedResourceAndItsJar() throws Exception {
    Files.createFile(
        Files.createDirectory(root.resolve("cli/src/main/resources")).resolve("kept.sql"));
    Path classes = Files.createDirectories(root.resolve("cli/target/classes"));
    for (String file : List.of("kept.sql", "moved.sql", "A.class", "../cli.jar")) {
      Files.createFile(classes.resolve(file));
    }
    run(script("status"));
    assertThat(classes.toFile().list()).containsExactlyInAnyOrder("kept.sql", "A.class");
    assertThat(root.resolve("cli/target/cli.jar")).doesNotExist();
  }

  @Test
  void theWrapperBuildsWhereMavenIsMissing() throws Exception {
    Files.move(bin.resolve("mvn"), root.resolve("mvnw"));
    assertThat(run(script("status")).err()).contains("using ./mvnw", "built in");
    assertThat(calls()).containsExactly("mvn", "java");
  }

  @Test
  void aLintFindingFailsTheLongTierBeforeMavenStarts() throws Exception {
    ProcessBuilder builder = script("test", "--long");
    builder.environment().put("FAKE_LINT", "1");
    assertThat(run(builder).exitCode()).isEqualTo(1);
    assertThat(calls()).isEmpty();
  }

  @Test
  void returnsTheCommandsExitCode() throws Exception {
    run(script("status"));
    ProcessBuilder builder = script("audit");
    builder.environment().put("FAKE_EXIT", "1");
    assertThat(run(builder).exitCode()).isEqualTo(1);
  }

  @Test
  void onlyShortCommandsRunWithoutTheOptimizingCompiler() throws Exception {
    for (String command : List.of("status", "query SELECT", "help audit", "demo")) {
      assertThat(callOfJava(command.split(" "))).as(command).contains("-XX:TieredStopAtLevel=1");
    }
    for (String command :
        List.of(
            "audit",
            "--verbose audit --json",
            "rebuild",
            "recover",
            "erase ada",
            "bench",
            "chaos")) {
      assertThat(callOfJava(command.split(" "))).as(command).doesNotContain("TieredStopAtLevel=1");
    }
  }

  @Test
  void onlyTheServersOfDemoAndChaosKeepTheQuickStart() throws Exception {
    for (String command : List.of("up", "connect", "bench")) {
      assertThat(callOfJava(command)).contains("servers=-XX:TieredStopAtLevel=4 ");
    }
    assertThat(callOfJava("demo")).contains("servers= ");
    assertThat(callOfJava("chaos")).contains("servers= ");
  }

  @Test
  void inAnArchiveItNeedsOnlyJavaAndKeepsTheDataOutside() throws Exception {
    Path archive = directory.resolve("archive");
    Files.createDirectories(archive.resolve("lib/standalone"));
    Path launcher = Files.createDirectory(archive.resolve("bin")).resolve("hookline");
    Files.move(root.resolve("hookline"), launcher);
    Files.createSymbolicLink(root.resolve("hookline"), launcher);
    for (String tool : List.of("mvn", "javac", "node", "npm")) {
      Files.delete(bin.resolve(tool));
    }
    assertThat(callOfJava("up"))
        .contains("home=" + directory.resolve(".local/share/hookline"))
        .contains("-cp " + archive.toRealPath() + "/lib/standalone/*");
    assertThat(callOfJava("test")).endsWith("HooklineMain test");
  }

  @Test
  void benchAndChaosHaveMainsAndJarsOfTheirOwn() throws Exception {
    assertThat(callOfJava("chaos", "--seed", "1"))
        .endsWith("/lib/chaos/* dev.hookline.chaos.ChaosMain --seed 1");
    assertThat(callOfJava("bench", "a b"))
        .endsWith("/lib/bench/* dev.hookline.bench.BenchMain a b");
  }

  private String callOfJava(String... arguments) throws Exception {
    assertThat(run(script(arguments)).exitCode()).isZero();
    List<String> lines = Files.readAllLines(calls);
    return lines.get(lines.size() - 1);
  }

  @Test
  void aMissingToolIsReportedInOneLine() throws Exception {
    Files.delete(bin.resolve("npm"));
    assertMissing(run(script("up")), "npm is missing");
    Files.delete(bin.resolve("node"));
    assertMissing(run(script("demo")), "node is missing");
    Files.delete(bin.resolve("javac"));
    assertMissing(run(script("status")), "javac is missing");
    assertMissing(run(script("test")), "javac is missing");
    Files.delete(bin.resolve("java"));
    assertMissing(run(script("status")), "java is missing");
    assertThat(calls()).isEmpty();
  }

  @Test
  void anOldNodeVersionIsReported() throws Exception {
    ProcessBuilder builder = script("demo");
    builder.environment().put("FAKE_NODE", "18.20.4");
    assertMissing(run(builder), bin.resolve("node") + " is version 18.20.4");
  }

  @Test
  void anOldJavaVersionIsReported() throws Exception {
    for (String version : List.of("1.8", "9", "17", "21", "24")) {
      ProcessBuilder builder = script("status");
      builder.environment().put("FAKE_JAVA", version);
      assertMissing(run(builder), bin.resolve("java") + " is version " + version);
    }
  }

  @Test
  void onlyAnAsciiLocaleIsReplaced() throws Exception {
    assertThat(callOfJava("status")).contains("locale= ");
    ProcessBuilder builder = script("status");
    builder.environment().put("FAKE_ENCODING", "ANSI_X3.4-1968");
    run(builder);
    assertThat(calls).content().contains("locale=C.UTF-8 ");
  }

  @Test
  void anotherPlatformIsPointedToContainers() throws Exception {
    Files.delete(bin.resolve("uname"));
    program("uname", "if [ \"$1\" = -s ]; then echo Darwin; else echo arm64; fi\n");
    assertMissing(
        run(script("up")), "Darwin-arm64: run the parts as containers (docs/install/compose.md)");
  }

  @Test
  void findsItsRootThroughASymlinkFromAnyDirectory() throws Exception {
    Path relative = Files.createSymbolicLink(bin.resolve("link"), Path.of("../checkout/hookline"));
    Path link = Files.createSymbolicLink(directory.resolve("link"), relative);
    ProcessBuilder builder = script("status");
    builder.command().set(0, link.toString());
    builder.directory(Path.of("/").toFile());
    assertThat(run(builder).exitCode()).isZero();
    assertThat(Files.readString(calls)).contains("-Dhookline.root=" + root.toRealPath());
  }

  private static void assertMissing(Run run, String message) {
    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.out()).isEmpty();
    assertThat(run.err().lines().toList())
        .singleElement()
        .asString()
        .startsWith("hookline: ")
        .contains(message);
  }
}
