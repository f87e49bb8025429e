package dev.hookline.cli.command;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.HashKeyCheck;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.HashKey;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.erasure.ErasureService;
import dev.hookline.maintenance.erasure.PersonSearch;
import dev.hookline.maintenance.erasure.RemainingNameCollector;
import dev.hookline.maintenance.erasure.Term;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code hookline erase}: irreversibly replaces a person's logins, names and e-mail addresses with
 * placeholders, after showing a preview.
 */
@Command(
    name = "erase",
    description = "Replace a person's logins, names and addresses with placeholders.",
    footer = {
      "",
      "The command first shows what it would replace and what would remain, because an"
          + " erasure cannot be undone. The person's work still counts in the teams' metrics. See"
          + " docs/operate/personal-data.md.",
      "The fields of --json: strings, accounts, remainders, remainders_truncated, rows{}, erased.",
      "Exit code 0: erased; 1: you did not confirm, so nothing was changed; 2: an error."
          + " If the erasure is incomplete, run the command again."
    })
public final class EraseCommand extends JsonCommand {

  @Parameters(
      paramLabel = "STRING",
      arity = "1..*",
      description = "The logins, names or e-mail addresses of one person.")
  private List<String> given = new ArrayList<>();

  @Option(
      names = "--only",
      description =
          "Erase only the given strings, without searching for the person's other logins,"
              + " names and addresses.")
  private boolean only;

  @Option(
      names = "--word",
      paramLabel = "LOGIN",
      description =
          "Treat this login as an ordinary word, which is replaced only where it refers to"
              + " a person.")
  private List<String> words = new ArrayList<>();

  @Option(
      names = "--everywhere",
      paramLabel = "LOGIN",
      description =
          "Replace this login wherever it occurs, even if it looks like an ordinary word.")
  private List<String> everywhere = new ArrayList<>();

  @Option(
      names = "--lost-key",
      paramLabel = "ID",
      description =
          "Go on without the hash key of this id, so that the values hashed with it stay.")
  private List<String> lostKeys = new ArrayList<>();

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Override
  public Integer call() throws InterruptedException {
    Terminal terminal = terminal();
    Installation installation = loadInstallation();
    try (Sweeper sweeper = installation.sweeper()) {
      PersonSearch.Result person;
      ErasureService.Preview preview;
      Optional<HashKey> key =
          new HashKeyCheck(installation, context.environment()).keyForErasure(lostKeys);
      installation.awaitStoredEvents(terminal, "nothing is erased");
      List<Term> terms;
      try (Progress progress = terminal.progress("search")) {
        PersonSearch.Request request = new PersonSearch.Request(given, words, everywhere, !only);
        PersonSearch.Result found =
            PersonSearch.find(installation.requireWriter(), request, progress);
        person =
            new PersonSearch.Result(
                sweeper.erasures().keepWords(found.terms(), everywhere), found.accounts());
        terms = new ArrayList<>(person.terms());
        if (key.isPresent()) {
          terms.addAll(hashesOf(person.terms(), key.get()));
        }
        preview = sweeper.erasures().preview(terms, progress);
      }
      printPreview(terminal, person, terms.size() > person.terms().size(), preview);
      preview.tables().forEach(terminal::print);
      if (!yes && !terminal.confirmIrreversible("erase", "erased")) {
        terminal.result(toJson(person, preview, preview.rows()).put("erased", false));
        return ExitCode.CHECK_FAILED;
      }
      sweeper.erasures().add(terms);
      Map<String, Long> rows = new LinkedHashMap<>();
      try (Progress progress = terminal.progress("erase")) {
        sweeper.directory().sweepAsCommand(() -> rows.putAll(sweeper.sweep(progress)));
      } finally {
        sweeper.warnings().forEach(terminal::log);
      }
      if (sweeper.isUnfinished()) {
        throw HooklineException.error(
            "the erasure is complete except in the work database; remove the cause, and run the command again or let the worker finish");
      }
      terminal.print("erased" + (rows.isEmpty() ? "" : " in " + describe(rows)));
      if (!lostKeys.isEmpty()) {
        terminal.print(
            "The values that were hashed with "
                + String.join(" or ", lostKeys)
                + " stay, and so do the payloads that name the person only by them.");
      }
      terminal.print(
          "Kafka keeps its records until they expire, and older backups until you delete them. Keep a copy of the erasures' key, which no backup has; by default it is %s/key."
              .formatted(sweeper.directory().require()));
      CliPlugin.all().forEach(plugin -> plugin.afterObjectsChanged(installation, terminal));
      terminal.result(toJson(person, preview, rows).put("erased", true));
      return ExitCode.OK;
    }
  }

