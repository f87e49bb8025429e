package dev.hookline.reports.panel;

import dev.hookline.clients.clickhouse.SqlFiles;
import dev.hookline.panels.Panel;
import dev.hookline.panels.PanelParser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The registry of all panels and explanations. It loads the SQL files in {@code /panels} and {@code
 * /explanations}, and adds the pipeline's panels.
 *
 * <p>Beyond what {@link Panel} describes, a query may use the parameters {@code repo_id}, {@code
 * team} and {@code service}, for which 0 and an empty string mean all. A link column may hold
 * {@code explain:METRIC:SERIES}, which leads to the rows behind a number. There are three more
 * charts:
 *
 * <ul>
 *   <li>{@code stacked-rows}: a horizontal bar for each row, stacked from its columns in seconds.
 *   <li>{@code value}: single numbers with their trend. {@link HeadlineTable} describes the
 *       columns.
 *   <li>{@code findings}: sentences, each with a small chart. The command line does not show it.
 * </ul>
 *
 * <p>A panel's SQL file may also have these keys in its header:
 *
 * <ul>
 *   <li>{@code result: dora-summary} or {@code dora-table}: the query result is formatted by {@link
 *       DoraSummary} or {@link DoraTable}.
 *   <li>{@code warnings: shown}: the panel shows the warnings of its page, which a value panel
 *       always does.
 *   <li>{@code notes: below}: the notes follow the table instead of preceding it.
 *   <li>{@code fold: early}: the table starts with four rows instead of ten.
 * </ul>
 */
public final class Panels {

  /** The chart type of a panel that shows single numbers. */
  public static final String VALUE_CHART = "value";

  private static final PanelParser PARSER =
      new PanelParser(
          List.of("stacked-rows"),
          List.of(VALUE_CHART, "findings"),
          Map.of(
              "result", List.of("dora-summary", "dora-table"),
              "warnings", List.of("shown"),
              "notes", List.of("below"),
              "fold", List.of("early")));

  private static final Map<String, Explanation> EXPLANATIONS = new LinkedHashMap<>();

  static {
    SqlFiles files = new SqlFiles(Panels.class, "explanations");
    for (String file : files.list()) {
      Explanation explanation = Explanation.of(file, files.read(file));
      EXPLANATIONS.put(explanation.metric(), explanation);
    }
  }

  private static final Map<String, Panel> PANELS = loadPanels();

  private Panels() {}

  /** Returns all panels by name, page by page in display order. */
  public static Map<String, Panel> all() {
    return Collections.unmodifiableMap(PANELS);
  }

  /** Returns all explanations by metric, sorted by file name. */
  public static Map<String, Explanation> explanations() {
    return Collections.unmodifiableMap(EXPLANATIONS);
  }

  private static Map<String, Panel> loadPanels() {
    List<Panel> panels = new ArrayList<>(PARSER.parseAll(Panels.class));
    for (Panel panel : PanelParser.pipelinePanels()) {
      // The pipeline's panels cannot refer to this module's explanations, so they are matched by
      // name.
      panels.add(EXPLANATIONS.containsKey(panel.name()) ? panel.explainedBy(panel.name()) : panel);
    }
    return PanelParser.inDisplayOrder(panels);
  }
}
