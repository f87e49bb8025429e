package dev.hookline.importer;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.reconciler.api.ApiException;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * The state of one running import step: the period that it has to read, and the objects that it
 * could not read.
 */
public final class StepRun {
  private static final int MAX_CONSECUTIVE_FAILURES = 3;

  private final Catalog catalog;
  private final Instant changedSince;
  private final Consumer<String> skipped;
  private int consecutiveFailures;
  private boolean complete = true;

  StepRun(Catalog catalog, Instant changedSince, Consumer<String> skipped) {
    this.catalog = catalog;
    this.changedSince = changedSince;
    this.skipped = skipped;
  }

  public Catalog catalog() {
    return catalog;
  }

  /**
   * Returns the time from which this step must read changes, which is shortly before the cutoff of
   * the last import that completed the step. It is the epoch if no import has completed it.
   */
  public Instant changedSince() {
    return changedSince;
  }

  /**
   * Runs the import of one object. If it throws an {@link ApiException}, the object is reported as
   * skipped and the step continues.
   *
   * @param object describes the object, such as {@code issue 12}
   * @throws ApiException at the third transient failure in a row, which suggests that the provider
   *     is down
   */
  public void attempt(String object, Runnable work) {
    try {
      work.run();
      consecutiveFailures = 0;
    } catch (ApiException e) {
      complete &= e.isPermanent();
      if (!e.isPermanent() && ++consecutiveFailures >= MAX_CONSECUTIVE_FAILURES) {
        throw e;
      }
      skip(object, e.getMessage());
    }
  }

  /** Reports that an object was skipped because it cannot be read. */
  public void skip(String object, String reason) {
    skipped.accept(object + ": " + reason);
  }

  /**
   * Marks the step as incomplete after a failure that may be transient, so that the next import
   * reads the same period again.
   */
  public void readAgain() {
    complete = false;
  }

  /**
   * Returns whether the step had no transient failure, so that the next import need not read its
   * period again.
   */
  public boolean isComplete() {
    return complete;
  }
}
