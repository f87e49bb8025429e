package dev.hookline.reports.setup;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.factstore.FactPreview;
import dev.hookline.factstore.StoredCatalog;
import dev.hookline.reports.panel.Cell;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.ResultTable;
import dev.hookline.reports.panel.ResultTable.Column;
import dev.hookline.reports.setup.Candidates.Candidate;
import dev.hookline.schema.ColumnUnit;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Suggests catalog entries from the stored objects, and previews each with the delivery rules.
 *
 * @param clickhouse the analyst's client is enough
 * @param maxBytes the heap for a preview
 * @param timeout for each query, and for all previews together
 */
public record Suggester(ClickHouseClient clickhouse, long maxBytes, Duration timeout) {
  private static final int MAX_SUGGESTIONS = 8;
  private static final int MAX_NAMED_REPOSITORIES = 3;

  private static final List<Column> COLUMNS =
      List.of(
          Column.text("number"),
          Column.number("now"),
          new Column("then", "with this entry", ColumnUnit.NUMBER));

  private record Preview(Set<String> repositories, List<Cell> cells) {}

  /** Creates a suggester that fits the 256 MiB heap of the console and of a command. */
  public Suggester(ClickHouseClient clickhouse) {
    this(
        clickhouse,
        Math.min(112L << 20, Runtime.getRuntime().maxMemory() / 2),
        Duration.ofSeconds(45));
  }

  /** Returns the applied catalog as JSON, or an empty object if there is none. */
  public String catalog(String org) {
    return StoredCatalog.document(clickhouse, org);
  }

  /**
   * Returns the likeliest entries first. Each entry is previewed without the other entries.
   *
   * @param filter only its organisation and its range apply
   * @throws ClickHouseException if the objects cannot be counted
   */
  public List<Suggestion> suggest(PanelFilter filter) {
    CatalogDocument applied = CatalogDocument.read(filter.org(), catalog(filter.org()));
    Evidence evidence = new Evidence(clickhouse.withTimeout(timeout), filter);
    List<Candidate> candidates = new Candidates(evidence, applied).ranked();
    FactPreview facts = new FactPreview(clickhouse, filter.org(), maxBytes, timeout);
    Map<Set<String>, Preview> currentPreviews = new HashMap<>();
    List<Suggestion> suggestions = new ArrayList<>();
    for (Candidate candidate : candidates) {
      if (suggestions.size() == MAX_SUGGESTIONS) {
        break;
      }
      try {
        Preview current =
            currentPreviews.computeIfAbsent(
                candidate.repositories(),
                names -> preview(facts, applied.catalog(), names, filter));
        Preview edited =
            preview(facts, candidate.edit().result(), candidate.repositories(), filter);
        ResultTable table = compare(current, edited);
        if (!current.equals(edited) && !table.rows().isEmpty()) {
          suggestions.add(suggestion(candidate, edited.repositories, table, ""));
        }
      } catch (FactPreview.LimitException e) {
        suggestions.add(withoutPreview(candidate, e.getMessage()));
      } catch (ClickHouseException | UncheckedIOException e) {
        suggestions.add(withoutPreview(candidate, "ClickHouse did not send the history"));
      }
    }
    return suggestions;
  }

  private static Preview preview(
      FactPreview facts, Catalog catalog, Set<String> repositories, PanelFilter filter) {
    PreviewMetrics metrics = new PreviewMetrics(filter);
    Set<String> covered = facts.compute(catalog, repositories, metrics);
    return new Preview(repositories.isEmpty() ? Set.of() : covered, metrics.cells());
  }

  /** Lists both values of each metric, unless both are zero or unknown. */
  private static ResultTable compare(Preview current, Preview edited) {
    List<List<Cell>> rows = new ArrayList<>();
    for (int i = 0; i < PreviewMetrics.TITLES.size(); i++) {
      if (current.cells.get(i).value().asDouble() + edited.cells.get(i).value().asDouble() > 0) {
        rows.add(
            List.of(
                Cell.of(PreviewMetrics.TITLES.get(i)), current.cells.get(i), edited.cells.get(i)));
      }
    }
    return new ResultTable(COLUMNS, rows);
  }

  private static Suggestion withoutPreview(Candidate candidate, String reason) {
    String whyUnknown = "The numbers are unknown: " + reason + ". Apply the entry to see them.";
    return suggestion(candidate, candidate.repositories(), null, whyUnknown);
  }

  private static Suggestion suggestion(
      Candidate candidate,
      Set<String> repositories,
      @Nullable ResultTable numbers,
      String whyUnknown) {
    CatalogEdit edit = candidate.edit();
    String about =
        "In %s, last on %s.%s%s"
            .formatted(
                describe(repositories),
                candidate.lastDay(),
                candidate.likelihood() == Likelihood.UNKNOWN
                    ? " This is only a guess: check it first."
                    : "",
                edit.key().equals("production") ? " Only listed environments count then." : "");
    return new Suggestion(
        candidate.title(),
        about,
        repositories,
        numbers,
        whyUnknown,
        edit.instruction(),
        edit.yaml());
  }

  private static String describe(Set<String> repositories) {
    if (repositories.isEmpty()) {
      return "the whole organisation";
    }
    return repositories.size() > MAX_NAMED_REPOSITORIES
        ? repositories.size() + " repositories"
        : String.join(", ", repositories);
  }
}
