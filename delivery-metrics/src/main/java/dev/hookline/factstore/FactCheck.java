package dev.hookline.factstore;

import dev.hookline.application.AuditCheck;

/** The part of an audit that recomputes all facts and compares them with the stored rows. */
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
