package dev.hookline.simulator.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.JsonBody;
import dev.hookline.simulator.traffic.PayloadEventTime;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DemoWorkloadTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Instant END = Instant.parse("2026-06-15T12:00:00Z");

  @Test
  void theSameSeedAndEndMakeTheSameDeliveries() {
    assertThat(deliveries(30, 7, END))
        .usingRecursiveFieldByFieldElementComparator()
        .isEqualTo(deliveries(30, 7, END));
  }

  @Test
  void everyDeliveryIsADifferentEventWithAWellFormedBody() throws IOException {
    Set<String> identities = new HashSet<>();
    Set<String> sources = new HashSet<>();
    Set<String> contentTypes = new HashSet<>();
    for (OutgoingDelivery delivery : deliveries(600, 1, END)) {
      identities.add(delivery.identity().toString());
      sources.add(delivery.source());
      contentTypes.add(delivery.contentType());
      json(delivery);
    }
    assertThat(identities).hasSize(600);
    assertThat(sources).containsExactlyInAnyOrder("github", "jira");
    assertThat(contentTypes).hasSize(2);
  }

  /** Ends on a Monday morning, a Sunday and a Thursday, and with a handful of deliveries. */
  @ParameterizedTest
  @CsvSource({
    "600, 1, 2026-06-15T07:00:00Z",
    "600, 2, 2026-06-14T23:00:00Z",
    "2000, 3, 2026-06-18T16:00:00Z",
    "12000, 4, 2026-06-15T12:00:00Z",
    "1, 5, 2026-06-15T12:00:00Z"
  })
  void hasTheDeliveriesThatWereAskedForAndHalfOfThemAreRecent(int events, long seed, Instant end)
      throws IOException {
    int recent = 0;
    int late = 0;
    for (OutgoingDelivery delivery : deliveries(events, seed, end)) {
      Instant at =
          PayloadEventTime.of(delivery.eventType(), JSON.readTree(json(delivery)))
              .orElse(end.minus(Duration.ofDays(28)));
      Duration age = Duration.between(at, end);
      assertThat(age).isBetween(Duration.ZERO, Duration.ofDays(28));
      recent += age.toDays() < 3 ? 1 : 0;
      late += age.toDays() >= 4 ? 1 : 0;
    }
    if (events > 1) {
      assertThat(recent).isBetween(events / 2, events * 6 / 10);
      assertThat(late).isGreaterThan(events / 10);
    }
  }

  private static byte[] json(OutgoingDelivery delivery) throws IOException {
    return JsonBody.json(
        ContentType.ofHeader(delivery.contentType()).orElseThrow(), delivery.body());
  }

  private static List<OutgoingDelivery> deliveries(int events, long seed, Instant end) {
    DemoWorkload workload =
        new DemoWorkload("acme", events, seed, end, Map.of("github", "secret", "jira", "secret"));
    return Stream.generate(workload::next).limit(events).toList();
  }
}
