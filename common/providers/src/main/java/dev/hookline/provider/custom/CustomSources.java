package dev.hookline.provider.custom;

import dev.hookline.config.Settings;
import java.util.Map;
import java.util.TreeMap;

/** The names of custom sources, and the descriptions that Hookline ships in sources.yaml. */
public final class CustomSources {

  /** The start of each custom source's name. By it, the job needs no settings for such a source. */
  public static final String PREFIX = "custom-";

  /** The content of sources.yaml. */
  public record Shipped(Map<String, SourceDescription> sources) {
    private static final Shipped FILE = Settings.loadResource(Shipped.class, "sources.yaml");
  }

  private CustomSources() {}

  /** Returns whether this is the name of a custom source. */
  public static boolean isCustom(String source) {
    return source.startsWith(PREFIX);
  }

  /** Returns the shipped descriptions, sorted by the names of their sources. */
  public static Map<String, SourceDescription> shipped() {
    return new TreeMap<>(Shipped.FILE.sources());
  }
}
