package dev.hookline.cli;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;

import dev.hookline.cli.command.CommandFactory;
import dev.hookline.cli.connect.ConnectCommand;
import dev.hookline.clients.ControlCharacters;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.NearestName;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code hookline} command: runs a subcommand and maps its result to an exit code. */
@Command(
    name = "hookline",
    description = "Write webhooks to ClickHouse exactly once.",
    footer = {
      "",
      "'hookline help COMMAND' shows the options of a command.",
      "Exit codes: 0 success, 1 a check failed, 2 error.",
      "Data, logs and state are kept in ${HOOKLINE_HOME:-.hookline}."
    },
    commandListHeading = "",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    synopsisSubcommandLabel = "COMMAND")
public final class HooklineMain {
  /**
   * The comma-separated names of the commands that the launcher script adds in a git checkout. They
   * are used only for the help text and to suggest a command after a typo.
   */
  private static final String LAUNCHER_COMMANDS = System.getProperty("hookline.checkout", "");

  @Option(
      names = "--verbose",
      scope = ScopeType.INHERIT,
      description = "Show the stack trace of a failure.")
  private boolean verbose;

  private HooklineMain() {}

  public static void main(String[] arguments) {
    System.exit(run(CliContext.fromSystem(), arguments));
  }

  /** Runs the command, and returns an {@link ExitCode}. */
  public static int run(CliContext context, String... arguments) {
    // Finding the plugins opens every jar.
    boolean onlyVersion = List.of(arguments).equals(List.of("--version"));
    List<CliPlugin> plugins = onlyVersion ? List.of() : CliPlugin.all();
    CliContext withDefaults = context;
    for (CliPlugin plugin : plugins) {
      withDefaults = plugin.withDefaults(withDefaults);
    }
    return new HooklineMain().execute(withDefaults, plugins, arguments);
  }

  private int execute(CliContext context, List<CliPlugin> plugins, String... arguments) {
    CommandLine line = new CommandLine(this, new CommandFactory(context));
    Map<String, CommandGroup> groups = new TreeMap<>();
    Map<String, Class<?>> types = new TreeMap<>();
    for (CliPlugin plugin : plugins) {
      for (var group : plugin.commands().entrySet()) {
        for (Class<?> type : group.getValue()) {
          String name = type.getAnnotation(Command.class).name();
          groups.put(name, group.getKey());
          types.put(name, type);
        }
      }
    }
    neededCommands(types.keySet(), arguments).forEach(name -> line.addSubcommand(types.get(name)));
    if (line.getSubcommands().containsKey("connect")) {
      ConnectCommand.addSources(line.getSubcommands().get("connect"), context);
    }
    line.getHelpSectionMap().put(SECTION_KEY_COMMAND_LIST, help -> listCommands(help, groups));
    line.setOut(new PrintWriter(context.out(), true, StandardCharsets.UTF_8));
    line.setErr(new PrintWriter(context.err(), true, StandardCharsets.UTF_8));
    line.registerConverter(LocalDate.class, HooklineMain::parseDay);
    line.setExpandAtFiles(false); // an id or a login may start with @
    line.setParameterExceptionHandler(
        (failure, given) -> {
          context.terminal(false).log(describe(failure));
          String command = failure.getCommandLine().getCommandSpec().qualifiedName();
          context.err().println("Try '" + command + " --help'.");
          return ExitCode.ERROR;
        });
    line.setExecutionExceptionHandler((failure, command, parsed) -> report(context, failure));
    line.setExecutionStrategy(HooklineMain::execute);
    if (arguments.length == 0) {
      line.usage(line.getErr());
      return ExitCode.ERROR;
    }
    List<String> words = new ArrayList<>(List.of(arguments));
    if (words.indexOf("help") == 0) {
      words.remove(0);
      words.add("--help");
    }
    return line.execute(words.toArray(String[]::new));
  }

  /**
   * Returns the commands that picocli must know for these arguments, because building all of them
   * takes longer than most commands run. The help, the completion script and the suggestion after a
   * typo need them all.
   */
  private static Set<String> neededCommands(Set<String> all, String... arguments) {
    String first = Stream.of(arguments).dropWhile("--verbose"::equals).findFirst().orElse("");
    return all.contains(first) && !first.equals("completion") ? Set.of(first) : all;
  }

  private static String listCommands(Help help, Map<String, CommandGroup> groups) {
    StringBuilder text = new StringBuilder();
    for (CommandGroup group : CommandGroup.values()) {
      text.append("\n" + group.heading + ":\n");
      for (String name : groups.keySet()) {
        if (groups.get(name) == group) {
          text.append("  %-10s  %s".formatted(name, help.subcommands().get(name).description()));
        }
      }
    }
    return LAUNCHER_COMMANDS.isEmpty()
        ? text.toString()
        : text + "\nIn a checkout also: " + LAUNCHER_COMMANDS + " (see CONTRIBUTING.md).\n";
  }

  /**
   * Describes a usage error in one line. For a mistyped command, it suggests the most similar one.
   */
  private static String describe(ParameterException failure) {
    CommandLine line = failure.getCommandLine();
    if (!(failure instanceof UnmatchedArgumentException unmatched)
        || unmatched.isUnknownOption()
        || line.getSubcommands().isEmpty()) {
      return FailureLine.of(failure);
    }
    List<String> known = new ArrayList<>(line.getSubcommands().keySet());
    if (line.getParent() == null) {
      Collections.addAll(known, ("help, " + LAUNCHER_COMMANDS).split(", ", 0));
    }
    String name = unmatched.getUnmatched().get(0);
    String hint = NearestName.ofTypo(name, known).map("; did you mean %s?"::formatted).orElse("");
    return "command '" + name + "' is unknown" + hint;
  }

  private static LocalDate parseDay(String text) {
    try {
      return LocalDate.parse(text);
    } catch (DateTimeParseException e) {
      throw new TypeConversionException("'" + text + "' is not a day such as 2026-01-31");
    }
  }

  private static int execute(ParseResult parsed) {
    // With --help, picocli ignores an unknown command.
    for (CommandLine line : parsed.asCommandLineList()) {
      if (!line.getUnmatchedArguments().isEmpty() && !line.getSubcommands().isEmpty()) {
        throw new UnmatchedArgumentException(line, line.getUnmatchedArguments());
      }
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  private int report(CliContext context, Exception failure) {
    context.terminal(false).log(FailureLine.of(failure));
    if (verbose) {
      StringWriter trace = new StringWriter();
      failure.printStackTrace(new PrintWriter(trace));
      context.err().print(ControlCharacters.escape(trace.toString()));
    }
    return failure instanceof HooklineException known ? known.exitCode() : ExitCode.ERROR;
  }
}
