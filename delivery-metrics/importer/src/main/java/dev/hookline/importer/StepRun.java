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

  /** Returns the organisation's catalog. */
  public Catalog catalog() {
    return catalog;
  }

  /**
   * Returns the time up to which earlier imports have read changes; the epoch for the first import.
   */
  public Instant changedSince() {
    return changedSince;
  }

  /**
   * Imports one object. If that fails, the object is reported as skipped and the step continues.
   *
   * @param object describes the object, such as {@code issue 12}
   * @throws ApiException after several transient failures in a row, which suggest that the provider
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

  /** Reports an object that cannot be read as skipped. */
  public void skip(String object, String reason) {
    skipped.accept(object + ": " + reason);
  }

  /** Makes the next import read the same period again, because a failure may be transient. */
  public void readAgain() {
    complete = false;
  }

  /**
   * Returns whether the step had no transient failure, so that the next import can start after it.
   */
  public boolean isComplete() {
    return complete;
  }
}
