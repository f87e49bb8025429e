package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.row.Fact;
import dev.hookline.factstore.Inserts.Touch;
import dev.hookline.model.Repository;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Computes the delivery facts that a catalog would give, with the store's own code. It writes
 * nothing, so the analyst's client is enough. Not thread-safe.
 */
public final class FactPreview {

  /** The objects need more heap or time than the preview may take. */
  public static final class LimitException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private LimitException(String message) {
      super(message);
    }
  }

  private static final int SCOPES_PER_BATCH = 16;

  private final ClickHouseClient clickHouse;
  private final String org;
  private final long maxBytes;
  private final Duration timeout;
  private final long start = System.nanoTime();
  private long bytes;

  /**
   * Creates a preview.
   *
   * @param maxBytes the estimated heap of the objects that are loaded at once, with their facts
   * @param timeout after this time from now, no further object is read
   */
  public FactPreview(ClickHouseClient clickHouse, String org, long maxBytes, Duration timeout) {
    // A result that ClickHouse cuts off is over the limit, so it is never used.
    this.clickHouse =
        clickHouse
            .withTimeout(timeout)
            .withSettings(
                Map.of(
                    "max_execution_time", Long.toString(Math.max(1, timeout.toSeconds())),
                    "max_result_rows", Long.toString(maxBytes / ObjectReader.OBJECT_BYTES + 1),
                    "result_overflow_mode", "break"));
    this.org = org;
    this.maxBytes = maxBytes;
    this.timeout = timeout;
  }

  /**
   * Passes the facts of some repositories, and of those in their scopes, to a reader.
   *
   * @param repositories their names; if empty, the whole organisation
   * @return the names of all repositories in these scopes
   * @throws LimitException if one scope is too large, or the time is over
   */
  public Set<String> compute(Catalog catalog, Set<String> repositories, Consumer<Fact> facts) {
    bytes = 0;
    spend(0);
    ObjectReader reader = new ObjectReader(clickHouse, org, catalog, this::spend);
    List<Touch> units =
        reader.read(Repository.class, "true").stream()
            .map(one -> new Touch("repositories", org, one.origin().source(), one.repoId(), 1))
            .toList();
    Organisation organisation = Organisation.read(reader, null, units);
    if (organisation.error != null) {
      throw organisation.error;
    }
    Set<String> covered = new TreeSet<>();
    List<Scope> scopes = new ArrayList<>();
    new TreeMap<>(organisation.plans)
        .forEach(
            (scope, plan) -> {
              List<String> names = plan.units().keySet().stream().map(organisation::name).toList();
              if (repositories.isEmpty() || names.stream().anyMatch(repositories::contains)) {
                scopes.add(new Scope(org, scope));
                covered.addAll(names);
              }
            });
    for (int i = 0; i < scopes.size(); i += SCOPES_PER_BATCH) {
      computeBatch(
          organisation, scopes.subList(i, Math.min(scopes.size(), i + SCOPES_PER_BATCH)), facts);
    }
    return covered;
  }

  /** Halves a batch that is too large. */
  private void computeBatch(Organisation organisation, List<Scope> scopes, Consumer<Fact> facts) {
    long shared = bytes;
    spend(0);
    try {
      Collection<Batch.Input> inputs = new Batch(organisation).load(scopes).values();
      inputs.forEach(input -> input.facts().get().forEach(facts));
    } catch (LimitException e) {
      if (scopes.size() == 1) {
        throw e;
      }
      bytes = shared;
      computeBatch(organisation, scopes.subList(0, scopes.size() / 2), facts);
      computeBatch(organisation, scopes.subList(scopes.size() / 2, scopes.size()), facts);
    }
    bytes = shared;
  }

  private void spend(long more) {
    bytes += more;
    if (bytes > maxBytes) {
      throw new LimitException("the history needs more than " + (maxBytes >> 20) + " MiB");
    }
    if (System.nanoTime() - start >= timeout.toNanos()) {
      throw new LimitException("the preview takes longer than " + timeout.toSeconds() + " s");
    }
  }
}
