package dev.hookline.tables.typed;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Drafts a {@link TypedTableFile} from a {@link BuiltInObject}, or else from the latest payloads.
 * The draft has their keys, but no value.
 */
public final class TypedTableDraft {

  private static final int MAX_COLUMNS = 100;
  private static final int MAX_BUILT_IN_COLUMNS = 40;
  private static final int MAX_LISTED_FIELDS = 200;

  private static final String HEADER =
      """
      # A draft %s. See docs/read/typed-tables.md.
      # Every analyst reads these columns. An erasure sets a String to NULL, or with 'keep: true' replaces only the name.""";

  /** The path of an id within the envelopes that senders put around an object. */
  private static final Pattern WRAPPED_ID =
      Pattern.compile("((data|object|payload|resource|entity)\\.)+id");

  /** Why a field is only a comment. */
  private enum Omission {
    PERSONAL("May be personal data. Every analyst reads the table, so add only what you need:"),
    ONLY_NULL("Only null or empty so far, so the type is a guess:"),
    COPY("Copies of event_id, event_type or another column, in these payloads:"),
    NO_ROOM("Over the limit of columns for a draft:");

    final String heading;

    Omission(String heading) {
      this.heading = heading;
    }
  }

  private final DraftScope scope;
  private final PayloadSample sample;
  private final List<SampledField> fields;
  private final Optional<SampledField> key;
  private final Map<SampledField, Omission> omissions = new HashMap<>();
  private final Map<SampledField, String> names = new HashMap<>();
  private final StringJoiner lines = new StringJoiner("\n");

  private TypedTableDraft(DraftScope scope, PayloadSample sample) {
    this.scope = scope;
    this.sample = sample;
    this.fields = sample.fields();
    this.key = findKey();
    chooseColumns();
  }

  /**
   * Returns the file's text.
   *
   * @throws HooklineException if no payload has a field
   */
  public static String of(ClickHouseClient auditor, DraftScope scope) {
    Optional<BuiltInObject> known =
        scope.builtInObject().filter(object -> !object.columns().isEmpty());
    if (known.isPresent()) {
      return yaml(scope, known.get());
    }
    PayloadSample sample = PayloadSample.read(auditor, scope);
    if (sample.fields().isEmpty()) {
      throw scope.noPayloadError();
    }
    return new TypedTableDraft(scope, sample).yaml();
  }

  /**
   * Takes the key that a built-in sender is known to have. For a custom source, takes the id in a
   * known envelope, or else the id of the object that has the most fields.
   */
  private Optional<SampledField> findKey() {
    if (scope.isBuiltIn()) {
      return scope
          .builtInObject()
          .map(object -> object.pathOf(object.key().get(0)))
          .flatMap(path -> fields.stream().filter(field -> field.path.equals(path)).findAny());
    } else if (!scope.isOneObject()) {
      return Optional.empty();
    }
    Comparator<SampledField> byEnvelope =
        Comparator.comparing(id -> WRAPPED_ID.matcher(id.path).matches() ? id.keys.size() : 0);
    // The id of a CloudEvent is only a part of its event id, so it does not look like a copy.
    boolean isCloudEvent = fields.stream().anyMatch(field -> field.path.equals("specversion"));
    return fields.stream()
        .filter(id -> id.isObjectId() && !(isCloudEvent && id.path.equals("id")))
        .filter(id -> WRAPPED_ID.matcher(id.path).matches() || siblings(id) * 2 > fields.size())
        .max(byEnvelope.thenComparing(this::siblings));
  }

  private long siblings(SampledField id) {
    return fields.stream().filter(field -> field.path.startsWith(parentOf(id))).count();
  }

  private static String parentOf(SampledField id) {
    return id.path.substring(0, id.path.lastIndexOf('.') + 1);
  }

  /**
   * The key comes first, then a built-in object's own fields, the line items, the least nested
   * fields and the most frequent.
   */
  private void chooseColumns() {
    String object = key.map(TypedTableDraft::parentOf).orElse("");
    Comparator<SampledField> byImportance =
        Comparator.<SampledField, Boolean>comparing(field -> !key.equals(Optional.of(field)))
            .thenComparing(field -> scope.isBuiltIn() && !field.path.startsWith(object))
            .thenComparing(field -> field.keys.size() - (field.isLineItem() ? 1 : 0))
            .thenComparing(field -> -Math.min(field.values, sample.payloads));
    List<SampledField> chosen = new ArrayList<>();
    List<SampledField> sorted = fields.stream().sorted(byImportance).toList();
    for (SampledField field : sorted) {
      if (key.equals(Optional.of(field))) {
        chosen.add(field);
      } else if (field.mayBePersonal() || (scope.isBuiltIn() && field.isFreeText())) {
        omissions.put(field, Omission.PERSONAL);
      } else if (field.values == 0) {
        omissions.put(field, Omission.ONLY_NULL);
      } else if (field.isEventId()
          || field.isEventType()
          || chosen.stream().anyMatch(field::isCopyOf)) {
        omissions.put(field, Omission.COPY);
      } else if (chosen.size() == (scope.isBuiltIn() ? MAX_BUILT_IN_COLUMNS : MAX_COLUMNS)) {
        omissions.put(field, Omission.NO_ROOM);
      } else {
        chosen.add(field);
      }
    }
    // A file needs a column.
    if (chosen.isEmpty()) {
      sorted.stream().filter(field -> !field.mayBePersonal()).limit(1).forEach(omissions::remove);
    }
    // The object's own fields get the short names.
    ColumnNamer namer = new ColumnNamer(object);
    sorted.stream()
        .sorted(
            Comparator.<SampledField, Boolean>comparing(omissions::containsKey)
                .thenComparing(field -> !field.path.startsWith(object))
                .thenComparing(field -> field.path.contains("[")))
        .forEach(field -> names.put(field, namer.name(field.path)));
  }

