package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;

/** Codecs of Date, Date32, DateTime, Time and Time64. */
final class TimeCodecs {
  private TimeCodecs() {}

  /** Converts an Instant, OffsetDateTime or ZonedDateTime to an Instant. */
  static Instant instant(Object value) {
    if (value instanceof Instant instant) {
      return instant;
    }
    if (value instanceof OffsetDateTime time) {
      return time.toInstant();
    }
    if (value instanceof ZonedDateTime time) {
      return time.toInstant();
    }
    throw InvalidValueException.wrongType("times (Instant, OffsetDateTime, ZonedDateTime)", value);
  }

  /** Writes epoch days in 16 bits. */
  static final class DateCodec implements ValueCodec {
    private static final LocalDate LAST = LocalDate.ofEpochDay(0xFFFF);

    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      out.writeInt16((short) epochDay(value, LocalDate.EPOCH, LAST));
    }
  }

  /** Writes epoch days in 32 bits. */
  static final class Date32Codec implements ValueCodec {
    private static final LocalDate FIRST = LocalDate.of(1900, 1, 1);
    private static final LocalDate LAST = LocalDate.of(2299, 12, 31);

    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      out.writeInt32((int) epochDay(value, FIRST, LAST));
    }
  }

  /** Writes epoch seconds in 32 bits, without fractions. */
  static final class DateTimeCodec implements ValueCodec {
    private static final Instant LAST = Instant.ofEpochSecond(0xFFFF_FFFFL);

    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      writeSecond(out, instant(value).getEpochSecond());
    }

    @Override
    public void writeEpochMillis(RowBinaryFormatSerializer out, long value) throws IOException {
      writeSecond(out, Math.floorDiv(value, 1000L));
    }

    private static void writeSecond(RowBinaryFormatSerializer out, long second) throws IOException {
      if (second < 0 || second > LAST.getEpochSecond()) {
        throw new InvalidValueException("out of range " + Instant.EPOCH + " to " + LAST);
      }
      out.writeInt32((int) second);
    }
  }

  /** Writes units of 10^-precision seconds since midnight, in {@code width} bytes. */
  record TimeCodec(RowBuffer row, int width, int precision) implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) {
      if (!(value instanceof LocalTime time)) {
        throw InvalidValueException.wrongType("times of day (LocalTime)", value);
      }
      row.writeLittleEndian(time.toNanoOfDay() / (long) Math.pow(10, 9 - precision), width);
    }
  }

  private static long epochDay(Object value, LocalDate first, LocalDate last) {
    if (!(value instanceof LocalDate day)) {
      throw InvalidValueException.wrongType("dates (LocalDate)", value);
    }
    if (day.isBefore(first) || day.isAfter(last)) {
      throw new InvalidValueException("out of range " + first + " to " + last);
    }
    return day.toEpochDay();
  }
}
