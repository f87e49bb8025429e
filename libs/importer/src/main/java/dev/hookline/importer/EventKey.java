package dev.hookline.importer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import java.util.regex.Pattern;

/**
 * What an event is about. It is equal for a webhook and for its imported copy, whose ids differ.
 *
 * @param name event type, action and object, such as {@code pull_request:closed:1234}
 * @param second since 1970, for what can happen more than once to an object; otherwise 0
 */
public record EventKey(String name, long second) {
  /** The start of every imported event's id. */
  public static final String PREFIX = "import:1:";

  private static final Pattern FITS_IN_AN_ID = Pattern.compile("[!-~]{1,200}");

  /** The id of the imported event. */
  public String eventId() {
    return PREFIX
        + (FITS_IN_AN_ID.matcher(name).matches() ? name : ContentHash.of(name.getBytes(UTF_8)))
        + (second == 0 ? "" : ":" + second);
  }
}
