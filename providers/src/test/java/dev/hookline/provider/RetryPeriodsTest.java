package dev.hookline.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.Settings;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RetryPeriodsTest {

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\|[^|]+\\| ([^|]+) \\| `([a-z-]+): (\\w+)` \\|");

  private static final Pattern PERIOD =
      Pattern.compile("^for (?:about )?(\\d+) (?:to \\d+ )?(s|min|h|d)");

  @Test
  void theManualStatesThePeriodsThatHooklineUses() throws IOException {
    Map<String, String> documented = new HashMap<>();
    Matcher row =
        ROW.matcher(Files.readString(Checkout.root().resolve("docs/reference/retries.md")));
    while (row.find()) {
      String source =
          Providers.all().containsKey(row.group(2)) ? row.group(2) : "custom-" + row.group(2);
      assertThat(Providers.find(source).flatMap(RetryPeriods::of))
          .as(source)
          .contains(RetryPeriods.parse(row.group(3)));
      Matcher period = PERIOD.matcher(row.group(1));
      if (period.find()) {
        assertThat(row.group(3)).as(source).isEqualTo(period.group(1) + period.group(2));
      } else if (row.group(1).startsWith("never")) {
        assertThat(row.group(3)).as(source).isEqualTo("never");
      }
      documented.put(source, row.group(3));
    }

    Map<String, String> shipped = new HashMap<>(CustomSources.retriesFor());
    shipped.values().removeIf("forever"::equals);
    assertThat(documented).isEqualTo(shipped);
  }

  @Test
  void aDescriptionStatesItsPeriodOrChangesTheShippedOne() {
    assertThat(of("custom-shop", Map.of("signature", "token"))).isEmpty();
    assertThat(of("custom-shop", Map.of("signature", "token", "retriesFor", "4h")))
        .contains(Duration.ofHours(4));
    assertThat(of("custom-stripe", Map.of("signature", "token"))).contains(Duration.ofDays(3));
    assertThat(of("custom-slack", Map.of("retriesFor", "24h"))).contains(Duration.ofDays(1));
    assertThatThrownBy(() -> of("custom-slack", Map.of("retriesFor", "a while")))
        .hasMessageContainingAll("retriesFor", "4h", "a while");
  }

  private static Optional<Duration> of(String source, Map<String, String> keys) {
    SourceDescription written = Settings.of(SourceDescription.class, keys);
    return RetryPeriods.of(new CustomProvider(source, CustomSources.resolve(source, written)));
  }
}
