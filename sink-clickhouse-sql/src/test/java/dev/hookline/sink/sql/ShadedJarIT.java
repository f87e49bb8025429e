package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.flink.runtime.util.EnvironmentInformation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the shaded jar in a JVM that has no other library than Flink's. The property {@code
 * flink.versions} lists the versions, with commas. The default is the version of this build.
 */
class ShadedJarIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Path ROOT = Checkout.root();
  private static final Path MODULE = ROOT.resolve("sink-clickhouse-sql");
  private static final Path JAR = MODULE.resolve("target/shaded/sink-clickhouse-sql.jar");

  @TempDir private Path directory;

  static String[] flinkVersions() {
    return System.getProperty("flink.versions", EnvironmentInformation.getVersion()).split(",", -1);
  }

  @Test
  void relocatesEveryClassAndCarriesTheLicenses() throws Exception {
    try (var jar = new ZipFile(JAR.toFile())) {
      List<String> names = jar.stream().map(ZipEntry::getName).toList();

      assertThat(names)
          .filteredOn(name -> name.endsWith(".class") && !name.startsWith("dev/hookline/"))
          .isEmpty();
      assertThat(names)
          .filteredOn(name -> name.startsWith("META-INF/"))
          .contains("META-INF/LICENSE", "META-INF/NOTICE", "META-INF/ASM-LICENSE");
    }
  }

  @ParameterizedTest
  @MethodSource("flinkVersions")
  void writesAppendsAndUpdatesExactlyOnceAcrossAFailover(String version) throws Exception {
    try (var session = new SqlSession(STACK.clickHouse(), "streaming")) {
      session.clickHouse(
          "CREATE TABLE shop.appends (n Int64, ingest_block UUID) ENGINE = MergeTree ORDER BY n"
              + SqlSession.WINDOW);
      session.clickHouse(
          "CREATE TABLE shop.totals (id Int64, total Int64, version UInt64, is_deleted UInt8, ingest_block UUID)"
              + " ENGINE = ReplacingMergeTree(version, is_deleted) ORDER BY (total, id)"
              + SqlSession.WINDOW);

      String output = runJob(version, session.serverOptions());

      assertThat(output)
          .contains("Flink " + version, "LZ4Factory:JNI")
          .containsPattern("restored a checkpoint of [1-9]");
      String numbers = " FROM numbers(" + FailoverJob.ROWS + ")";
      assertThat(session.clickHouse("SELECT n FROM shop.appends ORDER BY n"))
          .isEqualTo(session.clickHouse("SELECT number" + numbers));
      assertThat(
              session.clickHouse("SELECT toString((id, total)) FROM shop.totals FINAL ORDER BY id"))
          .isEqualTo(
              session.clickHouse(
                  "SELECT toString((number % 70 AS id, sum(number)))"
                      + numbers
                      + " GROUP BY id HAVING count() % 2 = 0 ORDER BY id"));
    }
  }

  private String runJob(String version, String serverOptions) throws Exception {
    String table =
        "CREATE TABLE %1$s (%2$s) WITH ('connector' = 'hookline-clickhouse', 'database-name' = 'shop', 'table-name' = '%1$s', %3$s)";
    return run(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "@" + ROOT.resolve("dev/test-jvm.options"),
        "-Djava.io.tmpdir=" + directory,
        "-cp",
        JAR + ":" + fetchFlink(version) + ":" + MODULE.resolve("target/test-classes"),
        FailoverJob.class.getName(),
        table.formatted("appends", "n BIGINT", serverOptions),
        table.formatted(
            "totals", "id BIGINT PRIMARY KEY NOT ENFORCED, total BIGINT", serverOptions),
        """
        EXECUTE STATEMENT SET BEGIN
          INSERT INTO appends SELECT n FROM numbers;
          INSERT INTO totals SELECT n % 70, SUM(n) FROM numbers GROUP BY n % 70 HAVING COUNT(*) % 2 = 0;
        END
        """);
  }

  /** Returns the class path of a version of Flink. */
  private String fetchFlink(String version) throws Exception {
    Path classPath = directory.resolve("classpath");
    String maven = run("sh", "-c", "command -v mvn || echo ./mvnw").strip();
    run(
        maven,
        "--batch-mode",
        "--file=" + MODULE.resolve("src/test/flink/pom.xml"),
        "-Dflink.version=" + version,
        "-Dmdep.outputFile=" + classPath,
        "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath");
    return Files.readString(classPath);
  }

  private String run(String... command) throws Exception {
    Path log = directory.resolve("output.log");
    Process process =
        new ProcessBuilder(command)
            .directory(ROOT.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      boolean ended = process.waitFor(10, TimeUnit.MINUTES);
      String output = Files.readString(log);
      assertThat(ended).as("%s ends in time: %s", command[0], output).isTrue();
      assertThat(process.exitValue()).as("the exit code of %s: %s", command[0], output).isZero();
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
