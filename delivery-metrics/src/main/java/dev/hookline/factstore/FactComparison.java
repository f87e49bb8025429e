package dev.hookline.factstore;

import dev.hookline.application.AuditCheck;
import dev.hookline.application.AuditCheck.Result;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.factstore.FactStore.Mismatch;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Recomputes facts and compares them with those that the worker has stored.
 *
 * <p>While events arrive, a scope may differ only because the worker has not processed it yet.
 * After finding a difference, the comparison therefore waits until the worker has caught up. If the
 * worker rewrote the scope in the meantime, the scope counts as unverified instead of wrong. A
 * difference is reported only if it persists in a second round, because an object may also change
 * and then change back.
 */
final class FactComparison {

  private static final int ROUNDS = 2;
  private static final int MAX_EXAMPLES = 5;

  private final AuditCheck.Request request;
  private final Function<Predicate<Scope>, List<Mismatch>> differences;
  private final FactProgress facts;

  /**
   * Creates a comparison.
   *
   * @param differences recomputes the scopes that the given predicate selects, and returns their
   *     mismatches
   */
  FactComparison(
      AuditCheck.Request request, Function<Predicate<Scope>, List<Mismatch>> differences) {
    this.request = request;
    this.differences = differences;
    this.facts = new FactProgress(request.clickHouse());
  }

  /**
   * Returns an audit result that reports no differences and the given number of unverified scopes.
   */
  static Result unverified(long scopes) {
    return result(0, scopes, List.of(), Optional.empty());
  }

  /**
   * Waits until the worker has processed the audited events, and then compares the stored facts
   * with recomputed ones. It does not wait if the facts are correct already.
   */
  Result run() throws InterruptedException {
    Optional<Set<Scope>> differing = compareBeforeWaiting();
    if (differing.filter(Set::isEmpty).isPresent()) {
      return unverified(0);
    }
    Predicate<Scope> suspects = scope -> differing.map(some -> some.contains(scope)).orElse(true);
    Optional<Result> behind = await(request.writtenAt());
    if (behind.isPresent()) {
      return behind.get();
    }
    List<Mismatch> mismatches = List.of();
    Set<Scope> rewritten = new HashSet<>();
    for (int round = 0; round < ROUNDS; round++) {
      request.progress().accept("computing the facts again");
      Predicate<Scope> selected = round == 0 ? suspects : scopes(mismatches)::contains;
      Map<Scope, String> versionsBefore = versions();
      try {
        mismatches = differences.apply(selected);
      } catch (ClickHouseException e) {
        throw e;
      } catch (HooklineException e) {
        return result(1, 0, List.of(e.getMessage()), Optional.empty());
      }
      if (rewritten.containsAll(scopes(mismatches))) {
        break; // Another wait for the worker would not change the result.
      }
      behind = await(facts.read().now());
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

  /**
   * Returns the scopes that differ now, or empty if it has not compared them. An idle worker
   * publishes its progress only every ten seconds, and facts that equal a new computation need no
   * such confirmation. A worker that is behind is always awaited.
   */
  private Optional<Set<Scope>> compareBeforeWaiting() {
    FactProgress.Reading reading = facts.read();
    if (reading.includes(request.writtenAt()) || reading.isBehind()) {
      return Optional.empty();
    }
    request.progress().accept("computing the facts again");
    try {
      return Optional.of(scopes(differences.apply(_ -> true)));
    } catch (HooklineException e) {
      return Optional.empty(); // the comparison after the wait reports the error
    }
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
            .limit(MAX_EXAMPLES)
            .toList();
    long rows = found.stream().mapToLong(Mismatch::rows).sum();
    return result(rows, rewritten.size(), examples, Optional.empty());
  }

  private static Result result(
      long rows, long scopes, List<String> examples, Optional<String> unsettled) {
    return new Result(
        "facts",
        new AuditCheck.Count("fact_difference", rows),
        new AuditCheck.Count("unverified_scopes", scopes),
        examples,
        unsettled);
  }

  /**
   * Waits until the facts include all inserts up to the given time. Returns empty on success, or
   * the audit result to report after a timeout.
   */
  private Optional<Result> await(Instant time) throws InterruptedException {
    FactProgress.Reading reading =
        request
            .waits()
            .spend(
                (timeout, sleeper) ->
                    facts.await(FactProgress.ALL, time, timeout, sleeper, request.progress()));
    if (reading.includes(time)) {
      return Optional.empty();
    }
    String reason = reading.waitingFor() + ". " + FactProgress.ADVICE;
    return Optional.of(result(0, 0, List.of(), Optional.of(reason)));
  }

  private Map<Scope, String> versions() {
    record Row(String org, String scope, String version) {}
    Sql sql = Sql.of("SELECT org, scope, version FROM fact_scopes FINAL");
    Map<Scope, String> versions = new HashMap<>();
    request
        .clickHouse()
        .forEach(
            sql, Row.class, row -> versions.put(new Scope(row.org(), row.scope()), row.version()));
    return versions;
  }

  private static Set<Scope> scopes(List<Mismatch> mismatches) {
    return mismatches.stream().map(Mismatch::scope).collect(Collectors.toSet());
  }
}
