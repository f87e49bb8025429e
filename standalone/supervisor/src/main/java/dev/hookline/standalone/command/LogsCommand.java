package dev.hookline.standalone.command;

import dev.hookline.cli.command.ContextCommand;
import dev.hookline.clients.ControlCharacters;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.standalone.supervisor.StackDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline logs}: prints the logs of the local stack's processes. */
@Command(
    name = "logs",
    description = "Show the end of a component's log.",
    mixinStandardHelpOptions = true)
public final class LogsCommand extends ContextCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "COMPONENT",
      description =
          "One of gateway, kafka, redis, clickhouse, flink-jobmanager (or flink),"
              + " flink-tm-1, flink-tm-2, postgres, worker and console. After 'up --detach',"
              + " there is also a supervisor log.")
  private String component;

  @Option(
      names = {"-n", "--lines"},
      defaultValue = "50",
      description = "How many lines; ${DEFAULT-VALUE} by default.")
  private int lines;

  @Option(
      names = {"-f", "--follow"},
      description = "Follow the log until Ctrl-C.")
  private boolean follow;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (lines < 0) {
      throw HooklineException.error("-n must be 0 or more; got " + lines);
    }
    Map<String, Path> logs = new StackDirectory(context.home()).logFiles();
    Path file = logs.get(component);
    if (file == null) {
      throw HooklineException.error(
          "no log of '"
              + component
              + "' in "
              + context.home()
              + (logs.isEmpty() ? ": no stack was started there" : "; there are " + logs.keySet())
              + (component.equals("supervisor")
                  ? "; a supervisor has one after 'up --detach'"
                  : ""));
    }
    List<String> tail = new ArrayList<>(List.of("tail", "-n", Integer.toString(lines)));
    if (follow) {
      tail.add("-F");
    }
    tail.add(file.toString());
    Process process =
        new ProcessBuilder(tail).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    ControlCharacters.copyEscaped(process.getInputStream(), context.out());
    return process.waitFor() == 0 ? ExitCode.OK : ExitCode.ERROR;
  }
}
