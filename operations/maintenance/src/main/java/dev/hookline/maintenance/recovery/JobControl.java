package dev.hookline.maintenance.recovery;

/**
 * Stops and starts the job for a {@link Recovery}. Both methods throw {@link
 * dev.hookline.clients.HooklineException} after a timeout.
 */
public interface JobControl {

  /** Returns once no process of the job can write. The job may be stopped or failing already. */
  void stop() throws InterruptedException;

  /** Discards the checkpoints of the stopped job, and starts it. It need not run yet on return. */
  void startWithoutState() throws InterruptedException;
}
