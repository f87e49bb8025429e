package dev.hookline.sink.sql;

import java.io.IOException;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.api.common.functions.RichFlatMapFunction;
import org.apache.flink.api.common.state.ValueState;
import org.apache.flink.api.common.state.ValueStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.RowData.FieldGetter;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.types.RowKind;
import org.apache.flink.util.Collector;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a key's old row when an update moves the row. A row's <em>position</em> consists of the
 * columns outside the primary key that ORDER BY, PARTITION BY or the sharding key uses, such as
 * {@code country} in {@code ORDER BY (country, id)}. ClickHouse replaces a row only at the same
 * position, so the old row would otherwise remain.
 *
 * <p>The position of each live key is kept in state. UPDATE_BEFORE cannot be used instead, because
 * Flink sends none for a second INSERT of a key, and a join can send it after the new row. A delete
 * gets its position from that state too, because it may carry only its key.
 */
final class MovedRowDeleter extends RichFlatMapFunction<RowData, RowData> {
  private static final long serialVersionUID = 1L;

  private final FieldGetter[] fields;
  private final int[] positionFields;
  private final FieldGetter[] positionGetters;
  private final TypeInformation<RowData> positionType;
  private final DeleteRequirement unknownKeyRequirement;
  private final boolean skipsInvalidRows;
  private transient SkippedRows skipped;
  private transient TypeSerializer<RowData> serializer;
  private transient ValueState<RowData> lastPosition;

  MovedRowDeleter(
      TableMapping mapping, boolean skipsInvalidRows, DynamicTableSink.Context context) {
    RowType type = mapping.declared().type();
    this.positionFields = mapping.positionFields();
    RowType position =
        RowType.of(
            Arrays.stream(positionFields)
                .mapToObj(i -> type.getTypeAt(i).copy(true))
                .toArray(LogicalType[]::new));
    this.fields = getters(type);
    this.positionGetters = getters(position);
    this.positionType = context.createTypeInformation(position);
    this.unknownKeyRequirement = mapping.positionRequirement();
    this.skipsInvalidRows = skipsInvalidRows;
  }

  private static FieldGetter[] getters(RowType type) {
    return IntStream.range(0, type.getFieldCount())
        .mapToObj(i -> ValueConverters.getter(type, i))
        .toArray(FieldGetter[]::new);
  }

  @Override
  public void open(OpenContext context) {
    skipped = new SkippedRows(getRuntimeContext().getMetricGroup());
    serializer = getRuntimeContext().createSerializer(positionType);
    lastPosition = getRuntimeContext().getState(new ValueStateDescriptor<>("position", serializer));
  }

  @Override
  public void flatMap(RowData change, Collector<RowData> out) throws IOException {
    RowData last = lastPosition.value();
    if (!RowVersionAppender.isRetraction(change)) {
      upsert(change, last, out);
    } else if (last != null) {
      lastPosition.clear();
      out.collect(tombstone(change.getRowKind(), change, last));
    } else {
      deleteUnknownKey(change, out);
    }
  }

  private void upsert(RowData change, @Nullable RowData last, Collector<RowData> out)
      throws IOException {
    Object[] position =
        Arrays.stream(positionFields).mapToObj(i -> fields[i].getFieldOrNull(change)).toArray();
    if (last != null && !Arrays.deepEquals(values(last, positionGetters), position)) {
      out.collect(tombstone(RowKind.UPDATE_BEFORE, change, last));
    }
    // Copy the values, because Flink may reuse the input row's memory.
    lastPosition.update(serializer.copy(GenericRowData.of(position)));
    out.collect(change);
  }

  /** Another job may have written the row, so the delete itself must say where it is. */
  private void deleteUnknownKey(RowData delete, Collector<RowData> out) {
    try {
      unknownKeyRequirement.validate(delete);
    } catch (IncompleteDeleteException e) {
      if (!skipsInvalidRows) {
        throw e;
      }
      skipped.add(e);
      return;
    }
    out.collect(delete);
  }

  private RowData tombstone(RowKind kind, RowData change, RowData position) {
    GenericRowData tombstone = GenericRowData.ofKind(kind, values(change, fields));
    for (int i = 0; i < positionFields.length; i++) {
      tombstone.setField(positionFields[i], positionGetters[i].getFieldOrNull(position));
    }
    return tombstone;
  }

  private static Object[] values(RowData row, FieldGetter[] getters) {
    return Arrays.stream(getters).map(getter -> getter.getFieldOrNull(row)).toArray();
  }
}
