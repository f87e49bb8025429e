package dev.hookline.sink.clickhouse.internal.shard;

import static java.lang.Long.rotateRight;

import java.nio.ByteBuffer;

/**
 * CityHash64 version 1.0.2, by Geoff Pike and Jyrki Alakuijala. ClickHouse still uses that version,
 * whereas the Java libraries implement 1.1, which gives different results.
 */
final class CityHash {

  private static final long K0 = 0xc3a5c85c97cb3127L;
  private static final long K1 = 0xb492b66fbe98f273L;
  private static final long K2 = 0x9ae16a3b2f90404fL;
  private static final long K3 = 0xc949d7c7509e6557L;
  private static final int CHUNK = 64;

  private record Pair(long first, long second) {}

  private CityHash() {}

  /** Hashes all bytes of a little-endian buffer. */
  static long hash(ByteBuffer in) {
    int length = in.limit();
    if (length <= 16) {
      return upTo16(in, length);
    } else if (length <= 32) {
      return upTo32(in, length);
    }
    return length <= CHUNK ? upTo64(in, length) : ofChunks(in, length);
  }

  /** Combines two hashes into one. */
  static long combine(long first, long second) {
    long multiplier = 0x9ddfea08eb382d69L;
    long a = mix((first ^ second) * multiplier);
    return mix((second ^ a) * multiplier) * multiplier;
  }

  private static long upTo16(ByteBuffer in, int length) {
    if (length > 8) {
      long last = in.getLong(length - 8);
      return combine(in.getLong(0), rotateRight(last + length, length)) ^ last;
    } else if (length >= 4) {
      long first = Integer.toUnsignedLong(in.getInt(0));
      return combine(length + (first << 3), Integer.toUnsignedLong(in.getInt(length - 4)));
    } else if (length > 0) {
      long y = Byte.toUnsignedLong(in.get(0)) + (Byte.toUnsignedLong(in.get(length / 2)) << 8);
      long z = length + (Byte.toUnsignedLong(in.get(length - 1)) << 2);
      return mix((y * K2) ^ (z * K3)) * K2;
    }
    return K2;
  }

  private static long upTo32(ByteBuffer in, int length) {
    long a = in.getLong(0) * K1;
    long b = in.getLong(8);
    long c = in.getLong(length - 8) * K2;
    long d = in.getLong(length - 16) * K0;
    return combine(
        rotateRight(a - b, 43) + rotateRight(c, 30) + d, a + rotateRight(b ^ K3, 20) - c + length);
  }

  private static long upTo64(ByteBuffer in, int length) {
    long headSeed = in.getLong(0) + (length + in.getLong(length - 16)) * K0;
    Pair head = half(in, 8, headSeed, in.getLong(24));
    Pair tail =
        half(in, length - 24, in.getLong(16) + in.getLong(length - 32), in.getLong(length - 8));
    long r = mix((head.first() + tail.second()) * K2 + (tail.first() + head.second()) * K0);
    return mix(r * K0 + head.second()) * K2;
  }

  private static Pair half(ByteBuffer in, int at, long seed, long z) {
    long a = seed + in.getLong(at);
    long c = rotateRight(seed, 37) + rotateRight(a, 7);
    a += in.getLong(at + 8);
    return new Pair(a + z, rotateRight(seed + z, 52) + rotateRight(a, 31) + c);
  }

  private static long ofChunks(ByteBuffer in, int length) {
    long y = in.getLong(length - 16) ^ K1;
    long z = in.getLong(length - 56) ^ K0;
    Pair v = weakHash(in, length - 64, length, y);
    Pair w = weakHash(in, length - 32, length * K1, K0);
    z += mix(v.second()) * K1;
    long x = rotateRight(z + in.getLong(0), 39) * K1;
    y = rotateRight(y, 33) * K1;
    for (int at = 0; at + CHUNK < length; at += CHUNK) {
      long nextZ = (rotateRight(x + y + v.first() + in.getLong(at + 16), 37) * K1) ^ w.second();
      y = (rotateRight(y + v.second() + in.getLong(at + 48), 42) * K1) ^ v.first();
      x = rotateRight(z ^ w.first(), 33);
      z = nextZ;
      v = weakHash(in, at, v.second() * K1, z + w.first());
      w = weakHash(in, at + 32, x + w.second(), y);
    }
    return combine(
        combine(v.first(), w.first()) + mix(y) * K1 + z, combine(v.second(), w.second()) + x);
  }

  /** Hashes 32 bytes with two seeds. */
  private static Pair weakHash(ByteBuffer in, int at, long firstSeed, long secondSeed) {
    long last = in.getLong(at + 24);
    long a = firstSeed + in.getLong(at);
    long sum = a + in.getLong(at + 8) + in.getLong(at + 16);
    return new Pair(sum + last, rotateRight(secondSeed + a + last, 21) + rotateRight(sum, 44) + a);
  }

  private static long mix(long value) {
    return value ^ (value >>> 47);
  }
}
