package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.jobs.objects.ObjectTypeInfo;
import dev.hookline.model.Account;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.Metric;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.NormalizedEvent.EventTime;
import dev.hookline.provider.NormalizedEvent.Payload;
import dev.hookline.provider.NormalizedEvent.Receipt;
import dev.hookline.provider.NormalizedEvent.Subject;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.junit.jupiter.api.Test;

class NormalizedEventTest {

  private static final NormalizedEvent EVENT =
      new NormalizedEvent(
          new EventIdentity("acme", "github", "guid"),
          new Receipt("pull_request", "d", "h", Instant.ofEpochMilli(2_000), "0".repeat(64), 1, 7),
          new Subject("closed", 5, "o/r", new Actor("9", "ada", ActorKind.HUMAN), "pull_request:1"),
          new EventTime(
              Instant.ofEpochMilli(1_000),
              Instant.ofEpochMilli(1_000),
              EventTimeSource.PAYLOAD,
              false),
          new Credit("9", "ada", Map.of(Metric.PR_MERGED, 1L, Metric.PR_OPENED, 2L)),
          Payload.of(new byte[] {'{', '}'}, ContentType.JSON),
          List.of(-1L, 2L),
          List.of(
              new Account(new Origin("acme", "github", "guid", 3), "9", "ada", "human"),
              new Repository(new Origin("acme", "github", "guid", 4), 5, "o/r", "main")));

  @Test
  void roundTripsWithItsObjectsWithoutKryo() throws IOException {
    assertThat(roundTrip(EVENT)).isEqualTo(EVENT);
    assertThat(roundTrip(EVENT).credit().contributions().keySet())
        .containsExactly(Metric.PR_OPENED, Metric.PR_MERGED);
  }

  @Test
  void omitsABodyOverTheLimit() throws IOException {
    Payload large = Payload.of(new byte[Payload.MAX_STORED_BYTES + 1], ContentType.JSON);
    NormalizedEvent event =
        new NormalizedEvent(
            EVENT.identity(),
            EVENT.receipt(),
            EVENT.subject(),
            EVENT.time(),
            Credit.NOTHING,
            large,
            List.of(),
            List.of());
    assertThat(roundTrip(event)).isEqualTo(event);
    assertThat(roundTrip(event).payload().body()).isNull();
    assertThat(large.size()).isEqualTo(Payload.MAX_STORED_BYTES + 1);
  }

  private static NormalizedEvent roundTrip(NormalizedEvent event) throws IOException {
    SerializerConfigImpl config = new SerializerConfigImpl(WebhookAnalyticsMain.flinkSettings());
    TypeSerializer<NormalizedEvent> serializer = ObjectTypeInfo.event().createSerializer(config);
    DataOutputSerializer out = new DataOutputSerializer(256);
    serializer.serialize(event, out);
    return serializer.deserialize(new DataInputDeserializer(out.getCopyOfBuffer()));
  }
}
