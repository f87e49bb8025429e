package dev.hookline.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import java.util.HexFormat;
import java.util.UUID;

/**
 * Computes deterministic message ids. The computation must not change, because alerts that were
 * already sent would get new ids and be sent again.
 */
public final class MessageIds {
  private static final String VERSION = "1";

  private MessageIds() {}

  /**
   * Derives an id from the SHA-256 of the fields, so the same fields always give the same id. The
   * boundaries between fields count: "ab", "c" and "a", "bc" give different ids.
   */
  public static UUID of(String... fields) {
    StringBuilder text = new StringBuilder(VERSION);
    for (String field : fields) {
      text.append(',').append(field.getBytes(UTF_8).length).append(':').append(field);
    }
    String hash = ContentHash.of(text.toString().getBytes(UTF_8));
    return new UUID(
        HexFormat.fromHexDigitsToLong(hash, 0, 16), HexFormat.fromHexDigitsToLong(hash, 16, 32));
  }
}
