package dev.hookline.cli.send;

import static java.util.stream.Collectors.joining;

import dev.hookline.cli.Terminal;
import dev.hookline.provider.custom.RowIds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the events that must not be sent, because they are deleted or are stored under another id.
 * A deleted event is held back because the sweep that would remove it also lists its id, after
 * which lifting a cut-off could not bring it back. The filter keeps a few bits for each position.
 */
final class SendFilter {

  private static final int EVENTS_PER_QUERY = 20_000;
  private static final int MAX_NAMED = ExportReader.MAX_PROBLEMS;

  /**
   * An event to be sent.
   *
   * @param position its line, or its number in a batch
   * @param formerIds see {@link CellConverter#formerSpellings}
   * @param isIdHash whether the id is a hash of the row, so that a former id proves a duplicate
   */
  record Event(
      int position, String id, Optional<Instant> time, List<String> formerIds, boolean isIdHash) {
    Event(int position, String id, Optional<Instant> time) {
      this(position, id, time, List.of(), false);
    }

    Stream<String> ids() {
      return Stream.concat(Stream.of(id, objectId()).distinct(), formerIds.stream());
    }

    /** A deleted row must not return as a revision. */
    String objectId() {
      RowIds.Parts parts = RowIds.parse(id);
      return parts.isRevision() ? parts.rowId() : id;
    }
  }

  private final EventLookup lookup;
  private final List<Event> pending = new ArrayList<>();
  private final BitSet listed = new BitSet();
  private final BitSet cutOff = new BitSet();
  private final BitSet duplicates = new BitSet();
  private final List<String> problems = new ArrayList<>();
  private boolean hasFormerIds;

  SendFilter(EventLookup lookup) {
    this.lookup = lookup;
  }

  void add(Event event) {
    pending.add(event);
    hasFormerIds |= !event.formerIds.isEmpty();
    if (pending.size() == EVENTS_PER_QUERY) {
      flush();
    }
  }

  /** Looks up the events that were added. Call it after the last one. */
  void flush() {
    Set<String> listedIds = lookup.listed(pending.stream().flatMap(Event::ids).toList());
    Set<String> storedIds =
        lookup.stored(
            pending.stream()
                .filter(event -> !event.formerIds.isEmpty())
                .flatMap(Event::ids)
                .toList());
    for (Event event : pending) {
      List<String> formerIds = storedIds.contains(event.id) ? List.of() : event.formerIds;
      Optional<String> storedAs = formerIds.stream().filter(storedIds::contains).findFirst();
      if (listedIds.contains(event.id)
          || listedIds.contains(event.objectId())
          || formerIds.stream().anyMatch(listedIds::contains)) {
        listed.set(event.position);
      } else if (lookup.isCutOff(event.time)) {
        cutOff.set(event.position);
      } else if (storedAs.isPresent() && event.isIdHash) {
        duplicates.set(event.position);
      } else if (storedAs.isPresent() && problems.size() < MAX_NAMED) {
        problems.add(
            "line %d: the id '%s' is stored as '%s' if an earlier release has loaded this row, so it would count twice; remove the rows that were loaded then, or connect the description under another name and load the file there"
                .formatted(event.position, event.id, storedAs.get()));
      }
    }
    pending.clear();
  }

  /** Returns why the file cannot be loaded, each with a line. */
  List<String> problems() {
    return problems;
  }

  boolean holdsBack(int position) {
    return listed.get(position) || cutOff.get(position) || duplicates.get(position);
  }

  /** Clears the positions that are held back. */
  void removeFrom(BitSet... sets) {
    for (BitSet positions : sets) {
      Stream.of(listed, cutOff, duplicates).forEach(positions::andNot);
    }
  }

  boolean isDuplicate(int position) {
    return duplicates.get(position);
  }

  int deleted() {
    return listed.cardinality() + cutOff.cardinality();
  }

  int duplicates() {
    return duplicates.cardinality();
  }

  /**
   * Logs what is held back and why, or that this is not known.
   *
   * @param unit what a position is, such as {@code line}; empty for a single event
   */
  void explain(Terminal terminal, String unit) {
    if (lookup.failure().isPresent()) {
      terminal.log(
          "warning: could not check for deleted events, which the gateway accepts and the worker deletes again: "
              + lookup.failure().get());
      if (hasFormerIds) {
        terminal.log(
            "warning: could not check for rows that an earlier release has loaded under other ids, which count twice (docs/reference/upgrade-steps.md#exports)");
      }
    }
    if (!cutOff.isEmpty()) {
      terminal.log(
          describe(cutOff, unit)
              + " deleted by a cut-off or the retention, which covers older events. 'hookline delete --list' shows the cut-offs; lift that one or raise the retention, and run the command again");
    }
    if (!listed.isEmpty()) {
      terminal.log(
          describe(listed, unit)
              + " deleted for good, because a deletion lists the id. To store such an event again, give it another id, or send it to a source with another name");
    }
    if (!duplicates.isEmpty()) {
      terminal.log(
          describe(duplicates, unit)
              + " already stored in another spelling, such as with converted cells or unsorted keys");
    }
  }

  private static String describe(BitSet positions, String unit) {
    int count = positions.cardinality();
    if (unit.isEmpty()) {
      return "the event is not sent: it is";
    } else if (count == 1) {
      return "1 event is not sent (%s %d): it is".formatted(unit, positions.nextSetBit(0));
    }
    return "%d events are not sent (%ss %s%s): they are"
        .formatted(
            count,
            unit,
            positions.stream().limit(MAX_NAMED).mapToObj(Integer::toString).collect(joining(", ")),
            count > MAX_NAMED ? " and " + (count - MAX_NAMED) + " more" : "");
  }
}
