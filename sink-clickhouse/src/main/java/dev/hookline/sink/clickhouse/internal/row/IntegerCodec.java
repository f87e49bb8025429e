package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import java.io.IOException;
import java.math.BigInteger;

/** Codec of Int8 to Int64 and UInt8 to UInt64. */
final class IntegerCodec implements ValueCodec {
  private static final BigInteger MAX_UINT64 =
      BigInteger.ONE.shiftLeft(64).subtract(BigInteger.ONE);

  private final RowBuffer row;
  private final int bits;
  private final boolean signed;
  private final long min;
  private final long max;

  IntegerCodec(RowBuffer row, int bits, boolean signed) {
    this.row = row;
    this.bits = bits;
    this.signed = signed;
    this.min = signed ? Long.MIN_VALUE >> (64 - bits) : 0;
    // A long holds at most 63 bits of an unsigned value. Larger values come as BigInteger.
    int valueBits = signed ? bits - 1 : Math.min(bits, 63);
    this.max = Long.MAX_VALUE >> (63 - valueBits);
  }

  /** Whether the value is a Long, Integer, Short or Byte. */
  static boolean isSmall(Object value) {
    return value instanceof Long
        || value instanceof Integer
        || value instanceof Short
        || value instanceof Byte;
  }

  @Override
  public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
    if (isSmall(value)) {
      writeLong(out, ((Number) value).longValue());
    } else if (value instanceof BigInteger big) {
      writeBig(out, big);
    } else {
      throw InvalidValueException.wrongType("integers", value);
    }
  }

  @Override
  public void writeLong(RowBinaryFormatSerializer out, long value) throws IOException {
    if (value < min || value > max) {
      throw outOfRange();
    }
    row.writeLittleEndian(value, bits / 8);
  }

  private void writeBig(RowBinaryFormatSerializer out, BigInteger value) throws IOException {
    boolean isUInt64 = bits == 64 && !signed;
    if (isUInt64 && value.signum() >= 0 && value.compareTo(MAX_UINT64) <= 0) {
      row.writeLittleEndian(value.longValue(), bits / 8);
    } else if (value.bitLength() < 64) {
      writeLong(out, value.longValue());
    } else {
      throw outOfRange();
    }
  }

  private InvalidValueException outOfRange() {
    String limit = bits == 64 && !signed ? MAX_UINT64.toString() : Long.toString(max);
    return new InvalidValueException("out of range " + min + " to " + limit);
  }
}
