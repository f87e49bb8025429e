package dev.hookline.provider.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Sanitizes text for storage. JSON may contain NUL and lone surrogates, which do not survive a
 * round trip through a database. Each becomes U+FFFD, the replacement character (Unicode, section
 * 23.8).
 */
public final class Text {
  private static final char REPLACEMENT = '\uFFFD';
  private static final VarHandle EIGHT_BYTES =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final int CHUNK_CHARS = 4096;
  private static final long LOWEST_BITS = 0x0101010101010101L;
  private static final long HIGHEST_BITS = 0x8080808080808080L;

  private Text() {}

  /** Replaces every NUL and lone surrogate. Returns the same object if there is none. */
  public static String clean(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (isSurrogatePair(text, i)) {
        i++;
      } else if (isInvalid(text.charAt(i))) {
        return replaceInvalid(text, i);
      }
    }
    return text;
  }

  /** Decodes and cleans UTF-8. Malformed sequences also become U+FFFD. */
  public static String ofUtf8(byte[] utf8) {
    return clean(new String(utf8, UTF_8));
  }

  /**
   * Like {@link #ofUtf8}, but returns UTF-8 bytes. If nothing needs replacing, which is the usual
   * case, it returns the given array without decoding it.
   */
  public static byte[] cleanUtf8(byte[] utf8) {
    if (isClean(utf8)) {
      return utf8;
    }
    byte[] clean = new byte[cleanSize(utf8)];
    forEachCleanChunk(utf8, ByteBuffer.wrap(clean)::put);
    return clean;
  }

  /** Returns the length of {@link #cleanUtf8}'s result, which is up to three times the input's. */
  public static int cleanSize(byte[] utf8) {
    AtomicInteger size = new AtomicInteger();
    forEachCleanChunk(utf8, chunk -> size.addAndGet(chunk.length));
    return size.get();
  }

  /** Cleans in chunks, because a whole body would need several times its size as a String. */
  private static void forEachCleanChunk(byte[] utf8, Consumer<byte[]> reader) {
    CharsetDecoder decoder = UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    ByteBuffer in = ByteBuffer.wrap(utf8);
    CharBuffer chunk = CharBuffer.allocate(CHUNK_CHARS);
    while (in.hasRemaining()) {
      decoder.decode(in, chunk.clear(), /* endOfInput= */ true);
      reader.accept(clean(chunk.flip().toString()).getBytes(UTF_8));
    }
  }

  /** Returns whether the bytes are valid UTF-8 without a NUL. */
  public static boolean isClean(byte[] utf8) {
    int i = 0;
    while (i < utf8.length) {
      if (i + Long.BYTES <= utf8.length && isCleanAscii((long) EIGHT_BYTES.get(utf8, i))) {
        i += Long.BYTES;
        continue;
      }
      int size = sizeOfCharacter(utf8, i);
      if (size == 0) {
        return false;
      }
      i += size;
    }
    return true;
  }

  /** Returns whether all eight bytes are ASCII and not NUL. */
  private static boolean isCleanAscii(long bytes) {
    return ((bytes | (bytes - LOWEST_BITS)) & HIGHEST_BITS) == 0;
  }

  /**
   * Returns the size of the character at {@code i} (Unicode, table 3-7); 0 if it is malformed or
   * NUL.
   */
  private static int sizeOfCharacter(byte[] utf8, int i) {
    int lead = utf8[i] & 0xFF;
    if (lead < 0x80) {
      return lead == 0 ? 0 : 1;
    }
    // The number of leading one bits of the first byte is the size of the sequence.
    int size = Integer.numberOfLeadingZeros(~lead << 24);
    if (lead < 0xC2 || lead > 0xF4 || i + size > utf8.length) {
      return 0;
    }
    int second = utf8[i + 1] & 0xFF;
    boolean overlong = (lead == 0xE0 && second < 0xA0) || (lead == 0xF0 && second < 0x90);
    boolean surrogate = lead == 0xED && second > 0x9F;
    boolean beyondUnicode = lead == 0xF4 && second > 0x8F;
    if (overlong || surrogate || beyondUnicode) {
      return 0;
    }
    for (int k = i + 1; k < i + size; k++) {
      if ((utf8[k] & 0xC0) != 0x80) {
        return 0;
      }
    }
    return size;
  }

  private static String replaceInvalid(String text, int from) {
    StringBuilder out = new StringBuilder(text.length()).append(text, 0, from);
    for (int i = from; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isSurrogatePair(text, i)) {
        out.append(c).append(text.charAt(++i));
      } else {
        out.append(isInvalid(c) ? REPLACEMENT : c);
      }
    }
    return out.toString();
  }

  private static boolean isSurrogatePair(String text, int i) {
    return Character.isHighSurrogate(text.charAt(i))
        && i + 1 < text.length()
        && Character.isLowSurrogate(text.charAt(i + 1));
  }

  private static boolean isInvalid(char c) {
    return c == 0 || Character.isSurrogate(c);
  }
}
