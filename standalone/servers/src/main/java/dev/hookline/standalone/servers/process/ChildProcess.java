package dev.hookline.standalone.servers.process;

import dev.hookline.standalone.servers.StandaloneException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A child process that the kernel kills when this JVM exits for any reason. Its output goes to a
 * log file.
 *
 * <p>The process is started through {@code setpriv --pdeathsig KILL}, which execs the command, so
 * {@link #pid()} is the command's own id. The signal does not reach the command's children. The
 * process runs in its own session, so Ctrl-C in a terminal reaches only this JVM, which can then
 * stop its processes in order.
 */
public final class ChildProcess implements AutoCloseable {
  private static final Duration TERM_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration KILL_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  public enum Signal {
    TERM,
    KILL,
    STOP,
    CONT
  }

  private final Builder options;
  private final long logStart;
  private final Process process;

  private ChildProcess(Builder options, long logStart, Process process) {
    this.options = options;
    this.logStart = logStart;
    this.process = process;
  }

  /**
   * Returns a builder for a process.
   *
   * @param name the process's name in error messages, such as {@code kafka}
   * @param command the program and its arguments
   */
  public static Builder builder(String name, List<String> command) {
    return new Builder(name, command);
  }

  /** Returns the process id, even after the process has ended. */
  public long pid() {
    return process.pid();
  }

  /** Returns whether the process is running or paused. */
  public boolean isAlive() {
    return process.isAlive();
  }

  public Path log() {
    return options.log;
  }

  /**
   * Returns the last lines of the process's output, and of its own log file if it has one, for use
   * in an error message.
   */
  public String logTail() {
    String output = LogExcerpt.of(options.log, logStart);
    return options.ownLog == null || !Files.exists(options.ownLog)
        ? output
        : (output + "\n" + LogExcerpt.of(options.ownLog, 0)).strip();
  }

  /**
   * Sends a signal. Does nothing if the process has exited.
   *
   * @throws StandaloneException if the signal cannot be sent
   */
  public void signal(Signal signal) {
    if (!process.isAlive()) {
      return; // another process may have the id now
    }
    switch (signal) {
      case TERM -> process.destroy();
      case KILL -> process.destroyForcibly();
      case STOP, CONT -> shellKill(signal);
    }
  }

  /** Sends SIGKILL and waits for the end of the process. */
  public void kill() {
    signal(Signal.KILL);
    if (!awaitExit(KILL_TIMEOUT)) {
      throw failed("still exists " + KILL_TIMEOUT.toSeconds() + " s after SIGKILL");
    }
    deletePidFile();
  }

  /**
   * Waits until the process is ready.
   *
   * @param what the condition in words, such as {@code "a response on port 8123"}
   * @throws StandaloneException with the end of the log, if the process ends or the timeout passes
   */
  public void awaitReady(String what, BooleanSupplier condition, Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (awaitExit(POLL_INTERVAL)) {
        throw failed("ended with exit code " + process.exitValue() + " before " + what);
      }
      if (System.nanoTime() - deadline >= 0) {
        throw failed("is not ready after " + timeout.toSeconds() + " s of waiting for " + what);
      }
    }
  }

  /** Waits for the process to exit, and returns false if the timeout passes first. */
  public boolean awaitExit(Duration timeout) {
    try {
      return process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StandaloneException("interrupted while waiting for " + options.name, e);
    }
  }

  /**
   * The exit code.
   *
   * @throws IllegalThreadStateException if the process has not ended
   */
  public int exitCode() {
    return process.exitValue();
  }

  /**
   * Sends SIGTERM, waits up to 20 s, and then sends SIGKILL. A paused process is resumed so that it
   * can handle the signal.
   */
  @Override
  public void close() {
    close(TERM_TIMEOUT);
  }

  /** Like {@link #close()}, with another timeout after SIGTERM. */
  public void close(Duration termTimeout) {
    signal(Signal.TERM);
    signal(Signal.CONT);
    if (!awaitExit(termTimeout)) {
      kill();
    }
    deletePidFile();
  }

  /**
   * Returns an exception whose message quotes the most relevant line of the log, and whose cause
   * contains the whole tail of the log.
   */
  private StandaloneException failed(String problem) {
    String tail = logTail();
    return new StandaloneException(
        "%s (pid %d) %s%s (log: %s)"
            .formatted(
                options.name,
                pid(),
                problem,
                LogExcerpt.explanation(tail).map(": %.400s"::formatted).orElse(""),
                options.ownLog == null ? options.log : options.ownLog),
        new IOException("the log ends with:\n" + tail));
  }

  /** Deletes the pid file, unless a newer process has overwritten it. */
  private void deletePidFile() {
    Path file = options.pidFile;
    try {
      if (file != null
          && Files.exists(file)
          && Files.readString(file).strip().equals(Long.toString(pid()))) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new StandaloneException("cannot delete " + file + ": " + e.getMessage(), e);
    }
  }

  /** Sends a signal through the shell, because the JVM can only send TERM and KILL. */
  private void shellKill(Signal signal) {
    ProcessBuilder kill =
        new ProcessBuilder("/bin/sh", "-c", "kill -" + signal + " " + pid())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    try {
      Process shell = ProcessStarter.start(kill);
      boolean sent = shell.waitFor(10, TimeUnit.SECONDS) && shell.exitValue() == 0;
      shell.destroyForcibly();
      // kill also fails if the process has just exited, which the JVM may notice with a delay.
      if (!sent && !process.waitFor(5, TimeUnit.SECONDS)) {
        throw failed("did not get the signal " + signal);
      }
    } catch (IOException e) {
      throw new StandaloneException("cannot run kill: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StandaloneException("interrupted while signalling " + options.name, e);
    }
  }

  public static final class Builder {
    private final String name;
    private final List<String> command;
    private final Map<String, String> environment = new HashMap<>();
    private @Nullable Path workingDirectory;
    private Path log;
    private @Nullable Path ownLog;
    private @Nullable Path pidFile;

    private Builder(String name, List<String> command) {
      this.name = name;
      this.command = List.copyOf(command);
    }

    /** Adds variables to the inherited environment. */
    public Builder environment(Map<String, String> variables) {
      environment.putAll(variables);
      return this;
    }

    /** The working directory, created if missing. */
    public Builder workingDirectory(Path directory) {
      this.workingDirectory = directory;
      return this;
    }

    /** Sets the file to which stdout and stderr are appended. Required. */
    public Builder log(Path file) {
      this.log = file;
      return this;
    }

    /** Sets the log file that the process writes itself, so that error messages can quote it. */
    public Builder ownLog(Path file) {
      this.ownLog = file;
      return this;
    }

    /** A file that holds the process id until {@link #kill} or {@link #close}. */
    public Builder pidFile(Path file) {
      this.pidFile = file;
      return this;
    }

    /**
     * Starts the process and returns at once.
     *
     * @throws StandaloneException if the program cannot be started
     * @throws dev.hookline.standalone.servers.MissingPrerequisiteException if setsid or setpriv is
     *     missing
     */
    public ChildProcess start() {
      List<String> commandLine = new ArrayList<>();
      commandLine.add(Executables.require("setsid", "install util-linux").toString());
      commandLine.add(Executables.require("setpriv", "install util-linux").toString());
      commandLine.addAll(List.of("--pdeathsig", "KILL", "--"));
      commandLine.addAll(command);
      try {
        Files.createDirectories(log.toAbsolutePath().getParent());
        ProcessBuilder builder =
            new ProcessBuilder(commandLine)
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        if (workingDirectory != null) {
          Files.createDirectories(workingDirectory);
          builder.directory(workingDirectory.toFile());
        } else {
          // Fall back to "/", because a JVM cannot start in a deleted directory, and the directory
          // that `up` ran in may be deleted while the stack runs.
          File current = new File(System.getProperty("user.dir"));
          builder.directory(
              current.isDirectory() && current.canExecute() ? current : new File("/"));
        }
        long logStart = Files.exists(log) ? Files.size(log) : 0;
        ChildProcess child = new ChildProcess(this, logStart, ProcessStarter.start(builder));
        if (pidFile != null) {
          writePidFile(child, pidFile);
        }
        return child;
      } catch (IOException e) {
        throw new StandaloneException("cannot start " + name + ": " + e.getMessage(), e);
      }
    }

    /**
     * Writes the pid file. If that fails, for example on a full disk, it kills the child, which
     * would otherwise hold the ports that a retry needs.
     */
    private static void writePidFile(ChildProcess child, Path file) throws IOException {
      try {
        Files.createDirectories(file.toAbsolutePath().getParent());
        Files.writeString(file, child.pid() + "\n");
      } catch (IOException e) {
        child.kill();
        throw e;
      }
    }
  }
}
