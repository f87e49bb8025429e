package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.send.RowIndex.Group;
import dev.hookline.cli.send.RowIndex.Row;
import dev.hookline.cli.send.RowIndex.Spelling;
import dev.hookline.cli.send.RowIndex.StoredEvent;
import dev.hookline.clients.HooklineException;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.custom.RowIds;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Decides which rows of an export are sent, and under which ids, by comparing them with each other
 * and with the stored events. It keeps at most a few bytes for each line.
 */
final class ExportPlan {

  /** What happens to a row that differs from the stored one. */
  enum Mode {
    /** It keeps the whole file from being sent. */
    REFUSE,
    /** It is sent as a revision, but keeps the file from being sent if its time is older. */
    UPDATE,
    /** It is sent as a revision, whatever its time. */
    UPDATE_OLDER,
    /** It is not looked for. */
    NO_COMPARE
  }

  private static final int MAX_NAMED = ExportReader.MAX_PROBLEMS;

  private final ExportCheck check;
  private final StoredRows storedRows;
  private final SendFilter filter;
  private final Mode mode;
  private final BitSet stored = new BitSet();
  private final BitSet repeats = new BitSet();
  private final BitSet changed = new BitSet();
  private final BitSet older = new BitSet();
  private final List<String> problems = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private int rows;
  private int equalRows;

  /** By line, the number of an occurrence or a revision, if it is above 1. */
  private int[] numbers = new int[0];

  /** By line, the time of a revision whose own would not make it the newest, or 0. */
  private long[] times = new long[0];

  ExportPlan(ExportCheck check, StoredRows storedRows, SendFilter filter, Mode mode) {
    if ((mode == Mode.UPDATE || mode == Mode.UPDATE_OLDER) && !check.hasIds()) {
      throw HooklineException.error(
          "--update needs a source with 'id', which tells whose state a row is; connect such a description under another name, and load the file there");
    }
    this.check = check;
    this.storedRows = storedRows;
    this.filter = filter;
    this.mode = mode;
  }

  void add(RowIndex index, Row row) throws IOException {
    index.add(row);
    storedRows.cover(row);
    rows++;
  }

  /** Decides about all rows, and returns why the file cannot be loaded. */
  List<String> make(RowIndex index) throws IOException, InterruptedException {
    if (mode != Mode.NO_COMPARE) {
      storedRows.addTo(index, check.hasIds());
    }
    index.join(check.hasIds() ? this::decideById : this::decideByOccurrence);
    filter.flush();
    problems.addAll(filter.problems());
    filter.removeFrom(stored, repeats, changed, older);
    if (mode == Mode.REFUSE && !check.hasIds()) {
      findReplacedRows(index);
    } else if (mode == Mode.REFUSE && !changed.isEmpty()) {
      for (Row row : firstRows(index, row -> changed.get(row.line()))) {
        problems.add(
            "line %d: the id '%s' is stored with other values".formatted(row.line(), row.id()));
      }
      problems.add(
          "%d of %d rows changed since they were loaded; if this file is the newer one, pass --update to make them the newest states of their objects. With an older file, that would undo later changes"
              .formatted(changed.cardinality(), rows));
    } else if (mode == Mode.UPDATE && !older.isEmpty()) {
      for (Row row : firstRows(index, row -> older.get(row.line()))) {
        problems.add(
            "line %d: the id '%s' is stored with a later time than %s"
                .formatted(row.line(), row.id(), Instant.ofEpochMilli(row.time())));
      }
      problems.add(
          "%d of %d rows are older than their stored states, so this file would undo later changes; load a newer export. If this is the newest one, and the times were corrected, add --allow-older"
              .formatted(older.cardinality(), rows));
    }
    return problems;
  }

  private void decideByOccurrence(Row row, int occurrence, Group group) {
    boolean isStored = group.isStored(occurrence);
    stored.set(row.line(), isStored);
    if (occurrence > 1) {
      equalRows++;
      setNumber(row.line(), occurrence);
    }
    List<String> formerIds =
        formerIds(row, isStored).map(id -> RowIds.occurrence(id, occurrence)).toList();
    addToFilter(row, RowIds.occurrence(row.id(), occurrence), formerIds);
  }

