package dev.hookline.standalone.servers;

import java.nio.file.Path;

/**
 * A component that runs as a child process, and can be killed and restarted. The methods throw
 * {@link StandaloneException} if the process does not react in time. They may be called from any
 * thread, but not concurrently.
 */
public interface ManagedService extends Server, AutoCloseable {
  /** Returns the process id, even after the process has ended. */
  long pid();

  /** Returns whether the process is running or paused. */
  boolean isAlive();

  /** Returns the log file. A restarted process appends to the same file. */
  Path log();

  /** Sends SIGKILL and waits for the end of the process. */
  void kill();

  /** Starts the component again with the same data and address; stops a running process first. */
  void restart();

  /** Sends SIGTERM, then SIGKILL if the process does not end in time. */
  @Override
  void close();
}
