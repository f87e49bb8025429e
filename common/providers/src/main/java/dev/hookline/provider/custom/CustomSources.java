package dev.hookline.provider.custom;

import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Recognises the names of custom sources, and provides the source descriptions that Hookline ships
 * in sources.yaml.
 */
public final class CustomSources {

  /**
   * The prefix of every custom source's name. The job recognises custom sources by this prefix, so
   * it needs no settings for them.
   */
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
   * Returns the effective description of a source that the user has configured. This is normally
   * the user's description. If that sets only {@code redact}, the result is the shipped description
   * with the user's {@code redact} list.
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
