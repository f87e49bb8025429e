package dev.hookline.worker;

import dev.hookline.config.ConfigurationPage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class WorkerConfigTest {
  @Test
  void theReferenceListsEverySetting() throws IOException {
    ConfigurationPage.assertDocuments("Worker", WorkerConfig.class);
  }
}
