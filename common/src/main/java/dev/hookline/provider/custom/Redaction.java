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
 * does this before it computes the content hash, so a removed value cannot be guessed from the
 * hash.
 *
 * <p>If the paths change between a delivery and its retry, the two bodies differ, which the job
 * would reject as a conflict. Each list of paths therefore has its own {@link #hookId}, because
 * different bodies are a conflict only if their hook ids are equal.
 */
public final class Redaction {

  /** The start of each {@link #hookId}. */
  public static final String HOOK_PREFIX = "redact-";

  private static final Pattern PATH =
      Pattern.compile("(?i)(?!headers? ?:|\\$\\.|.*\\[\\d*])(\\*|[^.*]+)(\\.(\\*|[^.*]+)){0,19}");

  /**
   * Matches a {@code redact} path that points into a CloudEvent's {@code data}. If there is such a
   * path, {@code data_base64} is removed entirely, because encoded data cannot be redacted in part.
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
   * Validates one path of a {@code redact} list. {@code key} names the setting in the error
   * message.
   *
   * @param stored the selectors of the event's id, type and time, which must not be redacted
   * @throws SettingException if the path is malformed, or would remove the id, type or time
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

  /**
   * Returns the value for the {@code hook_id} of the source's events, which is derived from the
   * redacted paths. It is empty for a source with {@code retriesDiffer} and no {@code redact} list.
   */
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
