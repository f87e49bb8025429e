package dev.hookline.tables.typed;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The fields that identify an object in a {@link PayloadSample}, or the reason why none do.
 *
 * @param parts empty if there is no key
 * @param fallback where the payloads that lack the only part have its value
 * @param problem why there is no key, or an empty string
 */
record DraftKey(List<SampledField> parts, Optional<SampledField> fallback, String problem) {

  static final DraftKey UNKNOWN = refused("Hookline does not know what identifies this object");

  /** The keys that senders put around an object. */
  static final String ENVELOPE =
      "data|object|payload|resource|entity|item|record|detail|content|event|properties";

  /** The keys under which senders say where an event happened, or who caused it. */
  static final String CONTEXT =
      "repository|project|organization|enterprise|installation|workspace|account|customer|sender|actor|user";

  private static final String ID = "(id|uu?id|gu?id|sid)";
  private static final Pattern IN_ENVELOPE = Pattern.compile("((" + ENVELOPE + ")\\.)+");

  static DraftKey refused(String problem) {
    return new DraftKey(List.of(), Optional.empty(), problem);
  }

  /** Takes the key that a built-in sender is known to have. */
  static DraftKey of(PayloadSample sample, Model object) {
    return at(
        sample, object.key().stream().map(field -> object.pathsOf(field).getFirst()).toList());
  }

  /** Guesses the key of a custom source, and refuses one that the sample contradicts. */
  static DraftKey guess(PayloadSample sample, SourceHints source, boolean isExport) {
    Optional<SampledField> found = findId(sample);
    // The rows of an export may repeat an id, as the lines of an order do, without being updates.
    if ((isExport || source.hasRows())
        && !source.id().isEmpty()
        && found
            .filter(
                id ->
                    id.keys.size() > 1
                        || (isUpdatedLater(sample, id) && !needsOtherParts(sample, id, source)))
            .isEmpty()) {
      return ofRows(sample, source);
    } else if (found.isEmpty()) {
      return UNKNOWN;
    }
    SampledField id = found.get();
    Optional<SampledField> fallback = findFallback(sample, id);
    if (id.payloads() < sample.payloads() && fallback.isEmpty()) {
      return missing(id);
    } else if (isShared(sample, id, source)) {
      return refused("different objects have the same " + YamlText.quote(id.path));
    }
    return new DraftKey(List.of(id), fallback, "");
  }

  /** A row's id may include the time of its last change, which would make each change an object. */
  private static DraftKey ofRows(PayloadSample sample, SourceHints source) {
    DraftKey key =
        at(
            sample,
            source.id().stream()
                .filter(path -> sample.field(path).filter(SampledField::isVersion).isEmpty())
                .toList());
    return key.parts.stream().anyMatch(SampledField::hasPersonalValue)
        ? refused("the source's id looks personal, and every analyst would read it")
        : key;
  }

  /** Returns whether the source's id has this field and one that is no time, as [id, sku] does. */
  private static boolean needsOtherParts(
      PayloadSample sample, SampledField id, SourceHints source) {
    return source.id().contains(id.path)
        && source.id().stream()
            .filter(path -> !path.equals(id.path) && !source.time().contains(path))
            .anyMatch(path -> sample.field(path).filter(SampledField::isVersion).isEmpty());
  }

  private static DraftKey at(PayloadSample sample, List<String> paths) {
    List<SampledField> parts = paths.stream().flatMap(path -> sample.field(path).stream()).toList();
    if (paths.isEmpty() || parts.size() < paths.size()) {
      return UNKNOWN;
    }
    return parts.stream()
        .filter(part -> part.payloads() < sample.payloads())
        .findFirst()
        .map(DraftKey::missing)
        .orElse(new DraftKey(parts, Optional.empty(), ""));
  }

  private static DraftKey missing(SampledField part) {
    return refused("some payloads lack " + YamlText.quote(part.path));
  }

  /** Returns the field that most likely has the id of the object that the payloads are about. */
  static Optional<SampledField> findId(PayloadSample sample) {
    List<String> words =
        sample.types().stream()
            .flatMap(type -> SampledField.wordsOf(type).stream())
            .distinct()
            .toList();
    // The id of a CloudEvent is only a part of its event id, so it does not look like a copy.
    boolean isCloudEvent = sample.field("specversion").isPresent();
    List<SampledField> ids =
        sample.fields().stream()
            .filter(id -> id.mayBeId() && id.key().matches("(.*_)?" + ID))
            .filter(id -> !(isCloudEvent && id.path.equals("id")))
            .toList();
    Map<SampledField, Integer> ranks = new HashMap<>();
    ids.forEach(id -> ranks.put(id, rank(sample, id, words)));
    return ids.stream()
        .filter(id -> ranks.getOrDefault(id, 0) > 0)
        .max(
            Comparator.<SampledField>comparingInt(id -> ranks.getOrDefault(id, 0))
                .thenComparing(id -> id.values)
                .thenComparing(id -> sample.fieldsBeside(id).size())
                .thenComparing(id -> id.key().equals("id"))
                .thenComparing(id -> -words.indexOf(id.keys.getLast().split("_", 2)[0])))
        .map(id -> innermostCopy(id, ids));
  }

