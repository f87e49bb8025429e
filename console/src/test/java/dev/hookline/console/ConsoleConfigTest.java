package dev.hookline.console;

import dev.hookline.testsupport.docs.ConfigurationPage;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ConsoleConfigTest {
  @Test
  void theReferenceListsEverySetting() throws IOException {
    ConfigurationPage.assertDocuments("Console", ConsoleConfig.class);
  }
}
