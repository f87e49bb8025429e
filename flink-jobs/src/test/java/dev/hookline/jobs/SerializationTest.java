package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.jobs.dedup.FirstDelivery;
import dev.hookline.jobs.metrics.Contribution;
import dev.hookline.jobs.metrics.HourTotals;
import dev.hookline.jobs.metrics.PersonHour;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EventEncoder;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.provider.Metric;
import dev.hookline.provider.NormalizedEvent;
import java.io.IOException;
import java.util.Map;
import org.apache.flink.api.common.serialization.SerializerConfigImpl;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.core.memory.DataInputDeserializer;
import org.apache.flink.core.memory.DataOutputSerializer;
import org.apache.flink.types.PojoTestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SerializationTest {

  @ParameterizedTest
  @ValueSource(
      classes = {
        KafkaRecord.class,
        EncodedEvent.class,
        Contribution.class,
        HourTotals.class,
        PersonHour.class,
        FirstDelivery.class,
        Reject.class
      })
  void everyStreamAndStateTypeIsSerializedAsAPojoWithoutKryo(Class<?> type) {
    PojoTestUtils.assertSerializedAsPojoWithoutKryo(type);
  }

  @Test
  void aKafkaRecordRoundTrips() throws IOException {
    KafkaRecord kafkaRecord = TestEvent.event("a").kafkaRecord();
    KafkaRecord copy = roundTrip(kafkaRecord, KafkaRecord.class);
    assertThat(copy.origin()).isEqualTo(kafkaRecord.origin());
    assertThat(copy.wire().value()).isEqualTo(kafkaRecord.wire().value());
    assertThat(copy.wire().key()).isEqualTo(kafkaRecord.wire().key());
    assertThat(copy.wire().headers())
        .containsExactlyInAnyOrderEntriesOf(kafkaRecord.wire().headers());
  }

  @Test
  void anEncodedEventRoundTripsWithItsObjects() throws IOException {
    for (NormalizedEvent event : ObjectSinkTest.EVENTS) {
      EncodedEvent encoded = new EventEncoder(/* hourlyActivity= */ true).encode(event);
      assertThat(roundTrip(encoded, EncodedEvent.class))
          .usingRecursiveComparison()
          .isEqualTo(encoded);
    }
  }

  @Test
  void aRejectWithoutARecordRoundTrips() throws IOException {
    Reject conflict = Reject.ofConflict(TestEvent.event("a").encoded(), "detail");
    Reject bare =
        new Reject(
            conflict.reason(), "d", conflict.topic(), "id", 1, 2, conflict.metadata(), null, 0);
    assertThat(roundTrip(bare, Reject.class)).isEqualTo(bare);
  }

  @Test
  void aContributionAndTotalsRoundTrip() throws IOException {
    Contribution contribution = Contribution.of(TestEvent.event("a").normalized());
    assertThat(roundTrip(contribution, Contribution.class)).isEqualTo(contribution);
    HourTotals totals = HourTotals.NONE.plus(Map.of(Metric.PR_MERGED, 1L, Metric.REVIEWS, 2L));
    assertThat(roundTrip(totals, HourTotals.class)).isEqualTo(totals);
  }

  private static <T> T roundTrip(T value, Class<T> type) throws IOException {
    TypeSerializer<T> serializer =
        TypeInformation.of(type).createSerializer(new SerializerConfigImpl());
    DataOutputSerializer out = new DataOutputSerializer(256);
    serializer.serialize(value, out);
    return serializer.deserialize(new DataInputDeserializer(out.getCopyOfBuffer()));
  }
}
