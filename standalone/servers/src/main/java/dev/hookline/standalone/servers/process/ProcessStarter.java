package dev.hookline.standalone.servers.process;

import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Starts child processes from a thread that lives as long as the JVM. This is necessary because
 * Linux sends the parent-death signal, which kills a {@link ChildProcess}, as soon as the
 * <em>thread</em> that started the child ends.
 */
final class ProcessStarter {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final ExecutorService STARTER =
      Executors.newSingleThreadExecutor(
          task -> {
            Thread thread = new Thread(task, "child-process-starter");
            thread.setDaemon(true);
            return thread;
          });

  private ProcessStarter() {}

  static Process start(ProcessBuilder builder) throws IOException {
    try {
      return STARTER.submit(builder::start).get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().getMessage(), e.getCause());
    } catch (TimeoutException e) {
      throw new IOException("the process did not start within " + TIMEOUT.toSeconds() + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StandaloneException("interrupted while starting a process", e);
    }
  }
}
