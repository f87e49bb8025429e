package dev.hookline.cli.command;

import dev.hookline.cli.CliFailure;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code hookline rejects}. */
@Command(
    name = "rejects",
    description = "List, show, replay or drop the events that the job has rejected.",
    footer = {"", "docs/rejects.md says what helps for each reason."},
    mixinStandardHelpOptions = true,
    subcommands = {
      RejectsListCommand.class,
      RejectsShowCommand.class,
      RejectsReplayCommand.class,
      RejectsDropCommand.class
    })
public final class RejectsCommand implements Callable<Integer> {

  @Override
  public Integer call() {
    throw CliFailure.undecided("use 'rejects list', 'show ID', 'replay ID' or 'drop ID'");
  }

  /** Removes what could control a terminal: a reject may hold anything. */
  static String printable(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Cf}]", " ");
  }
}
