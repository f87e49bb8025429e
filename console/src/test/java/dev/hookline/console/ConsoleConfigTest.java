package dev.hookline.console;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.ConfigurationPage;
import dev.hookline.config.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleConfigTest {
  @Test
  void theReferenceListsEverySetting() throws IOException {
    ConfigurationPage.assertDocuments("Console", ConsoleConfig.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"proxy", "cafe", "0.0.0.0/0", "::/0", "10.0.0.1/33", "10.0.0.1/8", "*"})
  void aProxyIsAnAddressOrARange(String proxy) {
    Map<String, ?> values = Map.of("proxies", List.of("::1", "10.1.2.0/28", proxy));
    assertThatThrownBy(() -> Settings.of(SignOnConfig.class, values))
        .hasMessageContaining("proxies[2]: must be the proxy's IP address");
  }
}
