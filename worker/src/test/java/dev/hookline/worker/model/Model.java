package dev.hookline.worker.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.model.Placeholders;
import dev.hookline.worker.model.Order.Field;
import dev.hookline.worker.model.Order.Person;
import dev.hookline.worker.model.Step.Delete.Scope;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the analyst must read, computed from the steps alone. It leaves open only what Hookline does
 * not promise, such as the value in a column that was added after the payload may have expired.
 */
final class Model {
  /** What is certain about one event. */
  private static final class Entry {
    final Order order;

    /** The values that its row must keep without the payload, until their loss is accepted. */
    final Set<Field> kept = EnumSet.noneOf(Field.class);

    int receivedOn;
    boolean isStored;
    boolean hasPayload;
    boolean mayLackRow;
    boolean isAcceptedAsLost;

    /** Whether a deletion names this event, and so covers each of its deliveries. */
    boolean isNamed;

    /** Whether a deletion has removed it, which is no loss. */
    boolean isRemoved;

    /** Whether a deletion covers it, and no sweep has finished since it or a copy of it came. */
    boolean mayRemain;

    Entry(Order order) {
      this.order = order;
    }

    void store(int day, boolean withPayload) {
      receivedOn = day;
      hasPayload = withPayload;
      isStored = true;
      isAcceptedAsLost = false;
      isRemoved = false;
    }

    boolean isLost() {
      return !isStored && !isAcceptedAsLost && !isRemoved;
    }
  }

  /** An event as a backup has it. */
  record Saved(
      Order order,
      int receivedOn,
      boolean isStored,
      boolean isLost,
      boolean hasPayload,
      Set<Field> kept,
      boolean hasRow) {}

  private final Map<String, Entry> entries = new TreeMap<>();
  private final Set<String> erasures = new HashSet<>();
  private final Set<String> finishedErasures = new HashSet<>();

  /** A column that was removed from the file is still filled. */
  private final Set<Field> filledFields = EnumSet.copyOf(TableFiles.FIRST.fields());

  private TableFiles files = TableFiles.FIRST;

  /** The rules of the deletions, which also cover events that are stored later. */
  private final List<Predicate<Entry>> rules = new ArrayList<>();

  /** Those of the rules that also name each event that they find. */
  private final List<Predicate<Entry>> wholeDeletions = new ArrayList<>();

  void send(Order order, int day) {
    Entry entry = entries.computeIfAbsent(order.id(), id -> new Entry(order));
    if (!entry.isStored) {
      entry.store(day, true);
    }
    entry.mayRemain = isDeleted(entry);
    finishedErasures.removeIf(order.payload()::contains);
  }

  /** Returns whether a deletion must find an event. */
  boolean hasEventFor(Step.Delete delete) {
    return !where(entry -> selects(delete, entry) && !isDeleted(entry)).isEmpty();
  }

  private static boolean selects(Step.Delete delete, Entry entry) {
    return entry.isStored
        && delete.hits(entry.order)
        && (entry.hasPayload || delete.scope() != Scope.PERSON);
  }

  /** Records a deletion before the deliveries of a day. */
  void delete(Step.Delete delete, int day) {
    if (delete.scope() == Scope.CUT_OFF || delete.scope() == Scope.RETENTION) {
      rules.add(entry -> delete.hits(entry.order));
    } else {
      where(entry -> selects(delete, entry)).forEach(entry -> entry.isNamed = true);
    }
    if (delete.scope() == Scope.SOURCE || delete.scope() == Scope.ORGANISATION) {
      rules.add(entry -> delete.hits(entry.order) && entry.receivedOn < day);
      wholeDeletions.add(rules.get(rules.size() - 1));
    }
    where(entry -> delete.hits(entry.order) && isDeleted(entry) && !entry.isRemoved)
        .forEach(entry -> entry.mayRemain = true);
  }

  void finishDeletions() {
    for (Entry entry : where(this::isDeleted)) {
      entry.isNamed |= entry.isStored && wholeDeletions.stream().anyMatch(rule -> rule.test(entry));
      entry.isRemoved |= entry.isStored;
      entry.isStored = false;
      entry.hasPayload = false;
      entry.kept.clear();
      entry.mayLackRow = true;
    }
    entries.values().forEach(entry -> entry.mayRemain = false);
  }

  private boolean isDeleted(Entry entry) {
    return entry.isNamed || rules.stream().anyMatch(rule -> rule.test(entry));
  }

  boolean isDeleted(Order order) {
    return entries.containsKey(order.id()) && isDeleted(entries.get(order.id()));
  }

  /** Returns the deleted events that a table may still have, because their sweep is unfinished. */
  List<Order> beingDeleted() {
    return where(entry -> entry.mayRemain).stream().map(entry -> entry.order).toList();
  }

  /** Returns the ids of the events that certainly have their payload. */
  List<String> idsWithPayload() {
    return where(entry -> entry.hasPayload).stream().map(entry -> entry.order.id()).toList();
  }

