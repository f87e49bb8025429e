package dev.hookline.tables.aggregate;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.ContentHash;
import dev.hookline.tables.ComputedTable;
import dev.hookline.tables.TableComparison;
import dev.hookline.tables.TableTracker;
import dev.hookline.tables.typed.TypedTable;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a current state or a rollup. It is stored as its table's comment, so the worker
 * needs no file.
 *
 * @param name of the analyst's view, without the database
 * @param input the typed table as it was defined when the aggregate was created
 * @param rollup null for a current state
 * @param format 0 if 0.6.0 created it
 */
public record Aggregate(
    String name, TypedTable input, @Nullable Rollup rollup, @JsonInclude(NON_DEFAULT) int format)
    implements ComputedTable {
  /** Raising it gives each aggregate a new table, which {@code migrate} builds. */
  static final int FORMAT = 3;

  /**
   * Starts the names of all tables that belong to aggregates. The analyst cannot read {@code
   * typed_*}.
   */
  public static final String PREFIX = "typed__";

  /**
   * Selects the marker: the one row that names the build, and without which the view shows nothing.
   * No organisation starts with this character.
   */
  static final String IS_MARKER = "startsWith(org, '#')";

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Returns the name of the table in Hookline's database, which differs for each definition. */
  public String storedName() {
    return PREFIX + name + "_" + ContentHash.of(toJson().getBytes(UTF_8)).substring(0, 12);
  }

  /** Returns the name of the analyst's view, given the name of Hookline's database. */
  public String view(String database) {
    return database + "_own." + name;
  }

  @Override
  public String id() {
    return storedName();
  }

  @Override
  public String description() {
    return (rollup == null ? "Current state of " : "Rollup of ") + input.name();
  }

  @Override
  public boolean reads(ClickHouseClient client, Set<String> tables) {
    return tables.contains(input.storedName());
  }

  @Override
  public TableComparison compare(ClickHouseClient client, TableComparison.Scope scope) {
    return new AggregateStore(client, this).compare(scope);
  }

  /** A rollup reads each touched window in full, and many slices would touch the same one. */
  @Override
  public boolean comparesInSlices() {
    return rollup == null;
  }

  @Override
  public TableTracker track(TableTracker.Poll first) {
    return new AggregateUpdater(first, this);
  }

  AggregateSql sql(String database) {
    return rollup == null ? new StateSql(database, this) : new RollupSql(database, this, rollup);
  }

  String toJson() {
    return JSON.valueToTree(this).toString();
  }

  static Aggregate parse(String json) {
    try {
      return JSON.readValue(json, Aggregate.class);
    } catch (JsonProcessingException e) {
      throw HooklineException.error(
          "the comment of a current state or a rollup is damaged: " + json, e);
    }
  }
}
