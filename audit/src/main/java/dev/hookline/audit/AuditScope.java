package dev.hookline.audit;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.contract.Topics;

/** The Kafka records that an audit compares, and how much of the older data it reads with them. */
record AuditScope(OffsetRanges offsets, Kind kind) {

  enum Kind {
    /** All retained records, and all hours and objects. */
    FULL,
    /** The records since a time. The whole table is still searched for their duplicates. */
    SINCE,
    /** The records since the last audit. Older rows are read only through an index. */
    NEW
  }

  /**
   * Completes a query. In it, <code>${in_range}</code> selects the rows at the audited offsets, and
   * <code>${later}</code> those after them.
   */
  Sql query(Sql template) {
    return template
        .with("in_range", offsets.containsSql())
        .with("later", offsets.laterSql())
        .bind("topic", Topics.WEBHOOK_EVENTS)
        .bindAll(offsets.parameters());
  }

  Sql query(String template) {
    return query(Sql.of(template));
  }

  AuditScope withOffsets(OffsetRanges other) {
    return new AuditScope(other, kind);
  }
}
