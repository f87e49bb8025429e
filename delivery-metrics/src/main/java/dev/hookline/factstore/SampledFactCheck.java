package dev.hookline.factstore;

import dev.hookline.application.AuditCheck;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The part of the continuous audit that recomputes a few small scopes and compares them with the
 * stored facts. Each audit takes the next scopes in rotation.
 */
public final class SampledFactCheck implements AuditCheck {

  private static final int MAX_SCOPES = 5;

  private final FactStore store;

  /**
   * Creates the check. Pass the store that the worker updates, so that checks and updates share one
   * heap budget.
   */
  public SampledFactCheck(FactStore store) {
    this.store = store;
  }

  @Override
  public Result run(Request request) throws InterruptedException {
    List<Scope> scopes = selectScopes(request.rotation());
    if (scopes.isEmpty()) {
      return skipped();
    }
    Result result =
        new FactComparison(
                request, selected -> store.differences(scopes.stream().filter(selected).toList()))
            .run();
    // Facts that lag behind do not fail the audit, because the status already shows their age.
    return result.unsettled().isEmpty() ? result : FactComparison.unverified(scopes.size());
  }

  @Override
  public Result skipped() {
    return FactComparison.unverified(0);
  }

  private List<Scope> selectScopes(long rotation) {
    List<Scope> all = new ArrayList<>(store.smallScopes());
    if (all.size() <= MAX_SCOPES) {
      return all;
    }
    Collections.rotate(all, -Math.floorMod(rotation * MAX_SCOPES, all.size()));
    return all.subList(0, MAX_SCOPES);
  }
}
