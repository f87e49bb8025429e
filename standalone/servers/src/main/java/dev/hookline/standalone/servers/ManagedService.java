package dev.hookline.standalone.servers;

import java.nio.file.Path;

/**
 * A component that runs as a process. Methods throw {@link StandaloneException} if the process does
 * not react in time. Any thread may call them, one at a time.
 */
public interface ManagedService extends Server, AutoCloseable {
  /** Returns the process id, even after the process has ended. */
  long pid();

  /** Whether the process exists; it may be paused. */
  boolean isAlive();

  /** The log file, which continues after a restart. */
  Path log();

  /** Sends SIGKILL and waits for the end of the process. */
  void kill();

  /** Starts the component again with the same data and address; stops a running process first. */
  void restart();

  /** Sends SIGTERM, then SIGKILL if the process does not end in time. */
  @Override
  void close();
}
