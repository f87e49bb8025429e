package dev.hookline.standalone.command;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.command.ContextCommand;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.standalone.check.FolderCheck;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline check}: validates a folder's files and runs its tests, without a stack. */
@Command(
    name = "check",
    description = "Validate your files and run your tests, without a stack.",
    footer = {
      "",
      "See docs/read/check.md. The fields of --json: errors[], tests[].file, tests[].failures[].",
      "Exit code 1: a file has an error, or a test failed."
    },
    mixinStandardHelpOptions = true)
public final class CheckCommand extends ContextCommand implements Callable<Integer> {
  private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(1);

  @Parameters(
      arity = "0..1",
      paramLabel = "FOLDER",
      description =
          "Has the settings, tables/, rules/ and tests/. Default: the data directory's conf.")
  private @Nullable Path folder;

  @Option(
      names = "--clickhouse",
      paramLabel = "URL",
      description =
          "Use a temporary database on this server instead of the embedded engine, as HOOKLINE_CHECK_USER with HOOKLINE_CHECK_PASSWORD.")
  private @Nullable URI server;

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  @Override
  public Integer call() throws Exception {
    Path conf = folder == null ? context.conf().own() : folder;
    if (!Files.isDirectory(conf)) {
      throw HooklineException.error(
          conf + " is not a folder; name the one that has your tables/ and tests/");
    }
    if (server != null && !server.toString().matches("https?://[^/@?#]+")) {
      throw HooklineException.error(
          "--clickhouse must be like http://HOST:8123, without a path or a password");
    }
    Terminal terminal = context.terminal(json);
    FolderCheck check = new FolderCheck(context, terminal, conf);
    FolderCheck.Result result = runUntilExit(() -> check.run(Optional.ofNullable(server)));
    long failed = result.tests().stream().filter(test -> !test.failures().isEmpty()).count();
    terminal.print(
        "%s in the files, %s passed, %d failed"
            .formatted(
                Numbers.count(result.errors().size(), "error"),
                Numbers.count(result.tests().size() - failed, "test"),
                failed));
    terminal.result(new ObjectMapper().valueToTree(result));
    return result.errors().isEmpty() && failed == 0 ? ExitCode.OK : ExitCode.CHECK_FAILED;
  }

  /**
   * On Ctrl-C, interrupts the work and waits for it. A virtual thread stops even within a query.
   */
  private static <T> T runUntilExit(Callable<T> work) throws Exception {
    FutureTask<T> task = new FutureTask<>(work);
    Thread worker = Thread.ofVirtual().unstarted(task);
    Runnable stop =
        () -> {
          task.cancel(true);
          try {
            worker.join(CLEANUP_TIMEOUT);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "clean-up"));
    worker.start();
    try {
      return task.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof Exception cause ? cause : e;
    } catch (CancellationException e) {
      throw HooklineException.error("interrupted", e);
    }
  }
}
