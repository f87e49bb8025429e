package dev.hookline.facts.catalog;

import java.util.Locale;

/** The source of a classification, such as whether an environment is production. */
public enum DecidedBy {
  /** An entry of the organisation's catalog. */
  CATALOG,
  /** A flag from the provider, such as GitLab's environment tier. */
  PROVIDER,
  /** An entry of {@link CatalogDefaults}. */
  DEFAULT,
  /** No pattern or flag matched, so the name is unclassified. */
  NOBODY;

  /** Returns the name in lower case, as the ClickHouse views and the web page show it. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
