package dev.hookline.tables.typed;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.json.PayloadPath;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where an update says which values it has replaced, as in Stripe's {@code previous_attributes}.
 * Each row keeps hashes of them, from which the current state orders the updates of one second,
 * also after the payloads are gone.
 *
 * <p>A field is a member of the object, and its hash is the sum of the hashes of the values in it.
 * So neither the order of the members nor a null matters, and the old value of a nested member is
 * enough to compute the field's old hash. A hash has only 16 bits, because it outlives an erasure
 * and must not reveal the value.
 *
 * @param object the keys that lead to the object
 * @param changes the keys that lead to the previous values
 * @param member the key under which each of them is; empty if they have the shape of the object
 * @param pairs the paths of a sender that has no object of changes: for each of some values, where
 *     its previous one is. Stored only if it has an entry, so that other definitions keep their
 *     checksums
 */
public record PreviousValues(
    List<String> object,
    List<String> changes,
    String member,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> pairs) {

  /** Marks a previous value in a path in snake_case. A sender's address is no such value. */
  private static final Pattern PREVIOUS =
      Pattern.compile("(?<![^_])(previous|prev|old|from(?=_(state|status|stage)))_");

  private static final Pattern CURRENT = Pattern.compile("(?<![^_])(new|current|to)_");

  /** The stored map from the hash of each field's name to that of its value. */
  public static final String FIELDS = "field_hashes";

  /** The stored map that gives the previous hashes when it is added to {@link #FIELDS}. */
  public static final String CHANGES = "change_hashes";

  static final List<String> COLUMNS = List.of(FIELDS, CHANGES);
  static final String COLUMN_TYPE = "Map(UInt32, UInt16)";

  /** The objects whose {@code edited} action has {@code changes}, on GitHub or Gitea. */
  private static final List<String> EDITABLE =
      List.of(
          "issue",
          "pull_request",
          "comment",
          "review",
          "discussion",
          "milestone",
          "label",
          "release");

  /** Deeper objects are compared as texts, like arrays. */
  private static final int DEPTH = 4;

  /** A path is a text with 8 characters for each key, so that a parent's path is its prefix. */
  private static final String STEP = "hex(bitOr(xxHash32(%s), 0x10000000))";

  private static final String MEMBERS =
      "arrayMap((k, v) -> (%s, v), arraySlice(JSONExtractKeysAndValuesRaw(json, %%s), 1, 256))"
          .formatted(STEP.formatted("k"));

  private static final String ONE_LEVEL_DOWN =
      """
      arrayFlatten(arrayMap((p, v) -> if(startsWith(v, '{"') AND length(v) <= 100000,
          arrayMap((k, w) -> (p || %s, w), JSONExtractKeysAndValuesRaw(v)), [(p, v)]), %%s))"""
          .formatted(STEP.formatted("k"));

  private static final String ONLY_MEMBER =
      "arrayMap((p, v) -> (left(p, -8), v), arrayFilter((p, v) -> length(p) > 8 AND endsWith(p, %s), %s))";

  /**
   * The JSON of a paired value. A sender may quote a number or a boolean on one side only, so
   * {@code "7.50"} becomes {@code 7.5}. The values of an object are hashed as they are, because
   * they must match the hashes in the stored rows.
   */
  private static final String UNQUOTED =
      """
      replaceRegexpOne(JSONExtractRaw(json, %s), '^"(true|false|-?[0-9]+)(?:([.][0-9]*[1-9])0*|[.]0+)?"$', '\\\\1\\\\2')""";

  private static final String HASHED =
      "arrayMap((p, v) -> (p, %d, if(v IN ('null', '{}'), 0, toInt64(toUInt16(cityHash64(p, v))))), %s)";

  /** Once sorted, a previous value comes right before the values that have replaced it. */
  private static final String DIFFERENCES =
      """
      arraySort(arrayConcat(old_leaves, new_leaves)) AS leaves,
      arrayFill(p -> p != '', arrayMap(l -> if(l.2 = 0, l.1, ''), leaves)) AS old_paths,
      arrayMap(l -> (l.1, l.2, if(l.2 = 0, l.3, -l.3)),
          arrayFilter((l, p) -> p != '' AND startsWith(l.1, p), leaves, old_paths)) AS differences""";

  private static final String SUM_BY_FIELD =
      """
      CAST(arrayReduce('sumMap', [arrayMap(l -> reinterpretAsUInt32(unhex(left(l.1, 8))), %s)],
          [arrayMap(l -> l.3, %<s)]) AS %s)""";

  /** Sorts the {@code pairs}, which may be null. */
  public PreviousValues {
    pairs = new TreeMap<>(Objects.requireNonNullElse(pairs, Map.of()));
  }

  private PreviousValues(List<String> object, List<String> changes, String member) {
    this(object, changes, member, Map.of());
  }

  /** Returns where a table's sender has its previous values, if the table shows that. */
  static Optional<PreviousValues> of(
      List<String> sources, List<String> keyPaths, List<String> paths) {
    // Another sender may have a data.object too, without being Stripe.
    boolean isUnknown =
        sources.stream().allMatch(CustomSources::isCustom) && !sources.contains("custom-stripe");
    return isUnknown
        ? ofColumns(paths).or(() -> find(sources, keyPaths))
        : find(sources, keyPaths).or(() -> ofColumns(paths));
  }

  /**
   * Recognises the pairs among the paths of a table's columns, such as {@code new_status_id} and
   * {@code previous_status_id}.
   */
  private static Optional<PreviousValues> ofColumns(List<String> paths) {
    List<String> single = paths.stream().filter(path -> !PayloadSql.isArray(path)).toList();
    Map<String, String> pairs = new TreeMap<>();
    for (String before : single) {
      Matcher marked = PREVIOUS.matcher(SampledField.toSnakeCase(before));
      if (marked.find()) {
        String name = marked.replaceFirst("");
        single.stream()
            .filter(
                now -> CURRENT.matcher(SampledField.toSnakeCase(now)).replaceFirst("").equals(name))
            .forEach(now -> pairs.put(now, before));
      }
    }
    return Optional.of(new PreviousValues(List.of(), List.of(), "", pairs))
        .filter(_ -> !pairs.isEmpty());
  }

  /**
   * Recognises the sender by its source or, because a custom source can have any name, by the path
   * of a column of the key.
   */
  private static Optional<PreviousValues> find(List<String> sources, List<String> keyPaths) {
    Stream.Builder<PreviousValues> known = Stream.builder();
    known.add(
        new PreviousValues(List.of("data", "object"), List.of("data", "previous_attributes"), ""));
    if (sources.contains("gitlab")) {
      known.add(new PreviousValues(List.of("object_attributes"), List.of("changes"), "previous"));
    }
    if (sources.contains("github") || sources.contains("gitea")) {
      EDITABLE.forEach(
          name -> known.add(new PreviousValues(List.of(name), List.of("changes"), "from")));
    }
    return known
        .build()
        .filter(
            sender ->
                keyPaths.stream()
                    .anyMatch(path -> path.startsWith(String.join(".", sender.object) + ".")))
        .findFirst();
  }

  /**
   * Adds the {@link #COLUMNS} to a statement that has {@link PayloadSql#DEFINE_JSON}.
   *
   * @param with gets the entries that the values need in the WITH clause
   */
  void addColumns(StringJoiner names, StringJoiner values, StringJoiner with) {
    String old = pairs.isEmpty() ? leaves(changes) : pairedLeaves(pairs::get);
    if (!member.isEmpty()) {
      old = ONLY_MEMBER.formatted(STEP.formatted(Literals.of(member)), old);
    }
    with.add(HASHED.formatted(0, old) + " AS old_leaves");
    with.add(
        HASHED.formatted(1, pairs.isEmpty() ? leaves(object) : pairedLeaves(path -> path))
            + " AS new_leaves");
    with.add(DIFFERENCES);
    COLUMNS.forEach(names::add);
    values.add(SUM_BY_FIELD.formatted("new_leaves", COLUMN_TYPE));
    values.add(SUM_BY_FIELD.formatted("differences", COLUMN_TYPE));
  }

  /** Like {@link #leaves}, for one side of the pairs. Both sides get the path of the new value. */
  private String pairedLeaves(UnaryOperator<String> side) {
    StringJoiner leaves = new StringJoiner(", ", "arrayFilter((p, v) -> v != '', [", "])");
    for (String path : pairs.keySet()) {
      String keys =
          PayloadPath.parse("path", side.apply(path)).keys().stream()
              .map(Literals::of)
              .collect(Collectors.joining(", "));
      leaves.add("(%s, %s)".formatted(STEP.formatted(Literals.of(path)), UNQUOTED.formatted(keys)));
    }
    return leaves.toString();
  }

  /** Returns SQL for the paths and the JSON of all values in an object. */
  private static String leaves(List<String> keys) {
    String leaves =
        MEMBERS.formatted(keys.stream().map(Literals::of).collect(Collectors.joining(", ")));
    for (int level = 0; level < DEPTH; level++) {
      leaves = ONE_LEVEL_DOWN.formatted(leaves);
    }
    return leaves;
  }
}