  private static String yaml(DraftScope scope, BuiltInObject object) {
    StringJoiner lines = new StringJoiner("\n");
    lines.add(HEADER.formatted("with the main fields of this object")).add(scope.toYaml());
    lines.add(
        stateRule(
            object.key().stream().map(BuiltInObject::nameOf).toList(),
            BuiltInObject.nameOf(object.version())));
    lines.add(scope.deletionsToYaml(List.of(object.path(), "id")));
    if (object.partial()) {
      lines.add("partial: true    # a field that an event lacks keeps its value");
    }
    lines.add("columns:");
    object
        .columns()
        .forEach(
            (type, fields) ->
                fields.forEach(
                    field ->
                        lines.add(
                            "  "
                                + column(
                                    BuiltInObject.nameOf(field),
                                    object.pathOf(field),
                                    type,
                                    type.equals("String")))));
    if (!object.personal().isEmpty()) {
      lines.add("\n  # " + Omission.PERSONAL.heading);
    }
    for (String field : object.personal()) {
      lines.add(
          "  # "
              + column(
                  BuiltInObject.nameOf(field), object.pathOf(field), "String", /* keep= */ false));
    }
    return lines.toString();
  }

  private String yaml() {
    lines.add(HEADER.formatted("from " + Numbers.count(sample.payloads, "payload")));
    lines.add(
        "# Amounts are Float64, so round their sums. For exact cents, use Int64 or \"Decimal(18, 2)\".");
    lines.add(scope.toYaml());
    lines.add(key.map(this::stateRule).orElseGet(this::withoutKey));
    lines.add("columns:");
    fields.stream()
        .filter(field -> !omissions.containsKey(field))
        .forEach(field -> lines.add("  " + column(field)));
    for (Omission omission : Omission.values()) {
      addComments(
          omission.heading,
          fields.stream()
              .filter(field -> omissions.get(field) == omission)
              .map(this::column)
              .toList());
    }
    addComments("Left out, because a path has at most one *:", List.copyOf(sample.nestedArrays));
    if (sample.isIncomplete) {
      lines.add(
          "\n  # Some payloads or fields are left out, because they are unreadable or nested too deeply.");
    }
    return lines.toString();
  }

  private String withoutKey() {
    if (!scope.isOneObject()) {
      return "# There is no key, because these types seem to describe different objects.";
    }
    return """
        # There is no key, because Hookline does not know what identifies this object.
        # key: [COLUMN]    # the id of an object, which adds the view NAME_current""";
  }

  private String stateRule(SampledField id) {
    String version =
        fields.stream()
            .filter(field -> !omissions.containsKey(field) && field.path.startsWith(parentOf(id)))
            .filter(field -> !field.isArray() && field.keys.size() == id.keys.size())
            .filter(SampledField::isVersion)
            // A local time goes back when daylight saving time ends.
            .min(Comparator.comparing(SampledField::lacksOffset))
            .map(names::get)
            .orElse("");
    return stateRule(List.of(nameOf(id)), version) + "\n" + scope.deletionsToYaml(id.keys);
  }

  /** Takes the names of columns; the version may be an empty string. */
  private static String stateRule(List<String> key, String version) {
    StringJoiner lines = new StringJoiner("\n");
    lines.add(
        "key: %s    # adds the view NAME_current, with the newest row of each object"
            .formatted(key));
    if (!version.isEmpty()) {
      lines.add("version: %s    # decides which row is the newest".formatted(version));
    }
    return lines.toString();
  }

  private void addComments(String heading, List<String> entries) {
    if (!entries.isEmpty()) {
      lines.add("\n  # " + heading);
      entries.stream().limit(MAX_LISTED_FIELDS).forEach(entry -> lines.add("  # " + entry));
    }
    if (entries.size() > MAX_LISTED_FIELDS) {
      lines.add("  # and %d more".formatted(entries.size() - MAX_LISTED_FIELDS));
    }
  }

  private String column(SampledField field) {
    boolean keep =
        key.equals(Optional.of(field))
            || (field.values > 0 && field.isKept() && !field.mayBePersonal());
    return column(nameOf(field), field.path, ValueKind.columnType(field.kinds), keep)
        + (field.lacksOffset() ? "    # has no offset: add timeZone, unless it is UTC" : "");
  }

  private static String column(String name, String path, String type, boolean keep) {
    return "%s: {path: %s, type: %s%s}"
        .formatted(name, YamlText.quote(path), YamlText.quote(type), keep ? ", keep: true" : "");
  }

  private String nameOf(SampledField field) {
    return Objects.requireNonNull(names.get(field));
  }
}
