package dev.hookline.testsupport.report;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs {@code ./hookline test} with the real launcher, in a checkout with one small module. Maven
 * and the linters are stubs.
 */
@Tag("bulk")
class TestCommandTest {
  private static final Path ROOT =
      Path.of(System.getProperty("hookline.root", "../..")).toAbsolutePath();
  private static final String TESTS =
      """
      package dev.hookline.shop;
      import java.io.File;
      import net.jqwik.api.ForAll;
      import net.jqwik.api.Property;
      import org.junit.jupiter.api.*;

      class CartTest {
        @Test void adds() { Assertions.assertEquals(0, Integer.getInteger("items", 0), "items"); }
        @Test void survives() { if (Boolean.getBoolean("exit")) Runtime.getRuntime().halt(0); }
      }
      class TaxTest {
        @Property(seed = "42", tries = 5)
        boolean rounds(@ForAll int price) { return !Boolean.getBoolean("hookline.containers"); }
      }
      class PaymentTest {
        @BeforeAll static void needsABank() { Assumptions.assumeTrue(false, "no bank"); }
        @Test void pays() {}
        @Test void refunds() {}
      }
      @Tag("core") class CheckoutIT {
        @Test void counts(TestReporter reporter) { reporter.publishEntry("headline", "1 order"); }
      }
      class ShippingIT {
        static boolean isFirstRun;
        @BeforeAll static void start() throws Exception {
          isFirstRun = new File(System.getProperty("java.io.tmpdir"), "ran").createNewFile();
        }
        @Test void ships() {
          Assertions.assertFalse(isFirstRun);
          Assumptions.assumeFalse(Boolean.getBoolean("skip"));
        }
        @AfterAll static void stop() {
          if (isFirstRun && Boolean.getBoolean("crash")) Runtime.getRuntime().halt(1);
        }
      }
      class StockTest {
        @Tag("bulk") static class Shelf { @Test @DisplayName("\\ud800") void counts() {} }
      }
      class EmptyTest {}
      """;

  @TempDir private static Path checkout;

  private record Run(int exitCode, String output) {}

  @BeforeAll
  static void prepare() throws IOException {
    write("pom.xml", "<module>apps/shop</module>\n");
    write("apps/shop/pom.xml", "");
    for (String stub : List.of("bin/mvn", "bin/chromedriver", "dev/lint/run")) {
      Path script = write(stub, "#!/bin/sh\necho \"${0##*/} $*\" >>calls\n");
      assertThat(script.toFile().setExecutable(true)).isTrue();
    }
    for (String file :
        List.of("hookline", "dev/checkout-commands", "dev/run-tests", "dev/test-jvm.options")) {
      Files.copy(ROOT.resolve(file), checkout.resolve(file), COPY_ATTRIBUTES);
    }
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(":"))
            .filter(
                Pattern.compile(
                        "org/junit/(platform|jupiter)|opentest4j|apiguardian|jqwik|jackson/core")
                    .asPredicate())
            .collect(joining(":"));
    write("apps/shop/target/test.classpath", classPath);
    write(
        "dev/test-support/target/test.classpath",
        ROOT + "/dev/test-support/target/classes:" + classPath);
    write("apps/shop/src/test/java/EmptyTest.java", "class EmptyTest {}");
    String source = write("apps/shop/src/test/java/CheckoutIT.java", TESTS).toString();
    String classes = checkout + "/compiled";
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", classPath, "-d", classes, source))
        .isZero();
    Files.writeString(
        checkout.resolve("bin/mvn"),
        "cp -RT compiled apps/shop/target/test-classes\n",
        StandardOpenOption.APPEND);
  }

  @Test
  void theFirstTierRunsTheTestsWithoutAServerAndTheCoreTests() throws Exception {
    Run run = test();
    assertThat(run.output())
        .contains("  1 order\n", "2  no bank (PaymentTest)", "s  CheckoutIT")
        .endsWith("\n4 passed, 0 failed, 2 skipped\n");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void theLongTierRunsTheChecksAndAllOtherTestsAndRepeatsAFailedClass() throws Exception {
    Files.deleteIfExists(checkout.resolve("target/dist/.checked"));
    Run run = test("--long");
    assertThat(run.output())
        .containsSubsequence("Flaky", "ShippingIT > ships()")
        .endsWith("\n2 passed, 0 failed, 0 skipped\n");
    assertThat(run.exitCode()).isZero();
    assertThat(checkout.resolve("calls"))
        .content()
        .startsWith("run \nmvn ")
        .doesNotContain("-Dfast");

    test("shop");
    assertThat(checkout.resolve("calls"))
        .content()
        .as("the checked build is used again")
        .doesNotContain("mvn");
  }

  /** If the JVM has failed, the failure is also printed at once, before the summary. */
  @ParameterizedTest
  @CsvSource({"-Dskip=true, 1", "-Dcrash=true, 2"})
  @Thorough(except = 1)
  void aRerunHidesNeitherACrashNorAFailureThatItSkips(String option, int times) throws Exception {
    Run run = test("--long", option);
    assertThat(run.output().lines())
        .filteredOn("FAILED ShippingIT > ships()"::equals)
        .hasSize(times);
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void aFailurePrintsItsAssertionItsSeedTheCommandAndTheLog() throws Exception {
    Run run = test("shop", "-Ditems=3", "--containers");
    assertThat(run.output())
        .contains("FAILED CartTest > adds()", "items ==> expected: <0> but was: <3>")
        .contains("./hookline test CartTest -Ditems=3 -Dhookline.containers=true")
        .containsSubsequence("FAILED TaxTest > rounds", "seed 42")
        .contains("full log: " + checkout.toRealPath() + "/target/tests/shop/apps-shop/output.log")
        .endsWith("\n3 passed, 3 failed, 2 skipped\n");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void aJvmThatEndsInATestFailsEvenWithExitCodeZero() throws Exception {
    Run run = test("-Dexit=true");
    assertThat(run.output()).contains("FAILED CartTest > survives()", "The JVM ended unexpectedly");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void aRunWithoutTestsFails() throws Exception {
    Run run = test("EmptyTest");
    assertThat(run.output()).contains("The launcher found no test");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @Test
  void anUnknownModuleIsAnsweredWithTheModules() throws Exception {
    Run run = test("shoq");
    assertThat(run.output()).contains("'shoq' is no test class", "The modules are: apps/shop");
    assertThat(run.exitCode()).isEqualTo(2);
  }

  private static Run test(String... arguments) throws Exception {
    Files.deleteIfExists(checkout.resolve("calls"));
    Path output = Files.createTempFile(checkout, "output", ".txt");
    ProcessBuilder builder = new ProcessBuilder(checkout + "/hookline", "test");
    builder.command().addAll(List.of(arguments));
    builder.environment().put("PATH", checkout + "/bin:" + System.getenv("PATH"));
    builder.directory(checkout.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
    Process process = builder.start();
    assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("the command ends").isTrue();
    return new Run(process.exitValue(), Files.readString(output));
  }

  private static Path write(String path, String text) throws IOException {
    Files.createDirectories(checkout.resolve(path).getParent());
    return Files.writeString(checkout.resolve(path), text);
  }
}
