package dev.hookline.factstore;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.objects.RowBinary;
import java.io.ByteArrayOutputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the fact tables equal to what the objects give. A new store compares every scope, so it
 * needs no state from an earlier one. Several stores may run at once.
 *
 * <p>One thread calls {@link #update} again and again, and another one {@link #updateLarge}. Both
 * throw if ClickHouse fails, and may then be called again.
 */
public final class FactStore {

  /** Facts of a scope that are missing, wrong or left over in a table. */
  public record Mismatch(Scope scope, String table, long rows) {}

  private record Result(
      StoredFacts stored,
      List<Difference> differences,
      Map<Scope, String> errors,
      Map<Scope, Integer> sizes) {}

  private static final Logger LOG = LoggerFactory.getLogger(FactStore.class);
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Duration IDLE_PROGRESS_INTERVAL = Duration.ofSeconds(10);
  private static final int MAX_ERROR_LENGTH = 1_000;

  private final ClickHouseClient clickHouse;
  private final Consumer<String> beforeStep;
  private final Backlog backlog = new Backlog(System::nanoTime);
  private final ChangedScopes changes;
  private final Set<Scope> failed = ConcurrentHashMap.newKeySet();
  private volatile long writer = RANDOM.nextLong();
  private Instant published = Instant.EPOCH;

  /** Creates a store. The client is the writer's. */
  public FactStore(ClickHouseClient clickHouse) {
    this(clickHouse, step -> {});
  }

  /**
   * Calls {@code beforeStep} with each "insert", and with each scope that it is about to compute.
   */
  FactStore(ClickHouseClient clickHouse, Consumer<String> beforeStep) {
    this.clickHouse = clickHouse;
    this.beforeStep = beforeStep;
    this.changes = new ChangedScopes(clickHouse, backlog);
  }

  /**
   * Brings all facts up to date.
   *
   * @throws HooklineException after all other scopes are written, if one cannot be computed
   */
  public static void updateAll(ClickHouseClient clickHouse) {
    requireNone(new FactStore(clickHouse).catchUp());
  }

  /**
   * Computes all facts again and compares them with the tables. Writes nothing. A scope whose
   * objects change meanwhile may differ without being wrong.
   *
   * @throws HooklineException if a scope cannot be computed
   */
  public static List<Mismatch> differences(ClickHouseClient clickHouse) {
    FactStore store = new FactStore(clickHouse);
    store.changes.pollOnce(store.writer);
    List<Mismatch> mismatches = new ArrayList<>();
    Map<Scope, String> errors = new HashMap<>();
    for (boolean large : List.of(false, true)) {
      store.forEachBatch(
          large,
          true,
          batch -> {
            Result result = store.compute(batch);
            errors.putAll(result.errors());
            for (Difference one : result.differences()) {
              mismatches.add(new Mismatch(one.scope(), one.table().name(), one.size()));
            }
          });
    }
    requireNone(errors);
    return mismatches;
  }

  /**
   * Computes some scopes again, one at a time, and compares them with the tables. Writes nothing.
   * Any thread may call it.
   *
   * @param scopes some of {@link #smallScopes}
   */
  public List<Mismatch> differences(List<Scope> scopes) {
    return scopes.stream()
        .flatMap(scope -> compute(List.of(scope)).differences().stream())
        .map(one -> new Mismatch(one.scope(), one.table().name(), one.size()))
        .toList();
  }

  /** Returns the scopes of at most 100,000 objects that {@link #update} has seen, sorted. */
  public List<Scope> smallScopes() {
    return backlog.small();
  }

  /**
   * Looks for changes, updates the small scopes, and publishes the progress. Scopes with new
   * objects go first. It looks for more of them after each batch of the others.
   */
  public void update() {
    Instant polledAt = changes.poll(writer);
    Set<Scope> others = new HashSet<>(backlog.waiting());
    boolean worked = !others.isEmpty();
    while (true) {
      forEachBatch(backlog.urgent(), false, false, batch -> write(batch, new HashMap<>()));
      List<Scope> batch = backlog.take(others, false, false);
      if (batch.isEmpty()) {
        break;
      }
      batch.forEach(others::remove);
      write(batch, new HashMap<>());
      polledAt = changes.poll(writer);
    }
    publish(polledAt, worked);
  }

  /** Updates the large scopes that {@link #update} has found and that have rested. */
  public void updateLarge() {
    forEachBatch(true, false, batch -> write(batch, new HashMap<>()));
  }

  /** Returns how many scopes keep old facts, because they could not be computed. Thread-safe. */
  public int failedScopes() {
    return failed.size();
  }

  /** Updates all changed scopes at once, and returns why some failed. */
  Map<Scope, String> catchUp() {
    Instant polledAt = changes.poll(writer);
    Map<Scope, String> errors = new HashMap<>();
    forEachBatch(false, true, batch -> write(batch, errors));
    forEachBatch(true, true, batch -> write(batch, errors));
    publish(polledAt, true);
    return errors;
  }

  private void forEachBatch(boolean large, boolean now, Consumer<List<Scope>> action) {
    forEachBatch(backlog.waiting(), large, now, action);
  }

  private void forEachBatch(
      Set<Scope> scopes, boolean large, boolean now, Consumer<List<Scope>> action) {
    Set<Scope> among = new HashSet<>(scopes);
    for (List<Scope> batch = backlog.take(among, large, now);
        !batch.isEmpty();
        batch = backlog.take(among, large, now)) {
      batch.forEach(among::remove);
      action.accept(batch);
    }
  }

  private void write(List<Scope> batch, Map<Scope, String> errors) {
    long start = System.nanoTime();
    Result result;
    try {
      result = compute(batch);
      result
          .stored()
          .write(result.differences(), result.errors(), writer, () -> beforeStep.accept("insert"));
    } catch (RuntimeException | Error e) {
      // An insert that timed out may still arrive. It must then count as that of another writer.
      writer = RANDOM.nextLong();
      backlog.retry(batch);
      throw e;
    }
    errors.putAll(result.errors());
    batch.stream().filter(scope -> !result.errors().containsKey(scope)).forEach(failed::remove);
    failed.addAll(result.errors().keySet());
    long took = System.nanoTime() - start;
    batch.forEach(scope -> backlog.done(scope, result.sizes().getOrDefault(scope, 0), took));
  }

  private Result compute(List<Scope> batch) {
    StoredFacts stored = new StoredFacts(clickHouse, batch);
    Result result = new Result(stored, new ArrayList<>(), new HashMap<>(), new HashMap<>());
    for (List<Scope> scopes : batch.stream().collect(Collectors.groupingBy(Scope::org)).values()) {
      Map<Scope, Batch.Input> inputs =
          new Batch(changes.organisation(scopes.get(0).org())).load(scopes);
      inputs.forEach(
          (scope, input) -> {
            result.sizes().put(scope, input.objects());
            try {
              beforeStep.accept(scope.name());
              result.differences().addAll(stored.compare(scope, input.facts().get()));
            } catch (RuntimeException | StackOverflowError e) {
              LOG.error("Cannot compute the facts of {} in {}", scope.name(), scope.org(), e);
              String error = e.toString();
              result
                  .errors()
                  .put(scope, error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)));
            }
          });
    }
    return result;
  }

  private void publish(Instant polledAt, boolean worked) {
    Instant currentAt = backlog.currentAt(polledAt);
    if (currentAt.isAfter(worked ? published : published.plus(IDLE_PROGRESS_INTERVAL))) {
      ByteArrayOutputStream row = new ByteArrayOutputStream();
      RowBinary.write(currentAt, row);
      beforeStep.accept("insert");
      clickHouse.insert("fact_progress (current_at)", "RowBinary", row.toByteArray());
      published = currentAt;
    }
  }

  private static void requireNone(Map<Scope, String> errors) {
    if (!errors.isEmpty()) {
      Map.Entry<Scope, String> first = errors.entrySet().iterator().next();
      throw HooklineException.error(
          "cannot compute the facts of %d scopes, such as %s in %s: %s"
              .formatted(
                  errors.size(), first.getKey().name(), first.getKey().org(), first.getValue()));
    }
  }
}
