package dev.hookline.factstore;

import dev.hookline.audit.AuditCheck;

/** Adds the comparison of all facts to a full audit. */
public final class FactCheck implements AuditCheck {

  @Override
  public Result run(Request request) throws InterruptedException {
    return new FactComparison(
            request, selected -> FactStore.differences(request.clickHouse(), selected))
        .run();
  }

  @Override
  public Result skipped() {
    return FactComparison.unverified(0);
  }
}
