package dev.hookline.metrics.worker;

import dev.hookline.factstore.FactStore;
import dev.hookline.worker.PeriodicTask;

/** Updates the large scopes, and warns if the daily check of the facts has found a fault. */
final class LargeFactsTask implements PeriodicTask {

  private final FactStore facts;

  LargeFactsTask(FactStore facts) {
    this.facts = facts;
  }

  @Override
  public void runOnce() {
    facts.updateLarge();
  }

  @Override
  public String warning() {
    return facts.staleScopes().stream()
        .findFirst()
        .map(scope -> scope.name() + " in " + scope.org())
        .map("fault: the daily check corrected stale facts of %s; please report it"::formatted)
        .orElse("");
  }
}
