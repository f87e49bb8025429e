package dev.hookline.reconciler;

/**
 * Waits until every accepted event is a row. Otherwise an import or reconcile would send it again.
 */
public interface JobWait {
  /** Returns when the job has caught up, and throws if it stays behind. */
  void await() throws InterruptedException;
}
