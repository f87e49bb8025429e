package dev.hookline.audit;

import static dev.hookline.audit.GroupedRows.readText;
import static dev.hookline.audit.GroupedRows.writeText;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.List;

/**
 * A record, reject or row in the temporary files of {@link AuditComparison}. Strings that the
 * comparison does not need are empty.
 *
 * @param detail for a reject, its reason; for a record or a physical row, the start of the
 *     payload's hash. Once a physical row was compared with its Kafka record, it holds their
 *     difference instead, if any
 */
record AuditEntry(
    Kind kind, int partition, long offset, String identity, String contentHash, String detail)
    implements GroupedRows.Row {

  enum Kind {
    RECORD,
    UNDECODABLE_RECORD,
    REJECT,
    ROW,
    ROW_OUTSIDE_RANGE,
    PHYSICAL_ROW,
    PHYSICAL_ROW_OUTSIDE_RANGE
  }

  private static final List<Kind> KINDS = List.of(Kind.values());

  AuditEntry(Kind kind, int partition, long offset) {
    this(kind, partition, offset, "", "", "");
  }

  static AuditEntry read(DataInput in) throws IOException {
    Kind kind = KINDS.get(in.readByte());
    return new AuditEntry(
        kind, in.readInt(), in.readLong(), readText(in), readText(in), readText(in));
  }

  @Override
  public void write(DataOutput out) throws IOException {
    out.writeByte(KINDS.indexOf(kind));
    out.writeInt(partition);
    out.writeLong(offset);
    writeText(out, identity);
    writeText(out, contentHash);
    writeText(out, detail);
  }

  String position() {
    return "partition " + partition + ", offset " + offset;
  }
}
