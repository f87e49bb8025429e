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
 * <p>A retry therefore has another hash if the list has changed since the first attempt. To keep it
 * from becoming a conflict, each list has its own {@link #hookId}, because the job compares only
 * the hashes of deliveries from the same webhook.
 */
public final class Redaction {

  /** The start of each {@link #hookId}. */
  public static final String HOOK_PREFIX = "redact-";

  private static final Pattern PATH =
      Pattern.compile("(?i)(?!headers? ?:|\\$\\.|.*\\[\\d*])(\\*|[^.*]+)(\\.(\\*|[^.*]+)){0,19}");

  /** A path into a CloudEvent's data. No path can reach into encoded data, so all of that goes. */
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
    // The SDKs' events are never compared, so they need not carry the id into the job's state.
    boolean needsHookId = !description.redact().isEmpty() || !description.retriesDiffer();
    hookId = needsHookId ? HOOK_PREFIX + hash.substring(0, 8) : "";
  }

  /** Returns empty if the source stores its payloads unchanged. */
  static Optional<Redaction> of(SourceDescription description) {
    return description.redact().isEmpty() && description.tokenField().isEmpty()
        ? Optional.empty()
        : Optional.of(new Redaction(description));
  }

  /**
   * Validates one path of a description's key.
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

  /** Returns whether a CloudEvent's data is removed if it is not JSON. */
  public boolean removesEncodedData() {
    return redactor.removes(ENCODED_DATA);
  }

  /** Returns the hook id of the source's events, which may be empty. */
  public String hookId() {
    return hookId;
  }

  /** See {@link JsonRedactor#redact}. */
  public byte[] apply(byte[] json) {
    return redactor.redact(json);
  }
}