  private void decideById(Row row, int occurrence, Group group) {
    Optional<StoredEvent> newest = group.newest();
    String id = row.id();
    if (occurrence > 1) {
      addRepeat(row, group.first());
    } else if (newest.isPresent()) {
      long digest = newest.get().digest();
      if (row.spellings().stream().anyMatch(spelling -> spelling.digest() == digest)) {
        stored.set(row.line());
      } else {
        id = addRevision(row, newest.get(), group.latestTime());
      }
    }
    addToFilter(row, id, formerIds(row, newest.isPresent()).toList());
  }

  private void addRepeat(Row row, Row first) {
    if (check.retriesDiffer() || first.fileDigest() == row.fileDigest()) {
      if (repeats.isEmpty()) {
        notes.add(
            "warning: line %d repeats line %d, and counts once"
                .formatted(row.line(), first.line()));
      }
      repeats.set(row.line());
    } else if (problems.size() < MAX_NAMED) {
      problems.add(
          "line %d: the id '%s' is also in line %d, with other values; delete one row, or add a column to the source's 'id', as in [order, item]"
              .formatted(row.line(), row.id(), first.line()));
    }
  }

  /**
   * A current state goes by the event time, so a revision must be later than all before it. It must
   * not lie ahead either, as a booking does, because such a time is taken for a wrong clock's.
   */
  private String addRevision(Row row, StoredEvent previous, long latestTime) {
    int number = previous.number() + 1;
    changed.set(row.line());
    setNumber(row.line(), number);
    boolean liesAhead = row.time() > System.currentTimeMillis();
    // Each earlier revision may have added a millisecond to its own time.
    older.set(
        row.line(), !liesAhead && row.time() != 0 && row.time() <= latestTime - previous.number());
    if (liesAhead || (row.time() != 0 && row.time() <= latestTime)) {
      times = row.line() < times.length ? times : Arrays.copyOf(times, numbers.length);
      times[row.line()] = Math.max(latestTime, liesAhead ? previous.receivedAt() : 0) + 1;
    }
    String id = RowIds.revision(row.id(), number, row.spellings().getFirst().digest());
    if (id.length() > EventIdentity.MAX_EVENT_ID_LENGTH && problems.size() < MAX_NAMED) {
      problems.add(
          "line %d: the row has changed, but the id of its revision would have over %d characters; load the file into a source with a shorter 'id'"
              .formatted(row.line(), EventIdentity.MAX_EVENT_ID_LENGTH));
    }
    return id;
  }

  private void setNumber(int line, int number) {
    numbers = line < numbers.length ? numbers : Arrays.copyOf(numbers, line + line / 4 + 1);
    numbers[line] = number;
  }

  private static Stream<String> formerIds(Row row, boolean isStored) {
    return isStored
        ? Stream.empty()
        : row.spellings().stream().map(Spelling::id).filter(id -> !id.equals(row.id())).distinct();
  }

  private void addToFilter(Row row, String id, List<String> formerIds) {
    Optional<Instant> time = Optional.of(row.time()).filter(t -> t != 0).map(Instant::ofEpochMilli);
    filter.add(new SendFilter.Event(row.line(), id, time, formerIds, !check.hasIds()));
  }

