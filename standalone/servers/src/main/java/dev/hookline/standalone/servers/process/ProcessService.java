package dev.hookline.standalone.servers.process;

import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.process.ChildProcess.Signal;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A service that consists of a single process. A subclass's factory method must call {@link
 * #begin()}.
 */
public abstract class ProcessService implements ManagedService {
  /**
   * How long a process may take to become ready. It is generous to allow for an overloaded machine.
   * If the process exits, the start fails without waiting for this timeout.
   */
  public static final Duration START_TIMEOUT = Duration.ofMinutes(8);

  private final String name;
  private final String endpoint;
  private final Path log;
  private volatile ChildProcess child;

  protected ProcessService(String name, String endpoint, Path log) {
    this.name = name;
    this.endpoint = endpoint;
    this.log = log;
  }

  /** Starts the process without waiting; called again for a restart. */
  protected abstract ChildProcess launch();

  /** Waits until the process is ready, up to a timeout. */
  protected abstract void awaitReady(ChildProcess started);

  /** Starts the process and waits until it is ready. Kills it if that fails. */
  protected final void begin() {
    launchOnly();
    awaitReadyOrKill();
  }

  /** Starts the process; {@link #awaitReadyOrKill()} must follow. */
  protected final void launchOnly() {
    child = launch();
  }

  /** Waits until the process is ready. Kills it if that fails. */
  protected final void awaitReadyOrKill() {
    ChildProcess started = child;
    try {
      awaitReady(started);
    } catch (RuntimeException e) {
      try {
        started.kill();
      } catch (RuntimeException onKill) {
        e.addSuppressed(onKill);
      }
      throw e;
    }
  }

  /** Sends SIGTERM without waiting. */
  final void terminate() {
    child.signal(Signal.TERM);
    child.signal(Signal.CONT);
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final String endpoint() {
    return endpoint;
  }

  @Override
  public final Path log() {
    return log;
  }

  @Override
  public final long pid() {
    return child.pid();
  }

  @Override
  public final boolean isAlive() {
    return child.isAlive();
  }

  @Override
  public final void kill() {
    child.kill();
  }

  @Override
  public final void pause() {
    child.signal(Signal.STOP);
  }

  @Override
  public final void resume() {
    child.signal(Signal.CONT);
  }

  @Override
  public final void restart() {
    child.close();
    begin();
  }

  @Override
  public final void close() {
    child.close();
  }
}
