package dev.hookline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

@Tag("bulk")
class LazyLogProviderTest {
  public static void main(String[] arguments) {
    Logger log = LoggerFactory.getLogger("library");
    log.info("routine");
    System.out.println("before the warning");
    log.warn("{} is slow", "Kafka");
  }

  @Test
  void theFirstWarningStartsLog4jAndIsPrinted(@TempDir Path directory) {
    List<String> command =
        List.of(
            Jvm.JAVA.toString(),
            "-Xlog:class+load",
            "-Dslf4j.provider=" + LazyLogProvider.class.getName(),
            // Other modules' settings may be on the class path too.
            "-Dlog4j2.configurationFile="
                + Checkout.root().resolve("cli/src/main/resources/log4j2.properties"),
            "-cp",
            System.getProperty("java.class.path"),
            getClass().getName());
    String output = CommandOutput.of(directory, Duration.ofMinutes(5), command).text();
    assertThat(output).contains("Kafka is slow").doesNotContain("routine");
    assertThat(output.indexOf("log4j.LogManager"))
        .isGreaterThan(output.indexOf("before the warning"));
  }
}
