package dev.hookline.jobs.source;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hookline.contract.Headers;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.apache.flink.api.common.eventtime.BoundedOutOfOrdernessWatermarks;
import org.apache.flink.api.common.eventtime.WatermarkGenerator;
import org.apache.flink.api.common.eventtime.WatermarkOutput;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;

/**
 * Generates watermarks for each partition from {@code received_at}. The job uses them only to
 * decide when the state of an hourly window can be removed, so no count depends on a watermark.
 *
 * <p>A partition never becomes idle, because one that yields nothing may have weeks of unread
 * records. Events are spread over the partitions by a hash, so an empty partition holds the
 * watermark back only while few events arrive, and little state is kept for that.
 */
public final class ReceivedAtWatermarks {
  /** How far {@code received_at} may be out of order within a partition. */
  public static final Duration OUT_OF_ORDERNESS = Duration.ofMinutes(1);

  /**
   * How far {@code received_at} may be ahead of the TaskManager's clock. Later times are ignored.
   */
  public static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

  /**
   * No watermark is emitted for this long after a start, because a partition holds the watermark
   * back only once it has been discovered and assigned to a reader.
   */
  static final Duration STARTUP_DELAY = Duration.ofHours(1);

  private ReceivedAtWatermarks() {}

  /** Returns the job's watermark strategy. */
  public static WatermarkStrategy<KafkaRecord> strategy() {
    return strategy(STARTUP_DELAY);
  }

  static WatermarkStrategy<KafkaRecord> strategy(Duration startupDelay) {
    return WatermarkStrategy.<KafkaRecord>forGenerator(
            context -> new Generator(System::currentTimeMillis, startupDelay))
        .withTimestampAssigner((record, kafkaTime) -> receivedAt(record));
  }

  /**
   * Returns {@code received_at} from the record's header, in epoch millis.
   *
   * @return {@link Long#MIN_VALUE}, which advances no watermark, if the header is missing or
   *     invalid
   */
  static long receivedAt(KafkaRecord record) {
    byte[] header = record.wire().headers().get(Headers.RECEIVED_AT);
    if (header == null) {
      return Long.MIN_VALUE;
    }
    try {
      return Long.parseLong(new String(header, US_ASCII));
    } catch (NumberFormatException e) {
      return Long.MIN_VALUE; // the decoder rejects the record and reports why
    }
  }

  /** Bounded out-of-orderness that ignores times in the future. */
  static final class Generator implements WatermarkGenerator<KafkaRecord> {
    private final LongSupplier clock;
    private final long firstEmitMillis;
    private final BoundedOutOfOrdernessWatermarks<KafkaRecord> bounded =
        new BoundedOutOfOrdernessWatermarks<>(OUT_OF_ORDERNESS);

    Generator(LongSupplier clock, Duration startupDelay) {
      this.clock = clock;
      this.firstEmitMillis = clock.getAsLong() + startupDelay.toMillis();
    }

    @Override
    public void onEvent(KafkaRecord record, long receivedAt, WatermarkOutput output) {
      // Ignore future times, because a gateway whose clock is days ahead would otherwise close
      // hourly windows that are still receiving events.
      if (receivedAt <= clock.getAsLong() + MAX_CLOCK_SKEW.toMillis()) {
        bounded.onEvent(record, receivedAt, output);
      }
    }

    @Override
    public void onPeriodicEmit(WatermarkOutput output) {
      if (clock.getAsLong() >= firstEmitMillis) {
        bounded.onPeriodicEmit(output);
      }
    }
  }
}
