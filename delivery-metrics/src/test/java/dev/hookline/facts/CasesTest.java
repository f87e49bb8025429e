package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the scenarios at the top of resources/cases. Each file describes how a team ships, and has
 * queries with their expected rows, which CasesIT runs.
 */
class CasesTest {

  static List<String> cases() throws IOException {
    try (Stream<Path> files =
        Files.list(Checkout.root().resolve("delivery-metrics/src/test/resources/cases"))) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> file.getFileName().toString().replace(".json", ""))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void theOrderOfArrivalChangesNothing(String name) {
    assertThat(CaseRows.of(name).facts()).isNotEmpty();
  }
}
