package dev.hookline.facts.catalog;

import java.util.Locale;

/** Who decided what a word means. */
public enum DecidedBy {
  /** An entry of the organisation's catalog. */
  CATALOG,
  /** A mark of the provider, such as GitLab's tier of an environment. */
  PROVIDER,
  /** An entry of {@link CatalogDefaults}. */
  DEFAULT,
  /** Nothing classifies the word, so it does not count. */
  NOBODY;

  /** Returns the name in lower case, as the views and the page show it. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
