package dev.hookline.tables.typed;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hookline.provider.custom.CustomSources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What Hookline knows of one kind of a sender's objects, from {@code models/SENDER.yaml}. A model
 * with columns is a whole {@link TypedTableFile}; for any other, a draft takes them from the
 * payloads.
 *
 * <p>A field is a path within the object, or within the payload if it starts with a slash. {@code
 * name=a|b} names its column, and gives alternative paths.
 *
 * @param object the key of its entry
 * @param table the name of its table by default
 * @param about what the table holds, in a few words
 * @param isDefault whether {@code connect} adds it
 * @param prefix what all its types start with, and the lists leave out
 * @param types those whose payload is the whole object, in the order that breaks ties
 * @param deletedBy the types after which the object no longer exists, or is in the trash
 * @param path where the payload has the object; by default the payload is the object
 * @param key fields; by default {@code id}
 * @param version a field, or an empty string
 * @param columns the fields of each column type
 * @param selections the further settings of columns, by their names with spaces between them
 * @param personal text fields that a draft offers as comments
 */
public record Model(
    String source,
    String object,
    String table,
    String about,
    @JsonProperty("default") boolean isDefault,
    String prefix,
    List<String> types,
    List<String> deletedBy,
    List<String> restoredBy,
    String path,
    List<String> key,
    String version,
    boolean partial,
    Map<String, List<String>> columns,
    Map<String, ColumnSelection> selections,
    List<String> personal) {

  /** Fills in the defaults. */
  public Model {
    table = requireNonNullElse(table, "");
    about = requireNonNullElse(about, "");
    prefix = requireNonNullElse(prefix, "");
    types = types.stream().map(prefix::concat).toList();
    deletedBy = Stream.ofNullable(deletedBy).flatMap(List::stream).map(prefix::concat).toList();
    restoredBy = Stream.ofNullable(restoredBy).flatMap(List::stream).map(prefix::concat).toList();
    path = requireNonNullElse(path, "");
    key = requireNonNullElse(key, List.of("id"));
    version = requireNonNullElse(version, "");
    columns = requireNonNullElse(columns, Map.of());
    selections = requireNonNullElse(selections, Map.of());
    personal = requireNonNullElse(personal, List.of());
  }

  /** Returns the name by which a file refers to it, such as {@code stripe.invoice}. */
  public String name() {
    return source.replace(CustomSources.PREFIX, "") + "." + object;
  }

  /** Returns the values of {@code event_type} that describe the object. */
  List<String> eventTypes() {
    return allTypes().stream().map(this::eventTypeOf).distinct().toList();
  }

  /** A custom source has no actions, so its dots are a part of the type. */
  String eventTypeOf(String type) {
    return CustomSources.isCustom(source) ? type : TypedTable.withoutAction(type);
  }

  /**
   * Returns the entries of {@code types} that select these events, in the order that breaks ties.
   */
  List<String> order(List<String> wanted) {
    List<String> ordered = new ArrayList<>();
    for (String type : allTypes()) {
      if (wanted.contains(type) || wanted.contains(TypedTable.withoutAction(type))) {
        ordered.add(type);
      } else {
        wanted.stream()
            .filter(other -> TypedTable.withoutAction(other).equals(type))
            .filter(other -> !allTypes().contains(other))
            .forEach(ordered::add);
      }
    }
    wanted.stream()
        .filter(type -> type.contains(".") && !ordered.contains(type))
        .toList()
        .forEach(type -> ordered.add(0, type));
    return ordered;
  }

  /** Returns whether some events of a type, which may have an action, describe the object. */
  boolean has(String type) {
    return allTypes().contains(type)
        || allTypes().contains(TypedTable.withoutAction(type))
        || eventTypes().contains(type);
  }

  /** Returns the types in the order in which they happen. */
  List<String> allTypes() {
    return Stream.of(types, restoredBy, deletedBy).flatMap(List::stream).toList();
  }

  /** Returns the columns by name. No text is personal, so an erasure keeps them all. */
  Map<String, TypedTableFile.Column> fileColumns() {
    Map<String, TypedTableFile.Column> all = new LinkedHashMap<>();
    columns.forEach(
        (type, fields) -> fields.forEach(field -> all.put(nameOf(field), columnOf(field, type))));
    return all;
  }

  private TypedTableFile.Column columnOf(String field, String type) {
    ColumnSelection selection =
        selections.entrySet().stream()
            .filter(entry -> List.of(entry.getKey().split(" ", -1)).contains(nameOf(field)))
            .map(Map.Entry::getValue)
            .findFirst()
            .orElse(ColumnSelection.ALL);
    return new TypedTableFile.Column(
        pathsOf(field),
        type,
        /* keep= */ type.equals("String"),
        /* timeZone= */ Optional.empty(),
        /* timeFormat= */ Optional.empty(),
        selection.where(),
        selection.orgs(),
        Optional.of(selection.completeIf()).filter(other -> !other.isEmpty()));
  }

  List<String> keyColumns() {
    return key.stream().map(Model::nameOf).toList();
  }

  List<String> pathsOf(String field) {
    String parent = path.isEmpty() ? "" : path + ".";
    return Stream.of(field.substring(field.indexOf('=') + 1).split("\\|", -1))
        .map(one -> one.startsWith("/") ? one.substring(1) : parent + one)
        .toList();
  }

  /** Returns the name of a field's column. Jira has most values of an issue under "fields". */
  static String nameOf(String field) {
    if (field.contains("=")) {
      return field.substring(0, field.indexOf('='));
    }
    return SampledField.toSnakeCase(
        field.replace("fields.", "").replace("status.status", "status"));
  }
}