  /**
   * Without ids, a changed row looks like a new one, but the file then lacks its stored state. That
   * is suspect if a new row has the same time, or if the file overlaps the stored rows around it.
   */
  private void findReplacedRows(RowIndex index) throws IOException {
    long[] known = sortedTimes(index, line -> stored.get(line) || filter.isDuplicate(line));
    long[] added = sortedTimes(index, this::sends);
    if (added.length == 0) {
      return;
    }
    List<Long> replaced = new ArrayList<>();
    List<Long> lacking = new ArrayList<>();
    storedRows.forEachTime(
        count -> {
          long time = count.time();
          boolean isReplaced = occurrences(added, time) > 0;
          List<Long> suspects = isReplaced ? replaced : lacking;
          if (count.events() > occurrences(known, time)
              && (isReplaced || (known.length > 0 && storedRows.surrounds(time)))
              && suspects.size() < MAX_NAMED) {
            suspects.add(time);
          }
        });
    for (Row row : firstRows(index, row -> sends(row.line()) && replaced.contains(row.time()))) {
      problems.add(
          "line %d: the row may have changed, because the file lacks a stored row%s"
              .formatted(row.line(), row.time() == 0 ? "" : " with the same time"));
    }
    for (long time : lacking) {
      problems.add(
          "the file lacks a stored row of %s, which may have changed its time"
              .formatted(Instant.ofEpochMilli(time)));
    }
    if (!replaced.isEmpty() || !lacking.isEmpty()) {
      problems.add(
          "the source has no 'id', so a changed row would count twice, and after a change of the columns every row would. If the new rows are other events, pass --no-compare. Otherwise leave out the rows that were loaded, or load the file into a source with 'id', which allows --update");
    }
  }

  private static long[] sortedTimes(RowIndex index, IntPredicate lines) throws IOException {
    LongStream.Builder times = LongStream.builder();
    index.forEach(
        row -> {
          if (lines.test(row.line())) {
            times.add(row.time());
          }
        });
    long[] sorted = times.build().toArray();
    Arrays.sort(sorted);
    return sorted;
  }

  private static int occurrences(long[] sorted, long time) {
    int found = Arrays.binarySearch(sorted, time);
    int count = 0;
    for (int i = found; i >= 0 && sorted[i] == time; i--) {
      count++;
    }
    for (int i = found + 1; found >= 0 && i < sorted.length && sorted[i] == time; i++) {
      count++;
    }
    return count;
  }

  private static List<Row> firstRows(RowIndex index, Predicate<Row> condition) throws IOException {
    TreeMap<Integer, Row> first = new TreeMap<>();
    index.forEach(
        row -> {
          if (condition.test(row)) {
            first.put(row.line(), row);
          }
          if (first.size() > MAX_NAMED) {
            first.pollLastEntry();
          }
        });
    return List.copyOf(first.values());
  }

  /** Logs what is not simply sent as it is. */
  void explain(Terminal terminal) {
    notes.forEach(terminal::log);
    if (repeats.cardinality() > 1) {
      terminal.log("warning: " + repeats.cardinality() + " rows in all repeat an earlier one");
    }
    if (equalRows > 0) {
      terminal.log(
          "equal rows are separate events, because the source has no 'id'; %d of %d rows equal an earlier one"
              .formatted(equalRows, rows));
    }
    if (!changed.isEmpty()) {
      terminal.log(
          "%d of %d rows changed, and each is sent as a further event; give their table a 'key', and query NAME_current to count each object once"
              .formatted(changed.cardinality(), rows));
    }
    filter.explain(terminal, "line");
  }

  int rows() {
    return rows;
  }

  /** Returns the number of rows that are not sent because they count already. */
  int duplicates() {
    return stored.cardinality() + repeats.cardinality() + filter.duplicates();
  }

  int rowsToSend() {
    return rows - duplicates() - filter.deleted();
  }

  boolean sends(int line) {
    return !stored.get(line) && !repeats.get(line) && !filter.holdsBack(line);
  }

  /** Returns a row as it is sent, which has {@link RowIds#ID_FIELD} if its own id is taken. */
  byte[] toEvent(int line, byte[] json) throws IOException {
    if (line >= numbers.length || numbers[line] == 0) {
      return json;
    }
    Spelling row = check.row(line, json, List.of()).spellings().getFirst();
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    fields.put(
        RowIds.ID_FIELD,
        check.hasIds()
            ? RowIds.revision(row.id(), numbers[line], row.digest())
            : RowIds.occurrence(row.id(), numbers[line]));
    if (line < times.length && times[line] != 0) {
      fields.put(RowIds.TIME_FIELD, Instant.ofEpochMilli(times[line]).toString());
    }
    String start = fields.toString();
    String rest = new String(json, UTF_8).substring(1).strip();
    return (rest.equals("}") ? start : start.substring(0, start.length() - 1) + "," + rest)
        .getBytes(UTF_8);
  }
}
