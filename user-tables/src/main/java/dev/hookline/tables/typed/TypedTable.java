package dev.hookline.tables.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.ContentHash;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a typed table. It is stored as the table's comment, so the worker needs no
 * file, and a backup has it. A definition that 0.4.0 stored lacks {@code sources} and {@code
 * state}.
 *
 * @param source the source whose rows have an empty {@code other_source}. It never changes, because
 *     that column is in the sorting key, and the rows of 0.4.0 do not name their source
 * @param sources the sources whose events get a row
 * @param types the event types that get a row; empty for all
 * @param byAction whether a type with a dot names an action, as in {@code issues.closed}. It is
 *     stored only if true, so that the definitions of 0.6.0 keep their checksums
 * @param revision when the values of the rows last changed, in epoch milliseconds. A row of a later
 *     revision replaces a row of an earlier revision
 * @param rules the version of the rules by which that revision reads the payloads; 0 if the
 *     definition was stored without it
 */
public record TypedTable(
    String name,
    String source,
    List<String> sources,
    List<String> types,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean byAction,
    List<TypedColumn> columns,
    StateRule state,
    long revision,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) int rules) {

  /**
   * Null parents clear values, times may be compact, confidential issues have no texts, and a
   * rounded decimal is marked.
   */
  static final int CURRENT_RULES = 5;

  /** The end of the name of the view with the current state. */
  public static final String CURRENT = "_current";

  /** The SQL condition for a row that is dated at its receipt, although it may be of any age. */
  public static final String HAS_UNREADABLE_TIME = "event_time_source = 'unreadable'";

  private static final String KEY = "org, event_type, payload_time, event_id";

  /**
   * How the rows give the current state of each object. See {@link TypedTableFile}.
   *
   * @param key the names of columns; empty if the table has no current state
   * @param version the name of a column, or an empty string
   * @param restoredBy stored only if it has an entry, like {@code ignoredTypes} and {@code
   *     previous}, so that other definitions keep their checksums
   * @param previous null if the sender is not known to send previous values
   */
  public record StateRule(
      List<String> key,
      List<String> deletedBy,
      String version,
      boolean partial,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> restoredBy,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> ignoredTypes,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PreviousValues previous) {
    static final StateRule NONE =
        new StateRule(List.of(), List.of(), "", false, List.of(), List.of(), null);

    /** Sets the defaults of {@code restoredBy} and {@code ignoredTypes}. */
    public StateRule {
      restoredBy = Objects.requireNonNullElse(restoredBy, List.of());
      ignoredTypes = Objects.requireNonNullElse(ignoredTypes, List.of());
    }
  }

  /** Sets the defaults of {@code sources} and {@code state}. */
  public TypedTable {
    sources = Objects.requireNonNullElse(sources, List.of(source));
    state = Objects.requireNonNullElse(state, StateRule.NONE);
  }

  /** Returns the name of the ReplacingMergeTree in Hookline's database. */
  public String storedName() {
    return "typed_" + name;
  }

  /** Returns a hash of the whole definition. */
  public String checksum() {
    return ContentHash.of(TypedTables.comment(this).getBytes(UTF_8));
  }

  /** Returns whether the table has a view with the current state. */
  public boolean hasKey() {
    return !state.key().isEmpty();
  }

  /** Returns the columns that the views show. */
  public List<TypedColumn> shownColumns() {
    return columns.stream().filter(column -> !column.removed()).toList();
  }

  /** Returns the SQL condition for the table's event types, on its rows or on the events. */
  public String typeCondition() {
    return typeCondition("action");
  }

  /** Takes SQL for the event's action, for a query in which the file's columns have their names. */
  String typeCondition(String action) {
    return types.isEmpty() ? "true" : isAnyOf(types, action);
  }

  /** Returns the SQL condition for the rows that delete their object. */
  public String deletionCondition() {
    return isAnyOf(state.deletedBy(), "action");
  }

  /** Returns the SQL condition for the rows that undo a deletion. */
  public String restoreCondition() {
    return isAnyOf(state.restoredBy(), "action");
  }

  /** Returns where the updates have their previous values, if they do. */
  public Optional<PreviousValues> previousValues() {
    return Optional.ofNullable(state.previous());
  }

  /** Returns SQL for a row's position in {@link #types}. The entry for its action counts first. */
  public String typePosition() {
    return "indexOf(%s, %s)".formatted(Literals.of(types), entryIn(types, "action"));
  }

  /** Returns the event types of which the definition names an action. */
  List<String> typesWithActions() {
    return Stream.of(types, state.deletedBy(), state.restoredBy())
        .flatMap(List::stream)
        .filter(type -> byAction && type.contains("."))
        .map(TypedTable::withoutAction)
        .toList();
  }

  /** Returns {@code issues} for {@code issues.closed}. */
  static String withoutAction(String type) {
    return type.split("\\.", 2)[0];
  }

  /** With actions, the first comparison is there only because it can use the primary key. */
  private String isAnyOf(List<String> entries, String action) {
    String isListed = entryIn(entries, action) + " IN " + Literals.of(entries);
    List<String> eventTypes = Stream.concat(entries.stream(), typesWithActions().stream()).toList();
    return byAction
        ? "(event_type IN %s AND %s)".formatted(Literals.of(eventTypes), isListed)
        : isListed;
  }

  /** Returns SQL for the type with its action if that is an entry, or else for the type alone. */
  private String entryIn(List<String> entries, String action) {
    return byAction
        ? "if(concat(event_type, '.', %s) IN %s, concat(event_type, '.', %1$s), event_type)"
            .formatted(action, Literals.of(entries))
        : "event_type";
  }

  /** Returns the SQL condition for the table's sources, on {@code normalized_events}. */
  public String sourceCondition() {
    return "source IN " + Literals.of(sources);
  }

  /** Returns the columns of the stored table that identify a row. */
  public String rowKey() {
    return hasOtherSources() ? KEY + ", other_source" : KEY;
  }

  /** Returns the SQL expressions that give the {@link #rowKey} of an event. */
  public String eventKey() {
    return hasOtherSources() ? KEY + ", " + otherSource("source") : KEY;
  }

  /** Without other sources, a table that 0.4.0 created needs no {@code other_source} column. */
  public boolean hasOtherSources() {
    return !sources.equals(List.of(source));
  }

  /** Returns SQL for the value of {@code other_source}, given SQL for the name of a source. */
  String otherSource(String name) {
    return "if(%s = %s, '', %1$s)".formatted(name, Literals.of(source));
  }

  /** Returns SQL for the name of a stored row's source. */
  public String rowSource() {
    return hasOtherSources()
        ? "if(other_source = '', %s, other_source)".formatted(Literals.of(source))
        : Literals.of(source);
  }

  /**
   * Fills in the placeholders {@code table}, {@code row_key}, {@code event_key}, {@code sources}
   * and {@code types}. Call it after adding the fragments that use them.
   */
  public Sql complete(Sql statement) {
    return statement
        .with("table", storedName())
        .with("row_key", rowKey())
        .with("event_key", eventKey())
        .with("sources", sourceCondition())
        .with("types", typeCondition());
  }

  /** Returns the column of a name that the file has. */
  public TypedColumn shownColumn(String columnName) {
    return shownColumns().stream()
        .filter(column -> column.name().equals(columnName))
        .findAny()
        .orElseThrow();
  }

  TypedTable withTypes(List<String> newTypes) {
    return new TypedTable(
        name, source, sources, newTypes, byAction, columns, state, revision, rules);
  }
}
