package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;

/** Codecs of wide integers, decimals and floating point numbers. */
final class NumberCodecs {
  private NumberCodecs() {}

  /** Codec of Int128, Int256, UInt128 and UInt256. */
  static final class WideIntegerCodec implements ValueCodec {
    private final int bits;
    private final BigInteger min;
    private final BigInteger max;

    WideIntegerCodec(int bits, boolean signed) {
      this.bits = bits;
      BigInteger span = BigInteger.ONE.shiftLeft(signed ? bits - 1 : bits);
      this.min = signed ? span.negate() : BigInteger.ZERO;
      this.max = span.subtract(BigInteger.ONE);
    }

    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      BigInteger number;
      if (value instanceof BigInteger big) {
        number = big;
      } else if (IntegerCodec.isSmall(value)) {
        number = BigInteger.valueOf(((Number) value).longValue());
      } else {
        throw InvalidValueException.wrongType("integers", value);
      }
      if (number.compareTo(min) < 0 || number.compareTo(max) > 0) {
        throw new InvalidValueException("out of range " + min + " to " + max);
      }
      writeTwosComplement(out, bits, number);
    }

    @Override
    public void writeLong(RowBinaryFormatSerializer out, long value) throws IOException {
      write(out, BigInteger.valueOf(value));
    }
  }

  /** Writes an integer multiple of 10^-scale, in 32, 64, 128 or 256 bits. */
  record DecimalCodec(int precision, int scale) implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      BigDecimal number;
      if (value instanceof BigDecimal decimal) {
        number = decimal;
      } else if (value instanceof BigInteger big) {
        number = new BigDecimal(big);
      } else if (IntegerCodec.isSmall(value)) {
        number = BigDecimal.valueOf(((Number) value).longValue());
      } else {
        throw InvalidValueException.wrongType("BigDecimals and integers", value);
      }
      // Never round here: that is up to the row mapper.
      if (number.stripTrailingZeros().scale() > scale) {
        throw new InvalidValueException("it has more than " + scale + " digits after the point");
      }
      if ((long) number.precision() - number.scale() > precision - scale && number.signum() != 0) {
        throw new InvalidValueException(
            "it has more than " + (precision - scale) + " digits before the point");
      }
      BigInteger unscaled = number.setScale(scale, RoundingMode.UNNECESSARY).unscaledValue();
      if (precision <= 9) {
        out.writeInt32(unscaled.intValueExact());
      } else if (precision <= 18) {
        out.writeInt64(unscaled.longValueExact());
      } else {
        writeTwosComplement(out, precision <= 38 ? 128 : 256, unscaled);
      }
    }

    @Override
    public void writeLong(RowBinaryFormatSerializer out, long value) throws IOException {
      write(out, BigDecimal.valueOf(value));
    }
  }

  /** Codec of Float64. */
  static final class Float64Codec implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (value instanceof Double || value instanceof Float) {
        out.writeFloat64(((Number) value).doubleValue());
      } else {
        throw InvalidValueException.wrongType("floating point numbers", value);
      }
    }

    @Override
    public void writeDouble(RowBinaryFormatSerializer out, double value) throws IOException {
      out.writeFloat64(value);
    }
  }

  /** Codec of Float32. Rounds a {@code double}, but rejects one that would overflow to infinity. */
  static final class Float32Codec implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (value instanceof Float number) {
        out.writeFloat32(number);
      } else if (value instanceof Double number) {
        writeDouble(out, number);
      } else {
        throw InvalidValueException.wrongType("floating point numbers", value);
      }
    }

    @Override
    public void writeDouble(RowBinaryFormatSerializer out, double value) throws IOException {
      float nearest = (float) value;
      if (Float.isInfinite(nearest) && !Double.isInfinite(value)) {
        throw new InvalidValueException(
            "out of range -" + Float.MAX_VALUE + " to " + Float.MAX_VALUE);
      }
      out.writeFloat32(nearest);
    }
  }

  /**
   * Writes a signed or unsigned integer of 128 or 256 bits. It uses the client's methods for signed
   * integers, which write the lowest bits of any number, because the method for UInt256 writes only
   * 128 bits.
   */
  private static void writeTwosComplement(
      RowBinaryFormatSerializer out, int bits, BigInteger number) throws IOException {
    if (bits == 128) {
      out.writeInt128(number);
    } else {
      out.writeInt256(number);
    }
  }
}
