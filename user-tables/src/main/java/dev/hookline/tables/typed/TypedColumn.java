package dev.hookline.tables.typed;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A column of a typed table. See {@link TypedTableFile.Column}. A definition that 0.4.0 stored has
 * one path, and lacks {@code array}, {@code timeZone} and {@code storedName}.
 *
 * @param type of the value, or of each element of an array
 * @param array whether the paths have a {@code *}
 * @param timeFormat stored only if it is not empty, so that other definitions keep their checksums
 * @param keep whether a text stays when an erasure removes its payload
 * @param removed whether the file no longer has the column. The view hides it, but it is still
 *     filled, so that it has no gap if the file gets it back
 * @param storedName the name in the stored table, such as {@code int64_cents}, which a rename does
 *     not change. A new type is a new stored column, so no stored value is ever converted
 * @param selection null if the column reads everything, so that such definitions keep their
 *     checksums
 */
public record TypedColumn(
    String name,
    @JsonAlias("path") List<String> paths,
    String type,
    boolean array,
    String timeZone,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String timeFormat,
    boolean keep,
    boolean removed,
    String storedName,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ColumnSelection selection) {

  static final String UTC = "UTC";

  /** Starts the stored name of a decimal that is never rounded. Those of 0.8.0 and earlier are. */
  private static final String EXACT = "exact_";

  /** Sets the defaults of {@code timeZone}, {@code timeFormat} and {@code storedName}. */
  public TypedColumn {
    timeZone = Objects.requireNonNullElse(timeZone, UTC);
    timeFormat = Objects.requireNonNullElse(timeFormat, "");
    String prefix = ((array ? "array " : "") + type + " ").toLowerCase(Locale.ROOT);
    storedName = Objects.requireNonNullElse(storedName, prefix.replaceAll("\\W+", "_") + name);
    selection = ColumnSelection.ALL.equals(selection) ? null : selection;
  }

  ColumnSelection selected() {
    return Objects.requireNonNullElse(selection, ColumnSelection.ALL);
  }

  /** Returns the type for a person to read, such as {@code Array(Int64)}. */
  public String displayType() {
    return array ? "Array(" + type + ")" : type;
  }

  /** Returns SQL for the number of values in a row of the stored table: 0 or 1 unless an array. */
  public String valueCount() {
    return valueCount(storedName);
  }

  String valueCount(String value) {
    return (array ? "arrayCount(v -> isNotNull(v), %s)" : "isNotNull(%s)").formatted(value);
  }

  /** Returns the name of the stored column that says whether a partial update has the path. */
  public String presenceName() {
    return "has_" + storedName;
  }

  String storedType() {
    return (array ? "Array(%s)" : "%s").formatted(ColumnTypes.storedType(type));
  }

  boolean isRoundingDecimal() {
    return type.startsWith("Decimal") && !storedName.startsWith(EXACT);
  }

  /** Returns this column as it is stored if it continues no earlier one. */
  TypedColumn asNew() {
    return type.startsWith("Decimal") ? storedAs(EXACT + storedName) : this;
  }

  boolean hasTypeOf(TypedColumn other) {
    return type.equals(other.type) && array == other.array;
  }

  /** Returns whether both columns get the same value from every payload. */
  boolean readsLike(TypedColumn other) {
    return hasTypeOf(other)
        && paths.equals(other.paths)
        && selected().equals(other.selected())
        && timeZone.equals(other.timeZone)
        && timeFormat.equals(other.timeFormat);
  }

  /** Returns a column that reads the same paths without a conversion. */
  TypedColumn asText() {
    return new TypedColumn(
        name, paths, "String", array, timeZone, timeFormat, keep, removed, storedName, selection);
  }

  TypedColumn asRemoved() {
    return new TypedColumn(
        name,
        paths,
        type,
        array,
        timeZone,
        timeFormat,
        keep,
        /* removed= */ true,
        storedName,
        selection);
  }

  TypedColumn asKept() {
    return new TypedColumn(
        name,
        paths,
        type,
        array,
        timeZone,
        timeFormat,
        /* keep= */ true,
        removed,
        storedName,
        selection);
  }

  TypedColumn storedAs(String newName) {
    return new TypedColumn(
        name, paths, type, array, timeZone, timeFormat, keep, removed, newName, selection);
  }
}
