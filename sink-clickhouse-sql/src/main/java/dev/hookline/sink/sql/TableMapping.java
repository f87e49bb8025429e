package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.ClickHouseSink;
import dev.hookline.sink.clickhouse.ClickHouseSinkBuilder;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.internal.client.SqlText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.BooleanType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.RowType.RowField;

/**
 * Matches the columns and keys of the Flink table with those of the ClickHouse table, by name.
 *
 * @param partitionColumn the column whose value identifies a row's partition; written only if the
 *     ClickHouse table has it
 * @param resetColumns the ClickHouse columns that the user allows an update to reset
 */
record TableMapping(
    DeclaredTable declared,
    StoredTable stored,
    Optional<String> partitionColumn,
    List<String> resetColumns) {
  /**
   * Validates the Flink types and the primary key, which the sink's own check does not know about.
   */
  void validate() throws TargetValidationException {
    List<String> problems = new ArrayList<>();
    if (stored.types().isEmpty()) {
      problems.add(
          "it does not exist, or the user may not see it. To create it: "
              + declared.createStatement(stored.name()));
    } else {
      declared.type().getFields().stream()
          .filter(field -> isWritten(field.getName()))
          .forEach(field -> columnProblem(field).ifPresent(problems::add));
      partitionColumn.flatMap(this::partitionColumnProblem).ifPresent(problems::add);
      if (declared.hasPrimaryKey() && stored.hasRandomShards()) {
        problems.add(
            "its sharding key is random, so an update would miss the old row: shard by the PRIMARY KEY, as in cityHash64(%s)"
                .formatted(String.join(", ", declared.primaryKey())));
      }
      if (declared.hasPrimaryKey()) {
        keyProblem()
            .ifPresent(
                problem ->
                    problems.add(
                        problem
                            + ". This table would work: "
                            + declared.createStatement(stored.name())));
      }
    }
    if (!problems.isEmpty()) {
      throw new TargetValidationException(stored.name(), problems);
    }
  }

  private boolean isWritten(String column) {
    return !partitionColumn.equals(Optional.of(column)) || stored.types().containsKey(column);
  }

  private Optional<String> partitionColumnProblem(String column) {
    if (!declared.type().getFieldNames().contains(column)) {
      return Optional.of(
          "'sink.partition-column' is '%s', which Flink's table lacks: add that column"
              .formatted(column));
    }
    return stored.partitionKey().isEmpty()
        ? Optional.of("it has no PARTITION BY: remove 'sink.partition-column'")
        : Optional.empty();
  }

  private Optional<String> columnProblem(RowField field) {
    String name = field.getName();
    String definition =
        SqlText.identifier(name) + " " + DeclaredTable.suggestedColumn(field).type();
    String type = stored.types().get(name);
    if (type == null) {
      return Optional.of(
          "column '%s' is missing: ALTER TABLE %s ADD COLUMN %s"
              .formatted(name, stored.name(), definition));
    }
    Column column;
    try {
      column = Column.of(name, type);
    } catch (IllegalArgumentException e) {
      return Optional.of(
          "%s. Leave the column out of Flink's table, or ALTER TABLE %s MODIFY COLUMN %s"
              .formatted(e.getMessage(), stored.name(), definition));
    }
    try {
      new ValueConverters(stored.serverZone()).of(field.getType(), column.type());
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(
          "column '%s' is %s in Flink and %s in ClickHouse: change its type in Flink, or ALTER TABLE %s MODIFY COLUMN %s"
              .formatted(name, field.getType(), type, stored.name(), definition));
    }
  }

  private Optional<String> keyProblem() {
    List<String> names = declared.type().getFieldNames();
    List<String> changelog = stored.changelogColumns();
    if (changelog.isEmpty() || !stored.types().get(changelog.get(0)).matches("U?Int(64|128|256)")) {
      return Optional.of(
          "a PRIMARY KEY needs ReplacingMergeTree(version, is_deleted) with a UInt64 version. If the query only appends, remove the PRIMARY KEY");
    }
    if (!Collections.disjoint(names, changelog)) {
      return Optional.of(
          "the connector writes %s itself: remove them from Flink's table".formatted(changelog));
    }
    if (!stored.sortingKey().containsAll(declared.primaryKey())) {
      return Optional.of(
          "its ORDER BY must list each column of the PRIMARY KEY %s, or a merge would combine different keys"
              .formatted(declared.primaryKey()));
    }
    if (!names.containsAll(stored.keyColumns())) {
      return Optional.of(
          "its ORDER BY, PARTITION BY and sharding key use %s. Flink's table must have each of them, or an update would miss the old row"
              .formatted(stored.keyColumns()));
    }
    return Optional.empty();
  }

  /** Returns the columns that an update would reset, although the user has not accepted that. */
  OmittedColumns omittedColumns() {
    List<String> omitted = new ArrayList<>();
    if (declared.hasPrimaryKey()) {
      omitted.addAll(stored.columnsWithoutDefault());
      omitted.removeAll(writtenType().getFieldNames());
      omitted.remove(TableSchema.INGEST_BLOCK);
      omitted.removeAll(resetColumns);
    }
    return new OmittedColumns(stored.name(), omitted);
  }

  /**
   * The type of the sink's input. With a primary key, it ends with the version and the deletion
   * flag.
   */
  RowType writtenType() {
    List<RowField> fields = new ArrayList<>(declared.type().getFields());
    if (declared.hasPrimaryKey()) {
      fields.add(new RowField(stored.changelogColumns().get(0), new BigIntType(false)));
      fields.add(new RowField(stored.changelogColumns().get(1), new BooleanType(false)));
    }
    return new RowType(fields);
  }

  /** Adds the columns and the partition key to a builder, and builds the sink. */
  ClickHouseSink<RowData> sink(ClickHouseSinkBuilder<RowData> builder) {
    partitionColumn.ifPresent(
        column -> {
          RowDataMapper values =
              new RowDataMapper(
                  writtenType(), TableSchema.of(suggestedColumn(column)), stored.serverZone());
          builder.partitionedBy(stored.partitionKey(), new EncodedKeySelector(values)::getKey);
        });
    RowDataMapper row =
        mapper(writtenType().getFieldNames().stream().filter(this::isWritten).toList());
    return builder
        .schema(row.schema())
        .rowMapper(
            declared.hasPrimaryKey()
                ? new ChangeMapper(row, declared.primaryKey(), ttlRequirement())
                : row)
        .build();
  }

  /**
   * Returns a mapper for the primary key. Its columns are sorted by name, so that keyed state stays
   * valid if the Flink table lists them in another order.
   */
  RowDataMapper primaryKey() {
    return mapper(declared.primaryKey().stream().sorted().toList());
  }

  /**
   * The indexes of the fields outside the primary key that decide a row's shard, partition or
   * order.
   */
  int[] positionFields() {
    return positionColumns().stream().mapToInt(declared.type()::getFieldIndex).toArray();
  }

  private List<String> positionColumns() {
    return Stream.concat(stored.keyColumns().stream(), partitionColumn.stream())
        .distinct()
        .filter(column -> !declared.primaryKey().contains(column))
        .toList();
  }

  /** What the delete of a key must carry if the job does not know the key's position. */
  DeleteRequirement positionRequirement() {
    return requirement(
        positionColumns(),
        declared.primaryKey(),
        "which the table's ORDER BY, PARTITION BY or sharding key uses, and the job has no row with that key in its state."
            + " A table whose keys use only the PRIMARY KEY %s needs no such value"
                .formatted(declared.primaryKey()));
  }

  /** What each delete must carry, so that its row does not expire before the row that it hides. */
  private DeleteRequirement ttlRequirement() {
    List<String> known =
        Stream.concat(declared.primaryKey().stream(), positionColumns().stream()).toList();
    return requirement(
        stored.ttlColumns(),
        known,
        "which the table's TTL uses, so the delete could expire before its row, which would then reappear."
            + " A COALESCE in the query can supply a time that is later than that of any row");
  }

  private DeleteRequirement requirement(List<String> needed, List<String> known, String reason) {
    List<String> values = new ArrayList<>(declared.type().getFieldNames());
    values.removeAll(known);
    return new DeleteRequirement(
        primaryKey(),
        needed.stream().filter(values::contains).map(name -> mapper(List.of(name))).toList(),
        values.stream().map(declared.type()::getFieldIndex).toList(),
        reason);
  }

  private RowDataMapper mapper(List<String> names) {
    List<Column> columns = names.stream().map(this::column).toList();
    return new RowDataMapper(writtenType(), new TableSchema(columns), stored.serverZone());
  }

  private Column column(String name) {
    return isWritten(name) ? Column.of(name, stored.types().get(name)) : suggestedColumn(name);
  }

  private Column suggestedColumn(String name) {
    return DeclaredTable.suggestedColumn(
        declared.type().getFields().get(declared.type().getFieldIndex(name)));
  }
}
