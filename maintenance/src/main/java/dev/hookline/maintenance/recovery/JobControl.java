package dev.hookline.maintenance.recovery;

/**
 * Stops and starts the job for a {@link Recovery}. Both methods throw {@link
 * dev.hookline.clients.HooklineException} after a timeout.
 */
public interface JobControl {

  /**
   * Stops the job, and returns once none of its processes can write. The job may already be stopped
   * or failing.
   */
  void stop() throws InterruptedException;

  /**
   * Discards the checkpoints of the stopped job, and starts it. The method may return before the
   * job is running.
   */
  void startWithoutState() throws InterruptedException;
}
