package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks which timestamps the recount accepts. */
class RecountTimesIT extends RecountedTables {

  @Test
  void timesAreReadInEveryFormThatProvidersWrite() {
    for (String time :
        List.of(
            "\"2024-05-01T10:20:00Z\"",
            "\"2024-05-01T12:20:00+02:00\"",
            "\"2024-05-01T12:20:00+0200\"",
            "\"2024-05-01T10:20:00.123456Z\"",
            "1714558800",
            "\"1714558800\"")) {
      github(PR, MetricPayloads.opened(MetricPayloads.HUMAN, time));
    }
    assertThat(cells()).containsExactly("github 7 2024-05-01T10:00 pr_opened 6");
  }

  @Test
  void anEventWithAMissingOrInvalidTimeIsNotCounted() {
    for (String time :
        List.of(
            "null",
            "\"\"",
            "\"yesterday\"",
            "\"2024-05-01\"",
            "\"2024-05-01T10:20:00\"",
            "\"0001-01-01T00:00:00Z\"",
            "\"1969-12-31T23:59:59Z\"",
            "\"2100-01-01T00:00:00Z\"",
            "-1",
            "4102444800",
            "9223372036854775807",
            "18446744073709551615",
            "true",
            "{}")) {
      github(PR, MetricPayloads.opened(MetricPayloads.HUMAN, time));
    }
    assertThat(cells()).isEmpty();
  }

  @Test
  void theMinAndMaxTimestampsAreCounted() {
    String late = "2099-12-31 23:59:59";
    insert(
        "github",
        PR,
        MetricPayloads.opened(MetricPayloads.HUMAN, "\"1970-01-01T00:00:00Z\""),
        late);
    insert(
        "github",
        PR,
        MetricPayloads.opened(MetricPayloads.HUMAN, "\"2099-12-31T23:59:59.999Z\""),
        late);
    assertThat(cells())
        .containsExactly(
            "github 7 1970-01-01T00:00 pr_opened 1", "github 7 2099-12-31T23:00 pr_opened 1");
  }

  @Test
  void anEventMoreThanADayAfterItsReceiptIsNotCounted() {
    github(PR, MetricPayloads.opened(MetricPayloads.HUMAN, "\"2024-05-02T12:00:00Z\""));
    github(PR, MetricPayloads.opened(MetricPayloads.HUMAN, "\"2024-05-02T12:00:00.001Z\""));
    assertThat(cells()).containsExactly("github 7 2024-05-02T12:00 pr_opened 1");
  }
}
