package dev.hookline.contract;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Streams JSON to the parser, without two things that it rejects and accepted events may contain.
 * Offsets stay the same, and the body is neither changed nor copied.
 *
 * <p>An escaped unpaired surrogate, which RFC 8259 (section 8.2) allows, becomes an escaped U+FFFD.
 * A UTF-8 sequence that is overlong, a surrogate or beyond Unicode gets a valid first byte. Stored
 * values are decoded from the body itself, where such a sequence becomes U+FFFD.
 */
final class LenientJsonStream extends InputStream {
  private static final byte[] REPLACEMENT = "\\ufffd".getBytes(US_ASCII);
  private static final int ESCAPE_LENGTH = REPLACEMENT.length;
  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final long LOWEST_BITS = 0x0101010101010101L;

  private final byte[] json;
  private int position;
  private int scanned;

  /**
   * The offset in the JSON of the most recent escaped unpaired surrogate. It is kept between calls
   * of {@code read}, because the escape may be split across two of them.
   */
  private int unpaired = -ESCAPE_LENGTH;

  LenientJsonStream(byte[] json) {
    this.json = json;
  }

  @Override
  public int read() {
    byte[] single = new byte[1];
    return read(single, 0, 1) < 0 ? -1 : single[0] & 0xFF;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) {
    if (position == json.length && length > 0) {
      return -1;
    }
    int start = position;
    position += Math.min(length, json.length - start);
    System.arraycopy(json, start, buffer, offset, position - start);
    replaceLeadBytes(buffer, offset, start);
    replace(buffer, offset, start);
    for (int i = nextBackslash(scanned); i < position; i = nextBackslash(scanned)) {
      char escaped = escapedAt(i);
      if (Character.isSurrogatePair(escaped, escapedAt(i + ESCAPE_LENGTH))) {
        scanned = i + 2 * ESCAPE_LENGTH;
        continue;
      }
      if (Character.isSurrogate(escaped)) {
        unpaired = i;
        replace(buffer, offset, start);
      }
      scanned = i + 2;
    }
    scanned = Math.max(scanned, position);
    return position - start;
  }

  private void replaceLeadBytes(byte[] buffer, int offset, int start) {
    int i = start;
    while (i < position) {
      if (i + Long.BYTES <= position
          && ((long) EIGHT_BYTES.get(json, i) & (LOWEST_BITS << 7)) == 0) {
        i += Long.BYTES;
        continue;
      }
      if (json[i] < 0 && i + 1 < json.length) {
        buffer[offset + i - start] = (byte) validLead(json[i] & 0xFF, json[i + 1] & 0xFF);
      }
      i++;
    }
  }

  /** Returns a first byte of the same length that may precede the second (Unicode, table 3-7). */
  private static int validLead(int lead, int second) {
    return switch (lead) {
      case 0xC0, 0xC1 -> 0xC2;
      case 0xE0 -> second < 0xA0 ? 0xE1 : lead;
      case 0xED -> second > 0x9F ? 0xE1 : lead;
      case 0xF0 -> second < 0x90 ? 0xF1 : lead;
      case 0xF4 -> second > 0x8F ? 0xF1 : lead;
      case 0xF5, 0xF6, 0xF7 -> 0xF1;
      default -> lead;
    };
  }

  private int nextBackslash(int from) {
    int i = from;
    while (i + Long.BYTES <= position && !hasBackslash((long) EIGHT_BYTES.get(json, i))) {
      i += Long.BYTES;
    }
    while (i < position && json[i] != '\\') {
      i++;
    }
    return i;
  }

  /**
   * Returns whether any of the eight bytes is a backslash. The XOR turns each backslash into a zero
   * byte, which the usual bit trick then detects.
   */
  private static boolean hasBackslash(long bytes) {
    long zeroed = bytes ^ (LOWEST_BITS * '\\');
    return ((zeroed - LOWEST_BITS) & ~zeroed & (LOWEST_BITS << 7)) != 0;
  }

  private void replace(byte[] buffer, int offset, int start) {
    for (int i = Math.max(start, unpaired); i < Math.min(position, unpaired + ESCAPE_LENGTH); i++) {
      buffer[offset + i - start] = REPLACEMENT[i - unpaired];
    }
  }

  /** Returns the character of the Unicode escape at an offset; NUL if there is none. */
  private char escapedAt(int at) {
    if (at + ESCAPE_LENGTH > json.length || json[at] != '\\' || json[at + 1] != 'u') {
      return 0;
    }
    int code = 0;
    for (int i = at + 2; i < at + ESCAPE_LENGTH; i++) {
      int digit = Character.digit(json[i], 16);
      if (digit < 0) {
        return 0;
      }
      code = code * 16 + digit;
    }
    return (char) code;
  }
}
