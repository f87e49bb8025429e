package dev.hookline.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that the documented table of environment variables matches the variables that the sources
 * read.
 */
class EnvironmentPageTest {

  private static final Path ROOT = Checkout.root();
  private static final Pattern VARIABLE = Pattern.compile("HOOKLINE_[A-Z]+(?:_[A-Z]+)*");
  private static final List<String> SOURCES =
      List.of("conf", "hookline", "dev/checkout-commands", "docker-compose.yml", "deploy");

  @Test
  void everyVariableThatIsReadIsDocumentedAndNoOther() throws IOException {
    Set<String> documented = new TreeSet<>();
    List<String> lines =
        new ArrayList<>(Files.readAllLines(ROOT.resolve("docs/reference/configuration.md")));
    Path ofApplication = ROOT.resolve("delivery-metrics/README.md");
    if (Files.exists(ofApplication)) {
      lines.addAll(Files.readAllLines(ofApplication));
    }
    for (String line : lines) {
      if (line.startsWith("| `HOOKLINE_")) {
        Matcher name = VARIABLE.matcher(line.substring(0, line.indexOf(" | ")));
        while (name.find()) {
          documented.add(name.group());
        }
      }
    }
    assertThat(documented).isEqualTo(read());
  }

  private static Set<String> read() throws IOException {
    Set<String> variables = new TreeSet<>();
    List<Path> files = new ArrayList<>(Checkout.filesOfAllModules("src/main"));
    for (String source : SOURCES) {
      try (Stream<Path> tree = Files.walk(ROOT.resolve(source))) {
        tree.filter(Files::isRegularFile).forEach(files::add);
      }
    }
    for (Path file : files) {
      Matcher name = VARIABLE.matcher(Files.readString(file));
      while (name.find()) {
        // The page says once that each variable has a _FILE variant.
        variables.add(name.group().replaceAll("_FILE$", ""));
      }
    }
    for (String component : StackSettings.PORTS) {
      variables.add(LoopbackPort.portVariable(component));
    }
    return variables;
  }
}
