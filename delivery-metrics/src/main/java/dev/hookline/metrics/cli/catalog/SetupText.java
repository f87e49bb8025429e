package dev.hookline.metrics.cli.catalog;

import dev.hookline.cli.Terminal;
import dev.hookline.clients.ControlCharacters;
import dev.hookline.reports.correction.CorrectionCheck;
import dev.hookline.reports.setup.Assumption;
import dev.hookline.reports.setup.AssumptionList;
import dev.hookline.reports.setup.Assumptions;
import dev.hookline.reports.setup.CatalogEdit;
import dev.hookline.reports.setup.Setup;
import java.util.ArrayList;
import java.util.List;

/** Renders the content of the Setup page as text for a terminal. */
public final class SetupText {

  private SetupText() {}

  /** Prints which metrics have data, which events have arrived, and how to connect more sources. */
  public static void print(Setup setup, Terminal terminal) {
    if (setup.sources().isEmpty()) {
      terminal.printLine("No event has arrived yet.");
    } else {
      terminal.printLine("Numbers");
      for (Setup.MetricState metric : setup.metrics()) {
        String state = metric.advice().isEmpty() ? "has data" : "no data. " + metric.advice();
        terminal.printLine("  %-21s  %s".formatted(metric.title(), state));
      }
    }
    for (Setup.SourceState source : setup.sources()) {
      terminal.print("\nEvents: " + source.title());
      source.note().lines().forEach(note -> terminal.printLine("  " + note));
      for (Setup.KindState kind : source.kinds()) {
        String state =
            kind.advice().isEmpty()
                ? "last at " + kind.last() + " UTC"
                : "none yet, for " + kind.neededFor() + ". " + kind.advice();
        terminal.printLine("  %-29s %9s  %s".formatted(kind.title(), kind.events(), state));
      }
    }
    if (!setup.steps().isEmpty()) {
      terminal.print("\nConnect a source");
    }
    for (Setup.Step step : setup.steps()) {
      step.command().lines().forEach(line -> terminal.print("  " + line));
      terminal.printLine(
          "    " + (step.isConfigured() ? "Has a secret, no event yet. " : "") + step.about());
    }
  }

  /**
   * Returns the lines that explain how Hookline interprets the organisation's environments,
   * workflows and other names. Suggested YAML is returned unchanged, so that it can be pasted into
   * the catalog.
   */
  public static List<String> of(Assumptions assumptions, String org) {
    List<String> lines = new ArrayList<>(List.of("What your words mean · " + assumptions.filter()));
    for (CorrectionCheck.Problem problem : assumptions.unappliedCorrections()) {
      String text =
          "CHECK the correction %s: %s".formatted(problem.correction(), problem.problem());
      lines.addAll(List.of("", ControlCharacters.toOneLine(text)));
    }
    for (AssumptionList list : assumptions.lists()) {
      lines.addAll(List.of("", list.title() + ". " + list.about()));
      list.words().forEach(assumption -> lines.addAll(of(assumption)));
      list.omitted().lines().forEach(lines::add);
    }
    lines.add("");
    if (assumptions.lists().isEmpty()) {
      lines.add("This period has no deployment, workflow, tag, issue or review. Try --from 365d.");
      return lines;
    }
    if (assumptions.hasCatalog()) {
      lines.add("'hookline catalog show %s > catalog.yaml' writes your catalog.".formatted(org));
    }
    lines.add("Make one change, run 'hookline catalog apply catalog.yaml', and ask again.");
    return lines;
  }

  private static List<String> of(Assumption assumption) {
    String summary =
        "%s %s (%s): %s Decided by: %s."
            .formatted(
                assumption.doubtful() ? "CHECK" : "*",
                assumption.name(),
                assumption.countText(),
                assumption.meaning(),
                assumption.decidedBy());
    List<String> lines = new ArrayList<>(List.of("", ControlCharacters.toOneLine(summary)));
    for (CatalogEdit edit : assumption.edits()) {
      lines.add(ControlCharacters.toOneLine("# " + edit.effect() + ". " + edit.instruction()));
      lines.add(edit.yaml());
    }
    return lines;
  }
}
