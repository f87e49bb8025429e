package dev.hookline.tables.typed;

import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.json.PayloadPath;
import dev.hookline.provider.json.TimeFormat;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The file {@code conf/tables/NAME.yaml}, as docs/read/typed-tables.md describes it.
 *
 * @param model the name of a {@link Model}, which has the default of every other setting. The
 *     file's columns are added to its own
 * @param source as in {@code v_events}, such as {@code custom-stripe}
 * @param types the event types that get a row, each with an optional action, in the order in which
 *     they happen; empty for all
 * @param key the columns that identify an object; empty for a table without a current state
 * @param deletedBy the event types that delete an object
 * @param restoredBy the event types that undo a deletion; by default those that are named so
 * @param ignoredTypes the event types that get no row on purpose, although they describe an object
 * @param version a column that grows with each change of an object
 * @param partial whether an event has only the fields that have changed
 * @param columns by name, in the file's order
 */
public record TypedTableFile(
    @Setting(example = "github.workflow_job") Optional<String> model,
    @Setting(example = "custom-stripe", bracketsOptional = true) List<String> source,
    @Setting(bracketsOptional = true, keepsSpaces = true) List<String> types,
    @Setting(bracketsOptional = true) List<String> key,
    @Setting(bracketsOptional = true, keepsSpaces = true) List<String> deletedBy,
    @Setting(bracketsOptional = true, keepsSpaces = true) List<String> restoredBy,
    @Setting(bracketsOptional = true, keepsSpaces = true) List<String> ignoredTypes,
    Optional<String> version,
    @Setting("false") boolean partial,
    @Setting(max = "100") Map<String, Column> columns) {

  /** The first line of each file that Hookline writes. It leads an editor to conf/schemas. */
  public static final String SCHEMA_LINE = "# yaml-language-server: $schema=../schemas/table.json";

  /** The columns that every typed table has. */
  public static final List<String> EVENT_COLUMNS =
      List.of("org", "event_id", "event_type", "event_time");

  /** A regular expression for the names of columns. */
  public static final String COLUMN_NAME = "[A-Za-z][A-Za-z0-9_]{0,63}";

  /** The sources whose events have actions. For any other, a dot is a part of the event type. */
  static final Set<String> SOURCES_WITH_ACTIONS = Set.of("github", "gitlab", "gitea", "jira");

  /**
   * One column.
   *
   * @param path keys, indexes from 0 and at most one {@code *}, between dots. Of several paths, the
   *     first that has a value counts
   * @param keep whether a text stays when an erasure removes its payload
   * @param timeZone of times without an offset; by default UTC
   * @param timeFormat a further format of times; see {@link TimeFormat}
   * @param where keeps an array's elements that match one of these entries. An entry has the
   *     allowed values, in any letter case, by their paths within the element
   * @param orgs the organisations whose events have a value; empty for all
   * @param completeIf the path of a field that only a whole object has. If a partial table's event
   *     has that field but lacks the column's, the column is cleared
   */
  public record Column(
      @Setting(example = "data.object.amount_paid", bracketsOptional = true, min = "1", max = "10")
          List<String> path,
      @Setting(example = "Int64") String type,
      @Setting("false") boolean keep,
      Optional<String> timeZone,
      Optional<String> timeFormat,
      @Setting(max = "10") List<Map<String, List<String>>> where,
      @Setting(bracketsOptional = true) List<String> orgs,
      Optional<String> completeIf) {

    /** Validates the paths, the type, and the zone and format of times. */
    public Column {
      path.forEach(PayloadSql::requirePath);
      require(
          path.stream().map(PayloadSql::isArray).distinct().count() == 1,
          "path",
          "has paths with and without *; give each a *, or make two columns");
      require(
          where.isEmpty() || PayloadSql.isArray(path.get(0)),
          "where",
          "selects elements of an array; give the path a *, or remove this");
      for (Map<String, List<String>> entry : where) {
        require(
            !entry.isEmpty() && !entry.containsValue(List.of()),
            "where",
            "needs paths with their values, such as [{field: [status, priority]}]");
        entry.keySet().forEach(key -> requireOneValue("where", key));
      }
      completeIf.ifPresent(key -> requireOneValue("completeIf", key));
      require(
          orgs.stream().allMatch(EventIdentity::isOrg),
          "orgs",
          "must list organisations as v_events shows them, such as my-company; got " + orgs);
      type = ColumnTypes.normalize(type);
      require(
          timeZone.isEmpty() || type.startsWith("Date"),
          "timeZone",
          "needs the type Date, DateTime or DateTime64; change the type, or remove this");
      require(
          timeZone.map(ZoneId.getAvailableZoneIds()::contains).orElse(true),
          "timeZone",
          "must be a name of the tz database, such as UTC or Asia/Tokyo; got "
              + timeZone.orElse(""));
      require(
          timeFormat.map(TimeFormat::new).isEmpty() || type.startsWith("Date"),
          "timeFormat",
          "needs the type Date, DateTime or DateTime64; change the type, or remove this");
    }

    private static void requireOneValue(String setting, String path) {
      require(
          PayloadPath.parse(setting, path).steps().stream().noneMatch(PayloadPath.Step::isWildcard),
          setting,
          "needs a path without *; got " + path);
    }

    ColumnSelection selection() {
      return new ColumnSelection(where, orgs, completeIf.orElse(""));
    }

    private boolean isArray() {
      return PayloadSql.isArray(path.get(0));
    }
  }

  /** Expands the model, and validates the sources, the columns, and the keys that refer to them. */
  public TypedTableFile {
    if (model.isPresent()) {
      String name = model.get();
      Model base =
          Models.named(name)
              .orElseThrow(() -> new SettingException("model", Models.describeUnknown(name)));
      source = source.isEmpty() ? List.of(base.source()) : source;
      types = orElse(types, base.types(), ignoredTypes);
      key = key.isEmpty() ? base.keyColumns() : key;
      deletedBy = orElse(deletedBy, base.deletedBy(), ignoredTypes);
      restoredBy = orElse(restoredBy, base.restoredBy(), ignoredTypes);
      version =
          version.or(
              () -> Optional.of(Model.nameOf(base.version())).filter(column -> !column.isEmpty()));
      partial |= base.partial();
      Map<String, Column> all = base.fileColumns();
      all.putAll(columns);
      columns = all;
    }
    require(
        !source.isEmpty(),
        "source",
        "is required, such as custom-stripe, unless the file names a 'model'");
    require(
        !columns.isEmpty() && columns.size() <= 100,
        "columns",
        "must have 1 to 100 entries, with those of the model; got " + columns.size());
    require(
        source.stream().allMatch(name -> name.matches("[a-z][a-z0-9-]*")),
        "source",
        "must be a source of v_events, such as custom-stripe, or a list of them");
    for (String name : columns.keySet()) {
      require(
          name.matches(COLUMN_NAME) && !EVENT_COLUMNS.contains(name),
          "columns." + name,
          "the name must match %s, and every table has %s already; choose another name"
              .formatted(COLUMN_NAME, String.join(", ", EVENT_COLUMNS)));
    }
    for (String name : key) {
      requireScalar(columns, "key", name);
    }
    if (version.isPresent()) {
      requireScalar(columns, "version", version.get());
    }
    String needsKey = "needs 'key', the columns that identify an object; set that, or remove this";
    require(!key.isEmpty() || deletedBy.isEmpty(), "deletedBy", needsKey);
    require(!key.isEmpty() || version.isEmpty(), "version", needsKey);
    require(!key.isEmpty() || !partial, "partial", needsKey);
    require(
        restoredBy.isEmpty() || !deletedBy.isEmpty(),
        "restoredBy",
        "needs 'deletedBy', the types that delete an object; set that, or remove this");
    require(
        Collections.disjoint(restoredBy, deletedBy),
        "restoredBy",
        "has a type that is also in 'deletedBy'; remove it from one of the two");
    require(
        !types.isEmpty() || ignoredTypes.isEmpty(),
        "ignoredTypes",
        "needs 'types', because without it every type gets a row; set that, or remove this");
    require(
        Stream.of(types, deletedBy, restoredBy)
            .flatMap(List::stream)
            .noneMatch(ignoredTypes::contains),
        "ignoredTypes",
        "has a type that is also in 'types', 'deletedBy' or 'restoredBy'; remove it from one of them");
  }

  /** Returns the definition of a table that does not exist yet. */
  TypedTable toTable(String name, long revision) {
    List<String> named =
        Stream.of(types, restoredBy, deletedBy).flatMap(List::stream).distinct().toList();
    List<String> keyPaths =
        columns.entrySet().stream()
            .filter(column -> key.contains(column.getKey()))
            .flatMap(column -> column.getValue().path().stream())
            .toList();
    List<String> paths =
        key.isEmpty()
            ? List.of()
            : columns.values().stream().flatMap(column -> column.path().stream()).toList();
    return new TypedTable(
        name,
        source.get(0),
        source.stream().distinct().toList(),
        types.isEmpty() ? types : named,
        source.stream().anyMatch(SOURCES_WITH_ACTIONS::contains)
            && named.stream().anyMatch(type -> type.contains(".")),
        columns.keySet().stream().map(this::toColumn).toList(),
        new TypedTable.StateRule(
            key.stream().distinct().toList(),
            deletedBy,
            version.orElse(""),
            partial,
            restores(),
            ignoredTypes,
            PreviousValues.of(source, keyPaths, paths).orElse(null)),
        revision,
        TypedTable.CURRENT_RULES);
  }

  private List<String> restores() {
    return restoredBy.isEmpty()
        ? EventTypeGrouper.restoresOf(deletedBy).stream()
            .filter(type -> (types.isEmpty() || types.contains(type)) && !deletedBy.contains(type))
            .toList()
        : restoredBy;
  }

  /** An erasure must not change the current state, so it keeps the key and the version. */
  private TypedColumn toColumn(String name) {
    Column column = columns.get(name);
    return new TypedColumn(
            name,
            column.path(),
            column.type(),
            column.isArray(),
            column.timeZone().orElse(TypedColumn.UTC),
            column.timeFormat().orElse(""),
            column.keep() || key.contains(name) || version.equals(Optional.of(name)),
            /* removed= */ false,
            /* storedName= */ null,
            column.selection())
        .asNew();
  }

  private static List<String> orElse(List<String> own, List<String> ofModel, List<String> ignored) {
    return own.isEmpty() ? ofModel.stream().filter(type -> !ignored.contains(type)).toList() : own;
  }

  private static void requireScalar(Map<String, Column> columns, String setting, String name) {
    require(
        columns.containsKey(name) && !columns.get(name).isArray(),
        setting,
        "must name a column of this file whose path has no *; got " + name);
  }

  private static void require(boolean condition, String setting, String error) {
    if (!condition) {
      throw new SettingException(setting, error);
    }
  }
}
