package dev.hookline.tables.typed;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.provider.custom.SourceDescription;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/**
 * Drafts a {@link TypedTableFile} from a {@link Model}, or else from the latest payloads. The draft
 * has their keys, but no value.
 */
public final class TypedTableDraft {

  private static final int MAX_COLUMNS = 100;
  private static final int MAX_BUILT_IN_COLUMNS = 40;
  private static final int MAX_LISTED_FIELDS = 200;

  private static final String HEADER =
      TypedTableFile.SCHEMA_LINE
          + "\n"
          + """
      # A draft %s. See docs/read/typed-tables.md.
      # Every analyst reads these columns. An erasure sets a String to NULL, or with 'keep: true' replaces only the name.""";

  private static final String COLUMN = "%s: {path: %s, type: %s%s}";
  private static final String KEEP = ", keep: true";
  private static final String PARTIAL =
      "partial: true    # a field that an event lacks keeps its value";

  /** The fields of an event's context, except those that identify it. */
  private static final Pattern CONTEXT =
      Pattern.compile("(" + DraftKey.CONTEXT + ")\\.(?!(id|full_name)$).*");

  /** Why a field is only a comment. */
  private enum Omission {
    PERSONAL("May be personal data. Every analyst reads the table, so add only what you need:"),
    FREE_TEXT("Free text, which may say anything about anybody:"),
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
  private final SourceHints source;
  private final DraftKey key;
  private final Map<SampledField, Omission> omissions = new HashMap<>();
  private final Map<SampledField, String> names = new HashMap<>();
  private final StringJoiner lines = new StringJoiner("\n");

  private TypedTableDraft(DraftScope scope, PayloadSample sample, SourceHints source) {
    this.scope = scope;
    this.source = source;
    this.sample = sample;
    this.fields = sample.fields();
    this.key = findKey();
    chooseColumns();
  }

  /**
   * Returns the file's text.
   *
   * @param descriptions of a custom source, one for each organisation that is known to have it
   * @throws HooklineException if no payload has a field
   */
  public static String of(
      ClickHouseClient auditor, DraftScope scope, List<SourceDescription> descriptions) {
    Optional<Model> known = scope.builtInObject().filter(object -> !object.columns().isEmpty());
    if (known.isPresent()) {
      return yaml(scope, known.get());
    }
    SourceHints source = SourceHints.of(descriptions);
    PayloadSample sample = PayloadSample.read(auditor, scope.condition(), source);
    if (sample.fields().isEmpty()) {
      throw scope.noPayloadError();
    }
    return new TypedTableDraft(scope, sample, source).yaml();
  }

  private DraftKey findKey() {
    if (!scope.isOneObject()) {
      return DraftKey.refused("these types seem to describe different objects");
    } else if (scope.isBuiltIn()) {
      return scope
          .builtInObject()
          .map(object -> DraftKey.of(sample, object))
          .orElse(DraftKey.UNKNOWN);
    }
    return DraftKey.guess(sample, source, scope.isExport());
  }