  /**
   * Returns what a source's {@code hash} makes of the terms that are not ordinary words. A string
   * is also hashed as it was given, because a term lacks the plus of a telephone number, for
   * example.
   */
  private List<Term> hashesOf(List<Term> terms, HashKey key) {
    return terms.stream()
        .filter(term -> !term.isWord())
        .flatMap(
            term ->
                Stream.concat(
                        Stream.of(term.text()),
                        given.stream().filter(text -> Term.normalize(text).equals(term.text())))
                    .map(text -> new Term(key.hash(text), /* isWord= */ false, term.origin())))
        .distinct()
        .toList();
  }

  private static void printPreview(
      Terminal terminal,
      PersonSearch.Result person,
      boolean hasHashes,
      ErasureService.Preview preview) {
    terminal.print("These strings get a placeholder, in all organisations and providers:");
    person.terms().forEach(term -> terminal.print(describe(term)));
    if (hasHashes) {
      terminal.print("So do their hashes, except those of ordinary words.");
    }
    if (!person.accounts().isEmpty()) {
      terminal.print("These accounts lose their login. Check that all belong to the person:");
      person.accounts().forEach(account -> terminal.print("  " + account));
    }
    terminal.print(
        preview.rows().isEmpty() ? "No row has them now." : "Rows: " + describe(preview.rows()));
    terminal.print(
        "Payloads that identify the person are removed. Their events and the delivery metrics stay, but 'hookline rebuild' skips these events.");
    if (preview.discoveredPayloads() > 0) {
      terminal.print(
          "Payloads that match only a discovered string, and may be a namesake's: %d. To keep them, add --only."
              .formatted(preview.discoveredPayloads()));
    }
    RemainingNameCollector remainders = preview.remainders();
    if (!remainders.examples().isEmpty()) {
      terminal.print("These strings will still contain the name, or a part of it:");
      remainders.examples().forEach(example -> terminal.print("  " + example));
      if (remainders.isTruncated()) {
        terminal.print("  and more");
      }
      terminal.print(
          "To erase such a string, add it to the command. For an ordinary word or a number, use --everywhere.");
    }
  }

  private static ObjectNode toJson(
      PersonSearch.Result person, ErasureService.Preview preview, Map<String, Long> rows) {
    ObjectNode result = JsonNodeFactory.instance.objectNode();
    person.terms().stream().map(Term::text).forEach(result.putArray("strings")::add);
    person.accounts().forEach(result.putArray("accounts")::add);
    preview.remainders().examples().forEach(result.putArray("remainders")::add);
    result.put("remainders_truncated", preview.remainders().isTruncated());
    ObjectNode counts = result.putObject("rows");
    rows.forEach((table, count) -> counts.put(table, count));
    return result;
  }

  private static String describe(Term term) {
    return "  %s (%s)%s"
        .formatted(
            term.text(),
            term.origin(),
            term.isWord() ? ", an ordinary word: only where it names a person" : "");
  }

  private static String describe(Map<String, Long> rows) {
    return rows.entrySet().stream()
        .map(table -> table.getKey() + " " + table.getValue())
        .collect(Collectors.joining(", "));
  }
}
