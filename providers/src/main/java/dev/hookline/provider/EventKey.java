package dev.hookline.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Identifies an event by what happened, so that {@code hookline import} can skip events that a
 * webhook has already delivered. The imported and the delivered event have different ids, but equal
 * keys.
 *
 * @param name the event type, action and object, such as {@code pull_request:closed:1234}. Free
 *     text, such as a branch name, must be hashed with {@link #digest}, because the name becomes
 *     part of an event id, from which personal data cannot be erased.
 * @param second when the action happened, in epoch seconds, if it can happen to one object
 *     repeatedly; otherwise 0
 */
public record EventKey(String name, long second) {
  /** The prefix of every imported event's id. */
  public static final String PREFIX = Identification.IMPORT_PREFIX + "1:";

  private static final Pattern VALID_IN_ID = Pattern.compile("[!-~]{1,200}");

  /** Returns the first 16 hex digits of a text's SHA-256. */
  public static String digest(String text) {
    return ContentHash.of(text.getBytes(UTF_8)).substring(0, 16);
  }

  /** Returns the event id that {@code hookline import} gives to the event with this key. */
  public String eventId() {
    return PREFIX
        + (VALID_IN_ID.matcher(name).matches() ? name : ContentHash.of(name.getBytes(UTF_8)))
        + (second == 0 ? "" : ":" + second);
  }

  /**
   * Returns this key as a number for the {@code import_keys} column: a 64-bit hash of the name, to
   * which {@link #second} is added. The same action one second later thus gets the next number.
   */
  public long number() {
    return HexFormat.fromHexDigitsToLong(digest(name)) + second;
  }
}