  /**
   * The key and the fields that the source names come first, then the object's own fields. Among
   * these, the flags of nested objects come last, after the line items, the least nested fields and
   * the most frequent.
   */
  private void chooseColumns() {
    String object = key.object();
    int depth = key.parts().isEmpty() ? 1 : key.parts().getLast().keys.size();
    Comparator<SampledField> byImportance =
        Comparator.<SampledField, Boolean>comparing(field -> !key.parts().contains(field))
            .thenComparing(field -> field.role == SampledField.Role.NONE)
            .thenComparing(this::isOfAnotherObject)
            .thenComparing(
                field -> field.keys.size() > depth && field.kinds.equals(Set.of(ValueKind.BOOL)))
            .thenComparing(field -> field.keys.size() - (field.isLineItem() ? 1 : 0))
            .thenComparing(field -> -Math.min(field.values, sample.payloads()));
    List<SampledField> chosen = new ArrayList<>();
    List<SampledField> sorted = fields.stream().sorted(byImportance).toList();
    for (SampledField field : sorted) {
      // The event id shows each of its parts anyway.
      boolean isInEventId = field.role == SampledField.Role.ID && !field.hasPersonalValue();
      if (key.parts().contains(field)) {
        chosen.add(field);
      } else if (field.mayBePersonal() && !isInEventId) {
        omissions.put(field, Omission.PERSONAL);
      } else if (field.isFreeText(scope.isBuiltIn()) && !isInEventId) {
        omissions.put(field, Omission.FREE_TEXT);
      } else if (field.values == 0) {
        omissions.put(field, Omission.ONLY_NULL);
      } else if (field.isEventId()
          || field.isEventType()
          || key.fallback().equals(Optional.of(field))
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
      sorted.stream()
          .filter(field -> !field.mayBePersonal() && !field.isFreeText(scope.isBuiltIn()))
          .limit(1)
          .forEach(omissions::remove);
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

  private boolean isOfAnotherObject(SampledField field) {
    if (key.object().isEmpty()) {
      return CONTEXT.matcher(field.path).matches();
    }
    return field.keys.size() > 1 && !field.path.startsWith(key.object());
  }

  /** Returns the file that a model stands for. */
  public static String of(Model model) {
    return yaml(
        new DraftScope(
            model.source(),
            model.eventTypes(),
            /* isOneObject= */ true,
            /* isExport= */ false,
            List.of()),
        model);
  }

  private static String yaml(DraftScope scope, Model object) {
    StringJoiner lines = new StringJoiner("\n");
    lines.add(HEADER.formatted("with the main fields of this object")).add(scope.toYaml());
    if (!object.key().isEmpty()) {
      lines.add(stateRule(object.keyColumns(), Model.nameOf(object.version())));
      lines.add(scope.deletionsToYaml(List.of(object.path(), "id"), _ -> List.of()));
    }
    if (object.partial()) {
      lines.add(PARTIAL);
    }
    lines.add("columns:");
    object
        .fileColumns()
        .forEach(
            (name, column) ->
                lines.add(
                    "  "
                        + column(
                            name,
                            column.path(),
                            column.type(),
                            (column.keep() ? KEEP : "") + column.selection().toYaml())));
    if (!object.personal().isEmpty()) {
      lines.add("\n  # " + Omission.PERSONAL.heading);
    }
    for (String field : object.personal()) {
      lines.add(
          "  # " + column(Model.nameOf(field), object.pathsOf(field), "String", /* options= */ ""));
    }
    return lines.toString();
  }

  private String yaml() {
    lines.add(HEADER.formatted("from " + Numbers.count(sample.payloads(), "payload")));
    if (fields.stream().anyMatch(field -> field.columnType().startsWith("Decimal"))) {
      lines.add(
          "# Amounts are exact decimals. A quotient is cut off at their scale, so divide toFloat64(amount).");
    }
    lines.add(scope.toYaml());
    lines.add(key.parts().isEmpty() ? withoutKey() : stateRule());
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
    return "# There is no key, because %s.".formatted(key.problem())
        + (scope.isOneObject()
            ? "\n# key: [COLUMN]    # the id of an object, which adds the view NAME_current"
            : "");
  }

  private String stateRule() {
    SampledField id = key.parts().getLast();
    List<SampledField> members =
        fields.stream()
            .filter(field -> !omissions.containsKey(field) && field.path.startsWith(key.object()))
            .filter(field -> !field.isArray() && field.keys.size() == id.keys.size())
            .toList();
    List<String> changes =
        sample.types().stream()
            .filter(
                type -> !EventTypeGrouper.isDeletion(type) && !EventTypeGrouper.isCreation(type))
            .toList();
    String version =
        members.stream()
            // A change without the version would lose against every other row.
            .filter(field -> field.isVersion() && field.types.containsAll(changes))
            // A local time goes back when daylight saving time ends.
            .min(Comparator.comparing(SampledField::lacksOffset))
            .map(names::get)
            .orElse("");
    SampledHistory history = new SampledHistory(sample, key);
    return stateRule(key.parts().stream().map(this::nameOf).toList(), version)
        + "\n"
        + scope.deletionsToYaml(id.keys, history::typesAfter)
        + (history.hasPartialUpdates(changes, members) || history.hasOnlyNotices()
            ? "\n" + PARTIAL
            : "");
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
    boolean isKey = key.parts().contains(field);
    boolean keep = isKey || (field.values > 0 && field.isKept() && !field.mayBePersonal());
    String path =
        key.fallback()
            .filter(_ -> isKey)
            .map(other -> YamlText.list(List.of(field.path, other.path)))
            .orElse(YamlText.quote(field.path));
    String type = field.columnType();
    String options = keep ? KEEP : "";
    String comment = "";
    // If the source reads a field such as modified_gmt, its zone says nothing about the others.
    boolean hasZone =
        !source.zones().isEmpty()
            && source.time().stream()
                .flatMap(time -> sample.field(time).stream())
                .noneMatch(SampledField::isUtc);
    if (hasZone && source.zones().size() == 1) {
      options +=
          field.isTime() && !field.isUtc() ? ", timeZone: " + source.zones().iterator().next() : "";
    } else if (hasZone && field.lacksOffset()) {
      type = "String";
      comment = "    # has no offset, and the organisations have different zones";
    } else if (field.lacksOffset()) {
      comment = "    # has no offset: add timeZone, unless it is UTC";
    }
    if (field.needsFormat && type.startsWith("Date")) {
      options += ", timeFormat: " + YamlText.quote(source.format().orElseThrow());
    }
    return COLUMN.formatted(nameOf(field), path, YamlText.quote(type), options) + comment;
  }

  private static String column(String name, List<String> paths, String type, String options) {
    String path = paths.size() == 1 ? YamlText.quote(paths.getFirst()) : YamlText.list(paths);
    return COLUMN.formatted(name, path, YamlText.quote(type), options);
  }

  private String nameOf(SampledField field) {
    return Objects.requireNonNull(names.get(field));
  }
}
