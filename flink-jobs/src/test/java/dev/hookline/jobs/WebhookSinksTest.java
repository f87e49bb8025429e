package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WebhookSinksTest {
  @Test
  void everyMaterializedViewOfHooklineIsStrict() throws IOException {
    List<String> views = new ArrayList<>();
    for (Path file : Checkout.filesOfAllModules("src/main/resources/views")) {
      if (Files.readString(file).contains("CREATE MATERIALIZED VIEW")) {
        views.add(file.getFileName().toString().replace(".sql", ""));
      }
    }

    assertThat(WebhookSinks.STRICT_VIEWS).containsExactlyInAnyOrderElementsOf(views);
  }
}