  void change(TableFiles changed) {
    files = changed;
    filledFields.addAll(changed.fields());
    forgetLostHiddenRows();
  }

  void fill() {
    entries.values().forEach(this::fill);
  }

  private void fill(Entry entry) {
    if (entry.hasPayload && files.includes(entry.order)) {
      entry.kept.addAll(filledFields);
      entry.mayLackRow = false;
    }
  }

  void expireBefore(int day) {
    removePayloads(entry -> entry.receivedOn < day);
  }

  void addErasure(String value) {
    erasures.add(value);
  }

  void sweep(boolean hasFinished) {
    removePayloads(entry -> isErased(entry.order));
    if (hasFinished) {
      finishedErasures.addAll(erasures);
      finishDeletions();
    }
  }

  private void removePayloads(Predicate<Entry> condition) {
    for (Entry entry : where(condition)) {
      fill(entry);
      entry.hasPayload = false;
    }
  }

  void damage(Step.Damage damage) {
    for (Entry entry : where(candidate -> damage.hits(candidate.order))) {
      if (damage.typedTable()) {
        entry.mayLackRow = true;
      } else {
        entry.isStored = false;
        entry.hasPayload = false;
        entry.mayLackRow |= entry.kept.isEmpty();
      }
    }
    forgetLostHiddenRows();
  }

  /** Nothing watches the rows of an event type that the file no longer has. */
  private void forgetLostHiddenRows() {
    where(entry -> entry.mayLackRow && !files.includes(entry.order))
        .forEach(entry -> entry.kept.clear());
  }

  List<Saved> backUp() {
    return entries.values().stream()
        .map(
            entry ->
                new Saved(
                    entry.order,
                    entry.receivedOn,
                    entry.isStored,
                    entry.isLost(),
                    entry.hasPayload,
                    Set.copyOf(entry.kept),
                    !entry.mayLackRow && !entry.kept.isEmpty()))
        .toList();
  }

  /** A killed recovery may have brought back any deleted event. */
  void restoreDeleted() {
    where(this::isDeleted).forEach(entry -> entry.mayRemain = true);
  }

  void recover(List<Saved> backup, boolean acceptsLoss) {
    backup.forEach(this::restore);
    fill();
    for (Entry entry : where(any -> acceptsLoss)) {
      entry.isAcceptedAsLost = !entry.isStored;
      if (entry.mayLackRow) {
        entry.kept.clear();
        entry.mayLackRow = !entry.isStored || !files.includes(entry.order);
      }
    }
    sweep(true);
  }

  private void restore(Saved saved) {
    Entry entry = entries.get(saved.order().id());
    // Of two copies, the one that was received first wins.
    if (saved.isStored() && (!entry.isStored || saved.receivedOn() < entry.receivedOn)) {
      entry.store(saved.receivedOn(), saved.hasPayload());
    }
    // The key of a lost event comes back too, and has no time or source that a rule could match.
    entry.isRemoved &= !saved.isLost() || entry.isNamed;
    if (entry.mayLackRow) {
      entry.kept.retainAll(saved.kept());
    }
    if (saved.hasRow()) {
      entry.kept.addAll(saved.kept());
      entry.mayLackRow = false;
    }
  }

  TableFiles files() {
    return files;
  }

  Order order(String id) {
    assertThat(entries).as("the events that were sent").containsKey(id);
    return entries.get(id).order;
  }

  /** Returns the acknowledged events, except deleted ones and those whose loss was accepted. */
  List<Order> orders() {
    return where(entry -> !entry.isAcceptedAsLost && !isDeleted(entry)).stream()
        .map(entry -> entry.order)
        .toList();
  }

  int lostEvents() {
    return where(Entry::isLost).size();
  }

  boolean mayHaveLostRows() {
    return !where(
            entry ->
                entry.mayLackRow
                    && entry.isStored
                    && !entry.hasPayload
                    && files.includes(entry.order))
        .isEmpty();
  }

  /** Returns what no table may contain. The key shows whose a street is, even without a payload. */
  List<String> erasedValues() {
    Stream<String> streets =
        Stream.of(Person.values())
            .filter(person -> finishedErasures.contains(person.email))
            .map(person -> person.street);
    return Stream.concat(finishedErasures.stream(), streets).toList();
  }

  /** Returns whether a complete table may have this value, which is "null" for NULL. */
  boolean allows(Order order, Field field, String value) {
    Entry entry = entries.get(order.id());
    boolean isErasedValue = erasures.contains(order.value(field));
    if (value.equals("null")) {
      return (!entry.hasPayload && !entry.kept.contains(field))
          || (field == Field.PHONE && isErasedValue)
          || (field == Field.STREET && isErased(order));
    }
    return value.equals(order.value(field))
        || (isErasedValue && Placeholders.ANY.matcher(value).matches());
  }

  private boolean isErased(Order order) {
    return erasures.stream().anyMatch(order.payload()::contains);
  }

  private List<Entry> where(Predicate<Entry> condition) {
    return entries.values().stream().filter(condition).toList();
  }
}
