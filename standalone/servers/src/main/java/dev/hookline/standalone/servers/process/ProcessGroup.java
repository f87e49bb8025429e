package dev.hookline.standalone.servers.process;

import dev.hookline.standalone.servers.CloseInReverse;
import dev.hookline.standalone.servers.ManagedService;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A service that consists of several interdependent processes. Its methods apply to all of them,
 * except that {@link #pid()} and {@link #log()} refer to the first process. A subclass's factory
 * method must call {@link #begin()}.
 */
public abstract class ProcessGroup implements ManagedService {
  /** The processes, in the order of their start. */
  public abstract List<? extends ProcessService> members();

  /** Writes the files that the processes need; called before each start. */
  protected abstract void prepare();

  /**
   * Starts all processes before it waits for any of them to be ready, because no process becomes
   * ready without the others.
   */
  protected final void begin() {
    prepare();
    List<ManagedService> launched = new ArrayList<>();
    try {
      for (ProcessService member : members()) {
        member.launchOnly();
        launched.add(member);
      }
      members().forEach(ProcessService::awaitReadyOrKill);
    } catch (RuntimeException e) {
      CloseInReverse.after(e, launched);
      throw e;
    }
  }

  @Override
  public final long pid() {
    return members().get(0).pid();
  }

  @Override
  public final Path log() {
    return members().get(0).log();
  }

  @Override
  public final void kill() {
    members().forEach(ManagedService::kill);
  }

  @Override
  public final void pause() {
    members().forEach(ManagedService::pause);
  }

  @Override
  public final void resume() {
    members().forEach(ManagedService::resume);
  }

  @Override
  public final void restart() {
    close();
    begin();
  }

  /** Sends SIGTERM to all processes first, and then waits for each to exit. */
  @Override
  public final void close() {
    members().forEach(ProcessService::terminate);
    CloseInReverse.all(members());
  }
}
