package dev.hookline.audit;

import dev.hookline.audit.AuditReport.Example;
import java.util.ArrayList;
import java.util.List;

/** Turns the differences in derived tables into the examples of a report. */
final class Examples {

  private Examples() {}

  static List<Example> of(Recounts.Hours hours, Recounts.View view, List<ObjectFindings> objects) {
    List<Example> examples = new ArrayList<>();
    examples.addAll(cells("aggregate_difference", hours.differing()));
    examples.addAll(cells("view_difference", view.differing()));
    examples.addAll(objects(objects));
    return examples;
  }

  private static List<Example> objects(List<ObjectFindings> tables) {
    return tables.stream()
        .filter(table -> table.differing() > 0)
        .map(
            table ->
                "differences in %s: %d (run 'hookline rebuild'), such as: %s"
                    .formatted(table.table(), table.differing(), table.differences().get(0)))
        .map(text -> new Example("object_difference", text))
        .toList();
  }

  private static List<Example> cells(String field, Recounts.Cells cells) {
    return cells.texts().stream()
        .limit(AuditComparison.EXAMPLES_PER_FIELD)
        .map(cell -> new Example(field, cell))
        .toList();
  }
}
