package dev.hookline.standalone.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.JsonBody;
import dev.hookline.provider.Providers;
import dev.hookline.simulator.acme.AcmeHistory;
import dev.hookline.simulator.organisation.Webhook;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DemoWorkloadTest {

  private static final Instant END = Instant.parse("2026-06-15T12:00:00Z");

  private static final List<Webhook> HISTORY =
      new AcmeHistory(LocalDate.of(2026, 6, 15)).until(END);

  @Test
  void everyDeliveryIsADifferentEventWithAWellFormedBody() throws IOException {
    Set<String> identities = new HashSet<>();
    Set<String> sources = new HashSet<>();
    Set<String> contentTypes = new HashSet<>();
    for (OutgoingDelivery delivery : deliveries(HISTORY, 600)) {
      identities.add(delivery.identity().toString());
      sources.add(delivery.source());
      contentTypes.add(delivery.contentType());
      json(delivery);
    }
    assertThat(identities).hasSize(600);
    assertThat(sources).containsExactlyInAnyOrder("github", "jira");
    assertThat(contentTypes).hasSize(2);
  }

  @Test
  void sendsAllThatAreMissingOrElseTheNewest() {
    List<String> ids = HISTORY.stream().map(Webhook::deliveryId).toList();

    assertThat(deliveries(HISTORY, null).stream().map(OutgoingDelivery::deliveryId).toList())
        .isEqualTo(ids);
    assertThat(deliveries(HISTORY, 3))
        .map(OutgoingDelivery::deliveryId)
        .isEqualTo(ids.subList(ids.size() - 3, ids.size()));
  }

  @Test
  void fillsUpWithPingsIfFewAreMissing() {
    List<OutgoingDelivery> deliveries = deliveries(HISTORY.subList(0, 10), null);

    assertThat(deliveries).map(OutgoingDelivery::identity).doesNotHaveDuplicates().hasSize(1000);
    assertThat(deliveries).filteredOn(delivery -> delivery.eventType().equals("ping")).hasSize(990);
  }

  private static byte[] json(OutgoingDelivery delivery) throws IOException {
    return JsonBody.json(
        ContentType.ofHeader(delivery.contentType()).orElseThrow(), delivery.body());
  }

  private static List<OutgoingDelivery> deliveries(
      List<Webhook> missing, @Nullable Integer events) {
    DemoWorkload workload =
        new DemoWorkload(
            missing, events, Map.of("github", "secret", "jira", "secret"), Providers::find);
    return Stream.generate(workload::next).limit(workload.size()).toList();
  }
}
