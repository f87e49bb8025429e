package dev.hookline.jobs.source;

import static dev.hookline.jobs.TestEvent.TIME;
import static dev.hookline.jobs.TestEvent.event;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.Headers;
import dev.hookline.contract.WireRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.eventtime.Watermark;
import org.apache.flink.api.common.eventtime.WatermarkGeneratorSupplier;
import org.apache.flink.api.common.eventtime.WatermarkOutput;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.metrics.groups.UnregisteredMetricsGroup;
import org.apache.flink.util.clock.ManualClock;
import org.apache.flink.util.clock.RelativeClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReceivedAtWatermarksTest {

  private Instant now = TIME.minus(ReceivedAtWatermarks.STARTUP_DELAY);
  private final ReceivedAtWatermarks.Generator generator =
      new ReceivedAtWatermarks.Generator(
          () -> now.toEpochMilli(), ReceivedAtWatermarks.STARTUP_DELAY);

  @BeforeEach
  void passTheStartupDelay() {
    now = TIME;
  }

  @Test
  void aNewEventRemovesNoHourSoonAfterAStart() {
    now = TIME.minusSeconds(1);
    read(now);

    assertThat(watermark()).isEqualTo(Long.MIN_VALUE);
  }

  @Test
  void aPartitionThatYieldsNothingForDaysStillHoldsTheWatermark() {
    ManualClock clock = new ManualClock();
    var partition =
        ReceivedAtWatermarks.strategy()
            .createWatermarkGenerator(
                new WatermarkGeneratorSupplier.Context() {
                  @Override
                  public MetricGroup getMetricGroup() {
                    return new UnregisteredMetricsGroup();
                  }

                  @Override
                  public RelativeClock getInputActivityClock() {
                    return clock;
                  }
                });
    Output output = new Output();
    for (int day = 0; day < 30; day++) {
      clock.advanceTime(Duration.ofDays(1));
      partition.onPeriodicEmit(output);
    }

    assertThat(output.isIdle).isFalse();
  }

  @Test
  void lagsReceivedAtByOneMinute() {
    read(TIME.minusSeconds(10));
    read(TIME.minusSeconds(40));
    assertThat(watermark()).isEqualTo(TIME.minusSeconds(70).toEpochMilli() - 1);
  }

  @Test
  void ignoresTimesMoreThanAnHourInTheFuture() {
    read(TIME.minusSeconds(10));
    read(TIME.plus(Duration.ofHours(1)).plusMillis(1));
    assertThat(watermark()).isEqualTo(TIME.minusSeconds(70).toEpochMilli() - 1);
    read(TIME.plus(Duration.ofHours(1)));
    assertThat(watermark()).isEqualTo(TIME.plus(Duration.ofMinutes(59)).toEpochMilli() - 1);
  }

  @Test
  void ignoresAMissingOrInvalidReceivedAt() {
    read(TIME);
    long before = watermark();
    List<Map<String, byte[]>> unreadable =
        List.of(Map.of(), Map.of(Headers.RECEIVED_AT, new byte[] {'x'}));
    for (Map<String, byte[]> headers : unreadable) {
      KafkaRecord broken = new KafkaRecord("t", 0, 0, 0, new WireRecord(null, headers, null));
      generator.onEvent(broken, ReceivedAtWatermarks.receivedAt(broken), new Output());
    }
    assertThat(watermark()).isEqualTo(before);
  }

  private void read(Instant receivedAt) {
    KafkaRecord record = event("a").received(receivedAt).kafkaRecord();
    long time = ReceivedAtWatermarks.receivedAt(record);
    assertThat(time).isEqualTo(receivedAt.toEpochMilli());
    generator.onEvent(record, time, new Output());
  }

  private long watermark() {
    Output output = new Output();
    generator.onPeriodicEmit(output);
    return output.last;
  }

  private static final class Output implements WatermarkOutput {
    private long last = Long.MIN_VALUE;
    private boolean isIdle;

    @Override
    public void emitWatermark(Watermark watermark) {
      last = watermark.getTimestamp();
    }

    @Override
    public void markIdle() {
      isIdle = true;
    }

    @Override
    public void markActive() {}
  }
}
