package dev.hookline.testsupport.proxy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Collects the head of an HTTP/1.1 request or response: its first line and its headers. */
final class HttpHead {
  /** The maximum number of bytes that are kept. The rest of a longer head is ignored. */
  private static final int MAX_BYTES = 64 << 10;

  /** The last four bytes of a head. */
  private static final int END = ('\r' << 24) | ('\n' << 16) | ('\r' << 8) | '\n';

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private int lastFour;
  private boolean complete;

  void reset() {
    bytes.reset();
    lastFour = 0;
    complete = false;
  }

  /** Appends the chunk's bytes up to the end of the HTTP head, and returns how many it consumed. */
  int add(byte[] chunk, int length) {
    int consumed = 0;
    while (consumed < length && !complete) {
      byte next = chunk[consumed++];
      if (bytes.size() < MAX_BYTES) {
        bytes.write(next);
      }
      lastFour = (lastFour << 8) | (next & 0xff);
      complete = lastFour == END;
    }
    return consumed;
  }

  boolean isComplete() {
    return complete;
  }

  int size() {
    return bytes.size();
  }

  String text() {
    return bytes.toString(StandardCharsets.ISO_8859_1);
  }
}
