package dev.hookline.reconciler.api;

import dev.hookline.config.ConfigurationPage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ApiConfigTest {
  @Test
  void theReferenceListsEverySetting() throws IOException {
    ConfigurationPage.assertDocuments("Senders' APIs", ApiConfig.class);
  }
}
