package dev.hookline.provider.custom;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.SettingException;
import dev.hookline.contract.ContentHash;
import dev.hookline.provider.json.JsonRedactor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Removes a source's {@code redact} paths and its {@code tokenField} from each payload. The gateway
 * does this before it computes the content hash, so a removed value cannot be guessed from a hash.
 *
 * <p>If the list of paths changes between a delivery and its retry, the two have different hashes,
 * which the job would reject as a conflict. Each list therefore has its own {@link #hookId},
 * because the job compares hashes only between deliveries with the same hook id.
 */
public final class Redaction {

  /** The start of each {@link #hookId}. */
  public static final String HOOK_PREFIX = "redact-";

  private static final Pattern PATH =
      Pattern.compile("(?i)(?!headers? ?:|\\$\\.|.*\\[\\d*])(\\*|[^.*]+)(\\.(\\*|[^.*]+)){0,19}");

  /**
   * Matches a path into a CloudEvent's {@code data}. Such a path cannot select a part of
   * base64-encoded data, so {@code data_base64} is then removed entirely.
   */
  private static final Pattern DATA = Pattern.compile("(data|\\*)(\\..*)?");

  private static final String ENCODED_DATA = "data_base64";

  private final JsonRedactor redactor;
  private final String hookId;

  private Redaction(SourceDescription description) {
    Set<String> paths = new TreeSet<>(description.redact());
    description.tokenField().ifPresent(paths::add);
    if (description.cloudEvents() && paths.stream().anyMatch(DATA.asMatchPredicate())) {
      paths.add(ENCODED_DATA);
    }
    redactor = new JsonRedactor(paths);
    String hash = ContentHash.of(String.join("\n", paths).getBytes(UTF_8));
    // If retries may differ, as with the analytics SDKs, the job never compares hashes. Without a
    // redact list, the hook id is then left empty to keep it out of the job's state.
    boolean needsHookId = !description.redact().isEmpty() || !description.retriesDiffer();
    hookId = needsHookId ? HOOK_PREFIX + hash.substring(0, 8) : "";
  }

  /** Returns the redaction of a source, or empty if the source stores its payloads unchanged. */
  static Optional<Redaction> of(SourceDescription description) {
    return description.redact().isEmpty() && description.tokenField().isEmpty()
        ? Optional.empty()
        : Optional.of(new Redaction(description));
  }

  /**
   * Validates a path to be removed, which is configured under the given settings key.
   *
   * @param stored the selectors of the id, the type and the time, whose values are stored
   * @throws SettingException if the path is malformed, or covers one of these values
   */
  static void validate(String key, String path, List<Selector> stored) {
    if (!PATH.matcher(path).matches()) {
      throw new SettingException(
          key,
          "must be a path in the body, in which * stands for a whole name or an array element,"
              + " such as 'items.*.email'; got '%s'".formatted(path));
    }
    JsonRedactor redactor = new JsonRedactor(List.of(path));
    for (Selector selector : stored) {
      if (selector.paths().stream().anyMatch(redactor::removes)) {
        throw new SettingException(
            key,
            "'%s' covers %s, which is stored as the event's id, type or time; narrow the path"
                .formatted(path, selector));
      }
    }
  }

  /**
   * Returns whether a CloudEvent's {@code data_base64} field, which holds non-JSON data, is
   * removed.
   */
  public boolean removesEncodedData() {
    return redactor.removes(ENCODED_DATA);
  }

  /** Returns the hook id of the source's events, which may be empty. */
  public String hookId() {
    return hookId;
  }

  /**
   * Returns the JSON with the redacted values replaced by null; see {@link JsonRedactor#redact}.
   */
  public byte[] apply(byte[] json) {
    return redactor.redact(json);
  }
}
