package dev.hookline.jobs.rows;

import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.sink.clickhouse.RecordMapping;

/** Rows of the object tables. The record of each type defines its columns. */
public final class ObjectRows {

  /**
   * The maximum uncompressed size of a block, which also limits the size of a row. A subtask holds
   * at most two blocks per table.
   */
  public static final int MAX_BLOCK_BYTES = 1_000_000;

  private ObjectRows() {}

  /** Returns the mapping of a type. It accepts only objects of that type. */
  @SuppressWarnings("unchecked") // Callers select the mapping by the object's class.
  public static RecordMapping<ModelObject> mapping(ObjectType type) {
    RecordMapping<?> mapping = RecordMapping.of(type.type().asSubclass(Record.class));
    return (RecordMapping<ModelObject>) mapping.withType(long.class, "UInt64");
  }
}
