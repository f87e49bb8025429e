package dev.hookline.provider.custom;

import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The names of custom sources, and the descriptions that Hookline ships in sources.yaml. */
public final class CustomSources {

  /** The start of each custom source's name. By it, the job needs no settings for such a source. */
  public static final String PREFIX = "custom-";

  /**
   * The delivery id of a batch's element that lacks the configured id, and is therefore identified
   * by its hash. All other events of a custom source have an empty delivery id.
   */
  public static final String MISSING_ID = "missing-id";

  /** The content of sources.yaml. */
  public record Shipped(Map<String, SourceDescription> sources) {
    private static final Shipped FILE = Settings.loadResource(Shipped.class, "sources.yaml");
  }

  private CustomSources() {}

  /** Returns whether this is the name of a custom source. */
  public static boolean isCustom(String source) {
    return source.startsWith(PREFIX);
  }

  /**
   * Returns the description that applies to a source for which the user has written one. That is
   * the written one, unless it has nothing but {@code redact}, which then extends the shipped one.
   *
   * @throws SettingException with the key, if the result would be incomplete or invalid
   */
  public static SourceDescription resolve(String source, SourceDescription written) {
    if (written.signature().isPresent()) {
      return written;
    }
    SourceDescription shipped = Shipped.FILE.sources().get(source);
    if (shipped == null
        || !written.withRedact(List.of()).equals(Settings.of(SourceDescription.class, Map.of()))) {
      throw new SettingException(
          "signature",
          "is missing; set it to 'token' or a header, such as 'header:X-Signature sha256='. Only a"
              + " shipped source, such as custom-stripe, may have nothing but 'redact'");
    }
    return shipped.withRedact(written.redact());
  }

  /** Returns the shipped descriptions, sorted by the names of their sources. */
  public static Map<String, SourceDescription> shipped() {
    return new TreeMap<>(Shipped.FILE.sources());
  }
}
