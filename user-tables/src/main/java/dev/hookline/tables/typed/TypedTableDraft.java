package dev.hookline.tables.typed;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Guesses a {@link TypedTableFile} from the latest payloads. It has their keys, but no value. */
public final class TypedTableDraft {

  private static final int MAX_COLUMNS = 100;
  private static final int MAX_LISTED_FIELDS = 200;

  /** The path of an id within the envelopes that senders put around an object. */
  private static final Pattern WRAPPED_ID =
      Pattern.compile("((data|object|payload|resource|entity)\\.)+id");

  /** Why a field is only a comment. */
  private enum Omission {
    PERSONAL("May be personal data. Every analyst reads the table, so add only what you need:"),
    ONLY_NULL("Only null or empty so far, so the type is a guess:"),
    COPY("Copies of event_id, event_type or another column, in these payloads:"),
    NO_ROOM("Over the limit of " + MAX_COLUMNS + " columns:");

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
    this.key = scope.isOneObject() ? findKey() : Optional.empty();
    chooseColumns();
  }

  /**
   * Returns the file's text.
   *
   * @throws HooklineException if no payload has a field
   */
  public static String of(ClickHouseClient auditor, DraftScope scope) {
    PayloadSample sample = PayloadSample.read(auditor, scope.source(), scope.types());
    if (sample.fields().isEmpty()) {
      throw scope.noPayloadError();
    }
    return new TypedTableDraft(scope, sample).yaml();
  }

  /** Takes the id in a known envelope, or else the id of the object that has the most fields. */
  private Optional<SampledField> findKey() {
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
    return id.path.substring(0, id.path.length() - "id".length());
  }

  /** The key comes first, then the line items, the least nested fields and the most frequent. */
  private void chooseColumns() {
    Comparator<SampledField> byImportance =
        Comparator.<SampledField, Boolean>comparing(field -> !key.equals(Optional.of(field)))
            .thenComparing(field -> field.keys.size() - (field.isLineItem() ? 1 : 0))
            .thenComparing(field -> -Math.min(field.values, sample.payloads));
    List<SampledField> chosen = new ArrayList<>();
    List<SampledField> sorted = fields.stream().sorted(byImportance).toList();
    for (SampledField field : sorted) {
      if (key.equals(Optional.of(field))) {
        chosen.add(field);
      } else if (field.mayBePersonal()) {
        omissions.put(field, Omission.PERSONAL);
      } else if (field.values == 0) {
        omissions.put(field, Omission.ONLY_NULL);
      } else if (field.isEventId()
          || field.isEventType()
          || chosen.stream().anyMatch(field::isCopyOf)) {
        omissions.put(field, Omission.COPY);
      } else if (chosen.size() == MAX_COLUMNS) {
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
    String object = key.map(TypedTableDraft::parentOf).orElse("");
    ColumnNamer namer = new ColumnNamer(object);
    sorted.stream()
        .sorted(
            Comparator.<SampledField, Boolean>comparing(omissions::containsKey)
                .thenComparing(field -> !field.path.startsWith(object))
                .thenComparing(field -> field.path.contains("[")))
        .forEach(field -> names.put(field, namer.name(field.path)));
  }

  private String yaml() {
    lines.add(
        "# A draft from %s. See docs/read/typed-tables.md."
            .formatted(Numbers.count(sample.payloads, "payload")));
    lines.add(
        "# Every analyst reads these columns. An erasure sets a String to NULL, unless it has 'keep: true'.");
    lines.add(
        "# Whole numbers are Decimal too, because a later fraction would be NULL in an Int64 column.");
    lines.add(scope.toYaml());
    addKey();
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

  private void addKey() {
    if (!scope.isOneObject()) {
      lines.add("# There is no key, because these types seem to describe different objects.");
      return;
    } else if (key.isEmpty()) {
      lines.add("# key: [COLUMN]    # the id of an object, which adds the view NAME_current");
      return;
    }
    lines.add(
        "key: [%s]    # adds the view NAME_current, with the newest row of each object"
            .formatted(names.get(key.get())));
    String object = parentOf(key.get());
    fields.stream()
        .filter(
            field ->
                !omissions.containsKey(field) && field.path.startsWith(object) && !field.isArray())
        .filter(field -> field.keys.size() == key.get().keys.size() && field.isVersion())
        .findFirst()
        .ifPresent(
            field ->
                lines.add(
                    "version: %s    # decides which row is the newest"
                        .formatted(names.get(field))));
    List<String> deleting =
        scope.types().stream().filter(EventTypeGrouper::isDeletion).map(YamlText::quote).toList();
    lines.add(
        deleting.isEmpty()
            ? "# deletedBy: [TYPE]    # the event types that delete an object"
            : "deletedBy: " + deleting);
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
    return "%s: {path: %s, type: %s%s}%s"
        .formatted(
            names.get(field),
            YamlText.quote(field.path),
            YamlText.quote(ValueKind.columnType(field.kinds)),
            keep ? ", keep: true" : "",
            field.lacksOffset() ? "    # has no offset: add timeZone, unless it is UTC" : "");
  }
}