  /**
   * Returns how strongly an id's place says that it is the object's; 0 if not at all. For {@code
   * order.paid}, the order is {@code data.id}, {@code order.id}, {@code id}, {@code order_id}, and
   * last the id of the object that has most of the fields.
   */
  private static int rank(PayloadSample sample, SampledField id, List<String> words) {
    boolean isPlain = id.key().matches(ID);
    boolean isTop = id.keys.size() == 1;
    boolean isWrapped = IN_ENVELOPE.matcher(id.parent().toLowerCase(Locale.ROOT)).matches();
    if (!isPlain) {
      boolean isNamed = isNamed(id.key().replaceFirst("_" + ID + "$", ""), words);
      return isNamed && (isTop || isWrapped) ? (isSharedByTypes(sample, id) ? 4 : 2) : 0;
    } else if (isWrapped) {
      return 7 + id.keys.size();
    } else if (isTop) {
      // An id that no two types share may be that of the delivery.
      return isSharedByTypes(sample, id) ? 6 : 3;
    }
    int size = sample.fieldsBeside(id).size();
    String object = id.keys.get(id.keys.size() - 2);
    boolean isNamed = isNamed(object, words);
    if (size > 1 && isNamed) {
      return 5;
    }
    boolean isContext = !isNamed && id.keys.size() == 2 && object.matches(CONTEXT);
    return size * 2 > sample.fields().size() && !isContext ? 1 : 0;
  }

  private static boolean isNamed(String object, List<String> wordsOfTypes) {
    return !object.matches("event|webhook")
        && wordsOfTypes.containsAll(SampledField.wordsOf(object));
  }

  /** Square has the id both in the envelope and beside the object's fields. */
  private static SampledField innermostCopy(SampledField id, List<SampledField> ids) {
    return ids.stream()
        .filter(other -> other.key().matches(ID) && other.keys.size() > id.keys.size())
        .filter(other -> id.keys.size() > 1 && other.path.startsWith(id.parent()))
        .filter(other -> other.hasValuesOf(id) && !id.isCounter())
        .findFirst()
        .orElse(id);
  }

  /** A deletion may have the id elsewhere, such as at {@code order_id} for {@code order.id}. */
  private static Optional<SampledField> findFallback(PayloadSample sample, SampledField id) {
    List<Integer> lacking =
        IntStream.range(0, sample.payloads()).filter(i -> !id.isIn(i)).boxed().toList();
    Set<Long> known = sample.byValue(id).keySet();
    List<SampledField> others =
        sample.fields().stream()
            .filter(other -> other.mayBeId() && other.key().matches("(.*_)?" + ID))
            .filter(other -> other.values == lacking.size() && other.kinds.equals(id.kinds))
            .filter(other -> lacking.stream().allMatch(other::isIn))
            .filter(other -> !Collections.disjoint(known, sample.byValue(other).keySet()))
            .toList();
    return others.size() == 1 ? Optional.of(others.getFirst()) : Optional.empty();
  }

  private static boolean isSharedByTypes(PayloadSample sample, SampledField id) {
    return sample.byValue(id).values().stream()
        .anyMatch(same -> distinct(same, i -> sample.event(i).type()) > 1);
  }

  /** Returns whether an id occurs again, and always at another time. */
  private static boolean isUpdatedLater(PayloadSample sample, SampledField id) {
    Collection<List<Integer>> objects = sample.byValue(id).values();
    return objects.size() < id.payloads()
        && objects.stream()
            .allMatch(same -> distinct(same, i -> sample.event(i).time()) == same.size());
  }

  /** Returns whether one id has two times of creation, like a number within a project. */
  private static boolean isShared(PayloadSample sample, SampledField id, SourceHints source) {
    Collection<List<Integer>> objects = sample.byValue(id).values();
    return sample.fieldsBeside(id).stream()
        .filter(field -> field.isCreationTime() && field.parent().equals(id.parent()))
        .filter(created -> !source.time().contains(created.path))
        .anyMatch(
            created ->
                objects.stream()
                    .map(same -> same.stream().filter(created::isIn).toList())
                    .anyMatch(same -> distinct(same, created::hashAt) > 1));
  }

  private static long distinct(List<Integer> payloads, Function<Integer, Object> value) {
    return payloads.stream().map(value).distinct().count();
  }

  /** Returns the path of the object with a dot at its end, or an empty string. */
  String object() {
    return parts.isEmpty() ? "" : parts.getLast().parent();
  }
}
