package dev.hookline.provider.custom;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.SettingException;
import dev.hookline.contract.ContentHash;
import dev.hookline.provider.json.JsonRedactor;
import dev.hookline.provider.json.PayloadPath;
import dev.hookline.provider.json.PayloadPath.Kind;
import dev.hookline.provider.json.PayloadPath.Step;
import java.util.ArrayList;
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

  /**
   * Finds a plain key that was probably meant as another notation: a glob, a list, a quoted or
   * escaped key, JSONPath, a JSON Pointer, SQL, an index from the end or a header. It would match
   * nothing.
   */
  private static final Pattern OTHER_NOTATION =
      Pattern.compile("(?i)[*,;/>\"\\\\]|^['`\\s]|['`\\s]$|^([$#]|-\\d+)$|^headers? ?:");

  /**
   * A path into a CloudEvent's data removes all of this field, which cannot be redacted in part.
   */
  private static final String ENCODED_DATA = "data_base64";

  private final JsonRedactor redactor;
  private final boolean removesEncodedData;
  private final String hookId;

  private Redaction(SourceDescription description, List<Selector> stored) {
    Set<String> paths = new TreeSet<>(description.redact());
    description.tokenField().ifPresent(paths::add);
    if (description.cloudEvents() && paths.stream().anyMatch(Redaction::startsAtData)) {
      paths.add(ENCODED_DATA);
    }
    removesEncodedData = paths.contains(ENCODED_DATA);
    List<PayloadPath> removed = new ArrayList<>();
    for (String text : paths) {
      PayloadPath path = PayloadPath.parse("redact", text);
      removed.add(path);
      otherReadings(path, description.batchKeys()).stream()
          .filter(reading -> findCovered(reading, stored).isEmpty())
          .forEach(removed::add);
    }
    redactor = new JsonRedactor(removed);
    String hash = ContentHash.of(String.join("\n", paths).getBytes(UTF_8));
    // If retries may differ, as with the analytics SDKs, the job never compares hashes. Without a
    // redact list, the hook id is then left empty to keep it out of the job's state.
    boolean needsHookId = !description.redact().isEmpty() || !description.retriesDiffer();
    hookId = needsHookId ? HOOK_PREFIX + hash.substring(0, 8) : "";
  }

  /**
   * Returns the redaction of a source, or empty if the source stores its payloads unchanged.
   *
   * @param stored the selectors of the event's id, type and time, which must not be redacted
   */
  static Optional<Redaction> of(SourceDescription description, List<Selector> stored) {
    return description.redact().isEmpty() && description.tokenField().isEmpty()
        ? Optional.empty()
        : Optional.of(new Redaction(description, stored));
  }

  private static boolean startsAtData(String path) {
    Step first = PayloadPath.parse("redact", path).steps().get(0);
    return first.isWildcard() || first.key().equals("data");
  }

  /**
   * Returns what else a path may mean. {@code items.*.email} means {@code items.email} if a single
   * item is not in an array, and so does {@code events.items.email} if {@code each} is {@code
   * events}.
   */
  private static List<PayloadPath> otherReadings(PayloadPath path, List<String> batch) {
    List<Step> steps = path.steps();
    List<Step> withoutArrays = new ArrayList<>(steps);
    if (steps.size() > 2) {
      withoutArrays.subList(1, steps.size() - 1).removeIf(Step::isWildcard);
    }
    List<Step> inElement = steps.subList(startsAt(batch, path) ? batch.size() : 0, steps.size());
    return List.of(new PayloadPath(withoutArrays), new PayloadPath(inElement));
  }

  private static boolean startsAt(List<String> batch, PayloadPath path) {
    return !batch.isEmpty()
        && path.steps().size() > batch.size()
        && path.keys().subList(0, batch.size()).equals(batch);
  }

  /**
   * Validates one path of a {@code redact} list. {@code key} names the setting in the error
   * message.
   *
   * @param batch see {@link SourceDescription#batchKeys}
   * @throws SettingException if the path is not understood, or would remove the id, type or time
   */
  static void validate(String key, String text, List<String> batch, List<Selector> stored) {
    PayloadPath path = PayloadPath.parse(key, text);
    // A payload is an object, so a path cannot start with an index.
    if (text.matches("\\[[^\"].*")
        || path.steps().stream()
            .anyMatch(
                step -> step.kind() == Kind.PLAIN && OTHER_NOTATION.matcher(step.key()).find())) {
      throw new SettingException(
          key,
          ("must be a path in the event, in which * stands for a whole name or an array element,"
                  + " such as 'items.*.email'; got '%s'. If a key is really named so, write it as [\"key\"]")
              .formatted(text));
    }
    if (startsAt(batch, path) && path.keys().get(batch.size()).matches("\\*|\\d+")) {
      throw new SettingException(
          key,
          "starts at the element of a batch; remove '%s.' from '%s'"
              .formatted(new PayloadPath(path.steps().subList(0, batch.size() + 1)), text));
    }
    Optional<Selector> covered = findCovered(path, stored);
    if (covered.isPresent()) {
      throw new SettingException(
          key,
          "'%s' covers %s, which is stored as the event's id, type or time; narrow the path"
              .formatted(text, covered.get()));
    }
  }

  private static Optional<Selector> findCovered(PayloadPath path, List<Selector> stored) {
    JsonRedactor redactor = new JsonRedactor(List.of(path));
    return stored.stream()
        .filter(
            selector ->
                selector.paths().stream().map(PayloadPath::keys).anyMatch(redactor::removes))
        .findFirst();
  }

  /** Returns whether redacted JSON would lose more if the paths started at a nested object. */
  public boolean matchesNestedObject(byte[] redacted) {
    return redactor.matchesAtAnyDepth(redacted);
  }

  /**
   * Returns whether a CloudEvent's {@code data_base64} field, which holds non-JSON data, is
   * removed.
   */
  public boolean removesEncodedData() {
    return removesEncodedData;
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
