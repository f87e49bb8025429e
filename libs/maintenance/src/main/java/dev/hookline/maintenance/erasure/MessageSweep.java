package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.outbox.OutboxDatabase;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Sweeps the messages that rules have put into the outbox. An event that waits there for Kafka
 * keeps its body, which must match its hash. It leaves the outbox when it is sent.
 */
final class MessageSweep {

  private static final int MAX_PAGE_ROWS = 200;
  private static final int MAX_ATTEMPTS = 5;

  /** An insert can commit after one with a higher number, but only within its statement timeout. */
  private static final String PAGE =
      """
      SELECT seq, id::text, created_at < now() - interval '1 minute', subject, text, headers, body, history::text
      FROM outbox WHERE rule <> '' AND seq > ? ORDER BY seq LIMIT ?""";

  /** Only if the row is as it was read: a sender may add to its history at any time. */
  private static final String UPDATE =
      """
      UPDATE outbox SET subject = ?, text = ?, headers = ?, body = convert_to(?, 'UTF8'), history = ?::jsonb
      WHERE id = ?::uuid AND subject = ? AND text = ? AND headers = ? AND body = convert_to(?, 'UTF8')
          AND history = ?::jsonb""";

  private record Row(long seq, String id, boolean isSettled, List<String> texts) {}

  private final OutboxDatabase outbox;
  private long sweptUntil;

  MessageSweep(OutboxDatabase outbox) {
    this.outbox = outbox;
  }

  /** Makes the next {@link #run} read all messages. */
  void reset() {
    sweptUntil = 0;
  }

  /** Returns the number of messages that have an erased string. */
  long count(Scrubber scrubber) {
    long dirty = 0;
    for (List<Row> page = page(0, MAX_PAGE_ROWS); !page.isEmpty(); page = next(page)) {
      dirty += page.stream().filter(row -> !scrub(row, scrubber).equals(row.texts())).count();
    }
    return dirty;
  }

  /** Changes the messages since the last run, and returns their number. */
  long run(Scrubber scrubber) {
    long changed = 0;
    for (List<Row> page = page(sweptUntil, MAX_PAGE_ROWS); !page.isEmpty(); page = next(page)) {
      for (Row row : page) {
        changed += change(row, scrubber) ? 1 : 0;
        sweptUntil = row.isSettled() ? row.seq() : sweptUntil;
      }
    }
    return changed;
  }

  void close() {
    outbox.close();
  }

  private boolean change(Row first, Scrubber scrubber) {
    Row row = first;
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      List<String> values = new ArrayList<>(scrub(row, scrubber));
      if (values.equals(row.texts())) {
        return false;
      }
      values.add(row.id());
      values.addAll(row.texts());
      if (outbox.update(UPDATE, values.toArray()) > 0) {
        return true;
      }
      List<Row> again = page(first.seq() - 1, 1);
      if (again.isEmpty() || again.get(0).seq() != first.seq()) {
        return false;
      }
      row = again.get(0);
    }
    throw HooklineException.error("the message " + first.id() + " keeps changing; run it again");
  }

  private static List<String> scrub(Row row, Scrubber scrubber) {
    return row.texts().stream().map(text -> scrubber.scrub(text, Field.OTHER)).toList();
  }

  private List<Row> next(List<Row> page) {
    return page(page.get(page.size() - 1).seq(), MAX_PAGE_ROWS);
  }

  private List<Row> page(long after, int limit) {
    return outbox.query(PAGE, MessageSweep::read, after, limit);
  }

  private static Row read(ResultSet row) throws SQLException {
    return new Row(
        row.getLong(1),
        row.getString(2),
        row.getBoolean(3),
        List.of(
            row.getString(4),
            row.getString(5),
            row.getString(6),
            new String(row.getBytes(7), UTF_8),
            row.getString(8)));
  }
}
