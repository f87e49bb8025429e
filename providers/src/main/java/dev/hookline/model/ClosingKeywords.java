package dev.hookline.model;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the issues that a text closes, as in {@code Fixes #12}. It accepts the keywords of both
 * GitHub and GitLab.
 */
final class ClosingKeywords {
  private static final Pattern KEYWORD =
      Pattern.compile(
          "(?i)\\b(?:clos(?:e[sd]?|ing)|fix(?:e[sd]|ing)?|resolv(?:e[sd]?|ing)"
              + "|implement(?:s|ed|ing)?)(?::|(?= ))");

  /** One entry of a list such as {@code #1, acme/shop#2 and https://host/acme/shop/-/issues/3}. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?i),? {0,8}+(?:and )?(?:issues? )?"
              + "(?:https?://[^/\\s]{1,253}+/([\\w./-]{1,140}?)(?:/-)?/(?:issues|work_items)/"
              + "|([\\w./-]{0,140}+)#)([1-9]\\d{0,17}+)(?!\\w)");

  private ClosingKeywords() {}

  /** Returns the references as {@code #12} or {@code acme/shop#12}, in the order of the text. */
  static List<String> find(String text) {
    if (!text.contains("#") && !text.contains("://")) {
      return List.of();
    }
    Set<String> references = new LinkedHashSet<>();
    Matcher keyword = KEYWORD.matcher(text);
    Matcher reference = REFERENCE.matcher(text);
    while (references.size() < Mentions.MAX_ENTRIES && keyword.find()) {
      int position = keyword.end();
      while (references.size() < Mentions.MAX_ENTRIES
          && reference.region(position, text.length()).lookingAt()) {
        String repository = reference.group(reference.group(1) == null ? 2 : 1);
        references.add(repository + "#" + reference.group(3));
        position = reference.end();
      }
    }
    return List.copyOf(references);
  }
}
