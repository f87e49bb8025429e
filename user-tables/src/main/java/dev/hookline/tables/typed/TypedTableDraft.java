package dev.hookline.tables.typed;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Guesses a {@link TypedTableFile} from the latest payloads. It has their keys, but no value. */
public final class TypedTableDraft {

  private static final int MAX_COLUMNS = 100;
  private static final int MAX_LISTED_FIELDS = 200;

  /** Leaves room for a prefix and a number. */
  private static final int MAX_NAME_LENGTH = 54;

  private static final Pattern DELETING_TYPE =
      Pattern.compile("(?i)(^|[^a-z])(deleted?|destroy(ed)?)$");

  /** The path of an id within the envelopes that senders put around an object. */
  private static final Pattern WRAPPED_ID =
      Pattern.compile("((data|object|payload|resource|entity)\\.)+id");

  /** Why a field is only a comment. */
  private enum Omission {
    PERSONAL("May be personal data. Every analyst reads the table, so add only what you need:"),
    ONLY_NULL("Only null or empty so far, so the type is a guess:"),
    COPY("Copies of other columns, in these payloads:"),
    NO_ROOM("Over the limit of " + MAX_COLUMNS + " columns:");

    final String heading;

    Omission(String heading) {
      this.heading = heading;
    }
  }

  private final PayloadSample sample;
  private final List<SampledField> fields;
  private final Optional<SampledField> key;
  private final Map<SampledField, Omission> omissions = new HashMap<>();
  private final Map<SampledField, String> names = new HashMap<>();
  private final StringJoiner lines = new StringJoiner("\n");

  private TypedTableDraft(PayloadSample sample) {
    this.sample = sample;
    this.fields = sample.fields();
    this.key = findKey();
    chooseColumns();
  }

  /**
   * Returns the file's text.
   *
   * @param types the event types; empty for all
   * @throws HooklineException if no payload has a field
   */
  public static String of(ClickHouseClient auditor, String source, List<String> types) {
    PayloadSample sample = PayloadSample.read(auditor, source, types);
    if (sample.fields().isEmpty()) {
      throw HooklineException.error(
          "no stored event of %s%s has a payload with a field; send an event, or see what is stored: hookline query 'SELECT DISTINCT source, event_type FROM v_events'"
              .formatted(source, types.isEmpty() ? "" : " with a type in " + types));
    }
    return new TypedTableDraft(sample).yaml(source, types);
  }

  /** Takes the id in a known envelope, or else the id of the object that has the most fields. */
  private Optional<SampledField> findKey() {
    Comparator<SampledField> byEnvelope =
        Comparator.comparing(id -> WRAPPED_ID.matcher(id.path).matches() ? id.keys.size() : 0);
    return fields.stream()
        .filter(field -> field.key().equals("id") && field.kinds.equals(Set.of(ValueKind.TEXT)))
        .filter(id -> !id.isArray() && !id.isEventId())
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
    Set<String> taken = new HashSet<>(TypedTableFile.EVENT_COLUMNS);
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
      omissions.remove(
          sorted.stream().min(Comparator.comparing(SampledField::mayBePersonal)).orElseThrow());
    }
    // The object's own fields get the short names.
    String object = key.map(TypedTableDraft::parentOf).orElse("");
    sorted.stream()
        .sorted(
            Comparator.<SampledField, Boolean>comparing(omissions::containsKey)
                .thenComparing(field -> !field.path.startsWith(object)))
        .forEach(field -> names.put(field, addName(field.path, object, taken)));
  }

  private String yaml(String source, List<String> types) {
    lines.add(
        "# A draft from %s. See docs/read/typed-tables.md."
            .formatted(Numbers.count(sample.payloads, "payload")));
    lines.add(
        "# Every analyst reads these columns. An erasure sets a String to NULL, unless it has 'keep: true'.");
    lines.add("source: " + source);
    if (!types.isEmpty()) {
      lines.add("types: " + types.stream().map(YamlText::quote).toList());
    }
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
    if (key.isEmpty()) {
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
        sample.eventTypes.stream()
            .filter(DELETING_TYPE.asPredicate())
            .map(YamlText::quote)
            .toList();
    lines.add(
        deleting.isEmpty()
            ? "# deletedBy: [TYPE]    # the event types that delete an object; none has arrived yet"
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

  /** Returns a valid column name that was not yet in {@code taken}, without the object's path. */
  private static String addName(String path, String object, Set<String> taken) {
    String relative = path.startsWith(object) ? path.substring(object.length()) : path;
    String words = relative.replaceAll("[\\W_]+", "_");
    int excess = words.length() - MAX_NAME_LENGTH;
    String tail =
        excess <= 0 ? words : words.substring(Math.max(excess, words.indexOf('_', excess)));
    String base = tail.replaceAll("^_|_$", "");
    // In a query, these words would be constants.
    if (base.matches("(?i)|\\d.*|null|true|false|inf|infinity|nan")) {
      base = "field_" + base;
    }
    String name = base;
    for (int number = 2; !taken.add(name); number++) {
      name = base + "_" + number;
    }
    return name;
  }
}
