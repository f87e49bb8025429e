package dev.hookline.maintenance.deletion;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.DeletedRows.Columns;
import dev.hookline.schema.Deletion;
import dev.hookline.schema.Deletion.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Lists the events of a deletion by their hashes. A rule needs that too, because it does not cover
 * every redelivery. The job drops such a record, and the audit would take that for a loss.
 */
final class DeletionLister {
  /** A redelivery gets a new time if the payload has none. */
  private static final String IS_UNDATED = "event_time_source != 'payload'";

  /** A sender may also change the time when it retries, which it does only for some days. */
  private static final String MAY_ESCAPE_CUT_OFF =
      "(" + IS_UNDATED + " OR received_at > now() - INTERVAL 28 DAY)";

  private static final String NEEDED_UNTIL =
      """
      SELECT if(countIf(%s) > 0, toDateTime64('2200-01-01', 3, 'UTC'), greatest(max(event_time), now64(3)))
      FROM normalized_events WHERE %s""";

  private final ClickHouseClient writer;
  private final DeletionStore store;

  DeletionLister(ClickHouseClient writer, DeletionStore store) {
    this.writer = writer;
    this.store = store;
  }

  /** Returns a record with the events that a query selects. It is not recorded yet. */
  Deletion draft(Kind kind, String org, String source, Instant until, Sql hashes) {
    UUID id = store.list(hashes);
    Deletion draft = new Deletion(id, kind, org, source, until, store.count(id), until);
    if (draft.events() == 0) {
      return draft;
    }
    String listed = rowsOf(draft).byId(Columns.EVENTS);
    Instant needed = writer.one(Sql.of(NEEDED_UNTIL.formatted(IS_UNDATED, listed)), Instant.class);
    return new Deletion(id, kind, org, source, until, draft.events(), needed);
  }

  /** Records the events of some months that only a rule covers, and returns all deletions. */
  DeletedRows listCovered(DeletedRows deleted, List<String> months) {
    List<Deletion> all = new ArrayList<>(deleted.deletions());
    for (Deletion rule : deleted.rules()) {
      DeletedRows known = new DeletedRows(writer.database(), List.copyOf(all));
      // Objects are deleted by the lists of their own kind of deletion.
      String needsListing =
          rule.kind() == Kind.ALL
              ? "NOT " + known.of(Kind.ALL).byId(Columns.EVENTS)
              : MAY_ESCAPE_CUT_OFF + " AND NOT " + known.byId(Columns.EVENTS);
      String hashes =
          "SELECT %s FROM normalized_events WHERE _partition_id IN %s AND %s AND %s"
              .formatted(
                  Columns.EVENTS.hashes(),
                  Literals.of(months),
                  rowsOf(rule).byRule(Columns.EVENTS),
                  needsListing);
      Deletion list = draft(rule.kind(), rule.org(), rule.source(), rule.until(), Sql.of(hashes));
      if (list.events() > 0) {
        store.add(list);
        all.add(list);
      }
    }
    return new DeletedRows(writer.database(), all);
  }

  DeletedRows rowsOf(Deletion deletion) {
    return new DeletedRows(writer.database(), List.of(deletion));
  }
}
