package dev.hookline.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Identifies an event by its content, so that a webhook and the imported copy of the same event
 * have equal keys although their ids differ.
 *
 * @param name the event type, action and object, such as {@code pull_request:closed:1234}. It
 *     becomes part of an event id, which an erasure cannot change, so any text that people choose
 *     must be hashed with {@link #digest}.
 * @param second the epoch second, for an action that can happen to one object repeatedly; otherwise
 *     0
 */
public record EventKey(String name, long second) {
  /** The prefix of every imported event's id. */
  public static final String PREFIX = Identification.IMPORT_PREFIX + "1:";

  private static final Pattern VALID_IN_ID = Pattern.compile("[!-~]{1,200}");

  /** Returns the first 16 hex digits of a text's SHA-256. */
  public static String digest(String text) {
    return ContentHash.of(text.getBytes(UTF_8)).substring(0, 16);
  }

  /** Returns the id of the imported event. */
  public String eventId() {
    return PREFIX
        + (VALID_IN_ID.matcher(name).matches() ? name : ContentHash.of(name.getBytes(UTF_8)))
        + (second == 0 ? "" : ":" + second);
  }

  /**
   * Returns the value for the {@code import_keys} column, which is a hash of the name plus {@link
   * #second}. The keys of the same action in consecutive seconds are therefore consecutive numbers.
   */
  public long number() {
    return HexFormat.fromHexDigitsToLong(digest(name)) + second;
  }
}
