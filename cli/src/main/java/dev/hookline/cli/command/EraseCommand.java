package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.maintenance.erasure.Erasures;
import dev.hookline.maintenance.erasure.PersonSearch;
import dev.hookline.maintenance.erasure.Term;
import java.io.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline erase}. */
@Command(
    name = "erase",
    description = "Replace a person's logins, names and e-mail addresses by placeholders.",
    footer = {
      "",
      "It first shows what it would replace. The person's work stays in the teams' numbers."
          + " An erasure cannot be undone. See docs/operate/personal-data.md.",
      "Exit code 0: erased; 1: not confirmed, nothing has changed; 2: incomplete, run it again."
    },
    mixinStandardHelpOptions = true)
public final class EraseCommand implements Callable<Integer> {

  private final CliContext context;

  @Mixin private InstallationOption installationOption;

  @Parameters(
      paramLabel = "STRING",
      arity = "1..*",
      description = "A login, name or e-mail address. All must belong to one person.")
  private List<String> given = new ArrayList<>();

  @Option(names = "--only", description = "Do not search for the person's other strings.")
  private boolean only;

  @Option(
      names = "--word",
      paramLabel = "LOGIN",
      description = "This login is also an ordinary word: replace it only where it names a person.")
  private List<String> words = new ArrayList<>();

  @Option(names = "--yes", description = "Do not ask.")
  private boolean yes;

  @Option(names = "--json", description = "Print one JSON object: strings, erased, rows{}.")
  private boolean json;

  EraseCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws InterruptedException {
    Terminal terminal = context.terminal(json);
    Installation installation = installationOption.load(context);
    try (Erasures erasures = installation.erasures()) {
      List<Term> terms;
      Map<String, Long> rows;
      try (Progress progress = terminal.progress("search")) {
        terms =
            PersonSearch.find(installation.requireWriter(), given, words, !only, progress::setStep);
        rows = erasures.preview(terms, progress::setStep);
      }
      terminal.print("These strings get a placeholder, in all organisations:");
      terms.forEach(term -> terminal.print(describe(term)));
      terminal.print(rows.isEmpty() ? "No row has them now." : "Rows: " + describe(rows));
      boolean confirmed = yes || confirm();
      if (confirmed) {
        erasures.add(terms);
        try (Progress progress = terminal.progress("erase")) {
          rows = erasures.sweep(progress::setStep);
        }
        terminal.print("erased" + (rows.isEmpty() ? "" : " in " + describe(rows)));
        terminal.print(
            "Kafka keeps its records until they expire, and older backups until you delete them."
                + " Back up "
                + installation.erasure().directory().orElseThrow()
                + " apart from ClickHouse.");
        FactsWait.run(installation, terminal);
      } else {
        terminal.print("nothing is erased; to erase, add --yes");
      }
      ObjectNode result = JsonNodeFactory.instance.objectNode();
      terms.stream().map(Term::text).forEach(result.putArray("strings")::add);
      ObjectNode counts = result.put("erased", confirmed).putObject("rows");
      rows.forEach((table, count) -> counts.put(table, count));
      terminal.result(result);
      return confirmed ? ExitCode.OK : ExitCode.CHECK_FAILED;
    }
  }

  @SuppressWarnings("SystemConsoleNull") // Java 17 has no Console.isTerminal()
  private static boolean confirm() {
    Console console = System.console();
    return console != null
        && "y".equalsIgnoreCase(console.readLine("This cannot be undone. Erase? [y/N] "));
  }

  private static String describe(Term term) {
    return "  %s (%s)%s"
        .formatted(
            term.text(), term.origin(), term.isWord() ? ", only where it names a person" : "");
  }

  private static String describe(Map<String, Long> rows) {
    return rows.entrySet().stream()
        .map(table -> table.getKey() + " " + table.getValue())
        .collect(Collectors.joining(", "));
  }
}
