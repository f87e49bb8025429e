package dev.hookline.audit;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.factstore.FactProgress;
import dev.hookline.factstore.FactStore;
import dev.hookline.factstore.FactStore.Mismatch;
import dev.hookline.factstore.Scope;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Computes all facts again, and compares them with those that the worker has stored.
 *
 * <p>While events arrive, a scope may differ only because the worker has not processed it yet. So
 * after a difference, this class waits until the worker has caught up to the time of the
 * comparison. If the worker wrote to the scope meanwhile, the difference proves nothing. A
 * difference is reported only after two such rounds, because an object may also change and change
 * back.
 */
final class FactComparison {

  private static final int ROUNDS = 2;

  /**
   * What was found.
   *
   * @param unsettled why the comparison is incomplete
   */
  record Result(AuditReport.Facts facts, List<String> examples, Optional<String> unsettled) {
    static final Result NONE = new Result(new AuditReport.Facts(0, 0), List.of(), Optional.empty());
  }

  private final ClickHouseClient clickHouse;
  private final Function<Predicate<Scope>, List<Mismatch>> differences;
  private final FactProgress facts;
  private final WaitBudget waits;
  private final Sleeper sleeper;
  private final Consumer<String> progress;

  FactComparison(
      ClickHouseClient clickHouse, WaitBudget waits, Sleeper sleeper, Consumer<String> progress) {
    this(
        clickHouse,
        selected -> FactStore.differences(clickHouse, selected),
        waits,
        sleeper,
        progress);
  }

  /** Compares the scopes that {@code differences} computes, as far as its argument selects them. */
  FactComparison(
      ClickHouseClient clickHouse,
      Function<Predicate<Scope>, List<Mismatch>> differences,
      WaitBudget waits,
      Sleeper sleeper,
      Consumer<String> progress) {
    this.clickHouse = clickHouse;
    this.differences = differences;
    this.facts = new FactProgress(clickHouse);
    this.waits = waits;
    this.sleeper = sleeper;
    this.progress = progress;
  }

  /** Returns ClickHouse's time. */
  Instant now() {
    return facts.read().now();
  }

  /** Waits until the facts include the objects that were inserted up to this time, and compares. */
  Result run(Instant time) throws InterruptedException {
    Optional<Result> behind = await(time);
    if (behind.isPresent()) {
      return behind.get();
    }
    List<Mismatch> mismatches = List.of();
    Set<Scope> rewritten = new HashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      progress.accept("computing the facts again");
      Predicate<Scope> selected = round == 0 ? scope -> true : scopes(mismatches)::contains;
      Map<Scope, String> versionsBefore = versions();
      try {
        mismatches = differences.apply(selected);
      } catch (ClickHouseException e) {
        throw e;
      } catch (HooklineException e) {
        return new Result(new AuditReport.Facts(1, 0), List.of(e.getMessage()), Optional.empty());
      }
      if (rewritten.containsAll(scopes(mismatches))) {
        break; // Another wait for the worker would not change the result.
      }
      behind = await(now());
      if (behind.isPresent()) {
        return behind.get();
      }
      Map<Scope, String> versionsAfter = versions();
      scopes(mismatches).stream()
          .filter(scope -> !Objects.equals(versionsBefore.get(scope), versionsAfter.get(scope)))
          .forEach(rewritten::add);
    }
    rewritten.retainAll(scopes(mismatches));
    return result(mismatches, rewritten);
  }

  private static Result result(List<Mismatch> mismatches, Set<Scope> rewritten) {
    List<Mismatch> found =
        mismatches.stream().filter(mismatch -> !rewritten.contains(mismatch.scope())).toList();
    List<String> examples =
        found.stream()
            .map(
                mismatch ->
                    "wrong, missing or surplus rows in %s: %d, of %s in %s"
                        .formatted(
                            mismatch.table(),
                            mismatch.rows(),
                            mismatch.scope().name(),
                            mismatch.scope().org()))
            .sorted()
            .limit(AuditComparison.EXAMPLES_PER_FIELD)
            .toList();
    long rows = found.stream().mapToLong(Mismatch::rows).sum();
    return new Result(new AuditReport.Facts(rows, rewritten.size()), examples, Optional.empty());
  }

  /** Waits until the facts include this time. Returns empty on success, and a result on timeout. */
  private Optional<Result> await(Instant time) throws InterruptedException {
    FactProgress.Reading reading =
        waits.spend(timeout -> facts.await(FactProgress.ALL, time, timeout, sleeper, progress));
    if (reading.includes(time)) {
      return Optional.empty();
    }
    String reason = reading.waitingFor() + ". " + FactProgress.ADVICE;
    return Optional.of(new Result(Result.NONE.facts(), List.of(), Optional.of(reason)));
  }

  private Map<Scope, String> versions() {
    record Row(String org, String scope, String version) {}
    Sql sql = Sql.of("SELECT org, scope, version FROM fact_scopes FINAL");
    Map<Scope, String> versions = new HashMap<>();
    clickHouse.forEach(
        sql, Row.class, row -> versions.put(new Scope(row.org(), row.scope()), row.version()));
    return versions;
  }

  private static Set<Scope> scopes(List<Mismatch> mismatches) {
    return mismatches.stream().map(Mismatch::scope).collect(Collectors.toSet());
  }
}
