package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import java.io.IOException;
import java.time.Instant;

/** Writes units of 10^-precision seconds since the epoch, in 64 bits. */
final class DateTime64Codec implements ValueCodec {
  private static final Instant FIRST = Instant.parse("1900-01-01T00:00:00Z");
  private static final Instant END = Instant.parse("2300-01-01T00:00:00Z");

  /** The upper limit at nanosecond precision, because later times do not fit into 64 bits. */
  private static final Instant END_OF_NANOS = Instant.parse("2262-04-11T00:00:00Z");

  private final RowBuffer row;
  private final long ticksPerSecond;
  private final long nanosPerTick;
  private final Instant end;

  DateTime64Codec(RowBuffer row, int precision) {
    this.row = row;
    long ticks = 1;
    for (int i = 0; i < precision; i++) {
      ticks *= 10;
    }
    this.ticksPerSecond = ticks;
    this.nanosPerTick = 1_000_000_000 / ticks;
    this.end = precision == 9 ? END_OF_NANOS : END;
  }

  @Override
  public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
    Instant instant = TimeCodecs.instant(value);
    if (instant.isBefore(FIRST) || !instant.isBefore(end)) {
      throw outOfRange();
    }
    row.writeLittleEndian(
        instant.getEpochSecond() * ticksPerSecond + instant.getNano() / nanosPerTick, Long.BYTES);
  }

  @Override
  public void writeEpochMillis(RowBinaryFormatSerializer out, long value) throws IOException {
    if (value < FIRST.toEpochMilli() || value >= end.toEpochMilli()) {
      throw outOfRange();
    }
    long nanosOfSecond = Math.floorMod(value, 1000L) * 1_000_000L;
    row.writeLittleEndian(
        Math.floorDiv(value, 1000L) * ticksPerSecond + nanosOfSecond / nanosPerTick, Long.BYTES);
  }

  private InvalidValueException outOfRange() {
    return new InvalidValueException("out of range " + FIRST + " to " + end + " (exclusive)");
  }
}
