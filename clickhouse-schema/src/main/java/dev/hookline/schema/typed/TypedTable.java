package dev.hookline.schema.typed;

import dev.hookline.clients.clickhouse.Literals;
import java.util.List;

/**
 * The definition of a typed table. It is stored as the table's comment, so the worker needs no
 * file, and a backup has it.
 *
 * @param types the event types that get a row; empty for all
 * @param revision when the definition last changed, in epoch milliseconds. A row of a later
 *     revision replaces a row of an earlier revision
 */
public record TypedTable(
    String name, String source, List<String> types, List<TypedColumn> columns, long revision) {

  /** Returns the name of the ReplacingMergeTree in Hookline's database. */
  public String storedName() {
    return "typed_" + name;
  }

  /** Returns the SQL condition for the table's event types. */
  public String typeCondition() {
    return types.isEmpty() ? "true" : "event_type IN " + Literals.of(types);
  }

  TypedTable withRevision(long revision) {
    return new TypedTable(name, source, types, columns, revision);
  }
}
