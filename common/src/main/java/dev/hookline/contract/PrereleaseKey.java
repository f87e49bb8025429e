package dev.hookline.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the key of a record from before 0.1.0, when Jira's and GitLab's events were identified by
 * their delivery id and not by their body. The migration gives the stored rows the same new ids, so
 * an old event that is sent again is a duplicate.
 */
public final class PrereleaseKey {
  /** A larger body has no stored payload, from which the migration could compute its id. */
  private static final int MAX_STORED_BYTES = 1024 * 1024;

  private PrereleaseKey() {}

  /**
   * Returns the key that the gateway would give the record today, which is usually the given one.
   *
   * @param headers returns the value of a Kafka header, or null
   */
  public static byte @Nullable [] current(
      byte @Nullable [] key, Function<String, byte @Nullable []> headers, byte @Nullable [] body) {
    String source = text(headers.apply(Headers.SOURCE));
    if (body == null || !(source.equals("jira") || source.equals("gitlab"))) {
      return key;
    }
    String prefix = text(headers.apply(Headers.ORG)) + ":" + source + ":";
    String deliveryId = text(headers.apply(Headers.DELIVERY_ID));
    boolean isOld =
        text(key).equals(prefix + deliveryId)
            && !deliveryId.matches("((import|reconcile):.*)?")
            && body.length <= MAX_STORED_BYTES
            && text(headers.apply(Headers.CONTENT_TYPE)).equals(ContentType.JSON.wireName())
            && Arrays.equals(text(body).getBytes(UTF_8), body);
    return isOld
        ? (prefix + ContentHash.ofEvent(text(headers.apply(Headers.EVENT_TYPE)), body))
            .getBytes(UTF_8)
        : key;
  }

  private static String text(byte @Nullable [] bytes) {
    return bytes == null ? "" : new String(bytes, UTF_8);
  }
}
