package dev.hookline.model;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * The placeholders that replace erased logins, names and addresses, such as {@code
 * erased-kqzmwhtrpx}.
 */
public final class Placeholders {

  private static final String PREFIX = "erased-";

  /**
   * The letters of a placeholder. None is a hex digit, so a placeholder never looks like a commit
   * hash.
   */
  private static final String LETTERS = "ghjkmnpqrstvwxyz";

  private static final int LENGTH = 10;

  /** Matches any placeholder. */
  public static final Pattern ANY = Pattern.compile(PREFIX + "[" + LETTERS + "]{" + LENGTH + "}");

  private Placeholders() {}

  /** Builds a placeholder from the first 10 digits of a hexadecimal hash. */
  public static String of(String hash) {
    StringBuilder placeholder = new StringBuilder(PREFIX);
    for (int i = 0; i < LENGTH; i++) {
      placeholder.append(LETTERS.charAt(Character.digit(hash.charAt(i), 16)));
    }
    return placeholder.toString();
  }

  /** Returns whether a text contains a placeholder. */
  public static boolean occursIn(String text) {
    return text.contains(PREFIX) && ANY.matcher(text).find();
  }

  /**
   * Returns whether {@code stored} equals {@code original}, except where a placeholder has replaced
   * a part of it. For example, {@code by erased-kqzmwhtrpx} stands for {@code by alice}.
   */
  public static boolean standsFor(String stored, String original) {
    return occursIn(stored)
        ? original.matches(
            Arrays.stream(ANY.split(stored, -1)).map(Pattern::quote).collect(joining(".+")))
        : stored.equals(original);
  }
}
