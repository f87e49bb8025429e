package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.outbox.OutboxDatabase;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Replaces erased strings in the outbox messages of alert rules. Events that wait in the outbox for
 * Kafka are left unchanged, because their body must match its hash. They are deleted from the
 * outbox once they are sent.
 */
final class OutboxSweep {

  private static final int MAX_PAGE_ROWS = 200;
  private static final int MAX_ATTEMPTS = 5;

  /**
   * Selects a page of messages, and whether each is over a minute old. Only messages of that age
   * advance the position at which the next sweep resumes, because an insert with a lower {@code
   * seq} may commit late and would be skipped.
   */
  private static final String PAGE =
      """
      SELECT seq, id::text, created_at < now() - interval '1 minute', subject, text, headers, body, history::text
      FROM outbox WHERE rule <> '' AND seq > ? ORDER BY seq LIMIT ?""";

  /** Selects a page of events. The page is small, because a body can have many megabytes. */
  private static final String EVENTS =
      "SELECT seq, body FROM outbox WHERE rule = '' AND seq > ? ORDER BY seq LIMIT 4";

  /**
   * The index of the {@code history} column in {@code StoredMessage.texts}. Numbers in that column
   * come from Hookline itself, so they are never erased.
   */
  private static final int HISTORY = 4;

  /**
   * Updates a message only if it is unchanged since it was read, because a delivery attempt may add
   * to its {@code history} at any time.
   */
  private static final String UPDATE =
      """
      UPDATE outbox SET subject = ?, text = ?, headers = ?, body = convert_to(?, 'UTF8'), history = ?::jsonb
      WHERE id = ?::uuid AND subject = ? AND text = ? AND headers = ? AND body = convert_to(?, 'UTF8')
          AND history = ?::jsonb""";

  private record StoredMessage(long seq, String id, boolean isSettled, List<String> texts) {}

  private final OutboxDatabase outbox;
  private long lastSweptSeq;
  private String lastErasuresHash = "";

  OutboxSweep(OutboxDatabase outbox) {
    this.outbox = outbox;
  }

  /**
   * Returns the number of messages that {@link #run} would change, and collects the values that
   * would still contain the person's name afterwards.
   */
  long preview(Scrubber scrubber, RemainingNameCollector remainders) {
    long dirtyMessages = 0;
    for (List<StoredMessage> page = page(0, MAX_PAGE_ROWS); !page.isEmpty(); page = next(page)) {
      for (StoredMessage message : page) {
        List<String> scrubbed = scrub(message, scrubber);
        scrubbed.forEach(text -> remainders.search(text, "the outbox"));
        dirtyMessages += scrubbed.equals(message.texts()) ? 0 : 1;
      }
    }
    searchEvents(remainders);
    return dirtyMessages;
  }

  private void searchEvents(RemainingNameCollector remainders) {
    long last =
        outbox
            .query(
                "SELECT coalesce(max(seq), 0) FROM outbox WHERE rule = ''", row -> row.getLong(1))
            .get(0);
    long after = 0;
    while (after < last) {
      List<Long> page =
          outbox.query(
              EVENTS,
              row -> {
                remainders.search(
                    new String(row.getBytes(2), UTF_8), "an event that waits in the outbox");
                return row.getLong(1);
              },
              after);
      after = page.isEmpty() ? last : page.get(page.size() - 1);
    }
  }

  /**
   * Replaces the erased strings in the messages, and returns the number of changed messages.
   *
   * @param erasuresHash identifies the scrubber's erasures
   * @param allRows whether to read all messages; otherwise the sweep resumes where the last one
   *     stopped, unless the erasures have changed
   */
  long run(Scrubber scrubber, String erasuresHash, boolean allRows) {
    if (allRows || !erasuresHash.equals(lastErasuresHash)) {
      lastSweptSeq = 0;
      lastErasuresHash = erasuresHash;
    }
    long changed = 0;
    for (List<StoredMessage> page = page(lastSweptSeq, MAX_PAGE_ROWS);
        !page.isEmpty();
        page = next(page)) {
      for (StoredMessage message : page) {
        changed += update(message, scrubber) ? 1 : 0;
        lastSweptSeq = message.isSettled() ? message.seq() : lastSweptSeq;
      }
    }
    return changed;
  }

  void close() {
    outbox.close();
  }

  private boolean update(StoredMessage first, Scrubber scrubber) {
    StoredMessage row = first;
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
      List<StoredMessage> reloaded = page(first.seq() - 1, 1);
      if (reloaded.isEmpty() || reloaded.get(0).seq() != first.seq()) {
        return false;
      }
      row = reloaded.get(0);
    }
    throw HooklineException.error(
        "the message " + first.id() + " keeps changing; run the command again");
  }

  private static List<String> scrub(StoredMessage row, Scrubber scrubber) {
    List<String> texts = new ArrayList<>(row.texts().subList(0, HISTORY));
    texts.replaceAll(text -> scrubber.scrubWithNumbers(text, FieldRole.TEXT));
    texts.add(scrubber.scrub(row.texts().get(HISTORY), FieldRole.TEXT));
    return texts;
  }

  private List<StoredMessage> next(List<StoredMessage> page) {
    return page(page.get(page.size() - 1).seq(), MAX_PAGE_ROWS);
  }

  private List<StoredMessage> page(long after, int limit) {
    return outbox.query(PAGE, OutboxSweep::read, after, limit);
  }

  private static StoredMessage read(ResultSet row) throws SQLException {
    return new StoredMessage(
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
