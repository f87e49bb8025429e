package dev.hookline.reports.setup;

import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.reports.query.ResultRow;
import dev.hookline.reports.setup.Word.Meaning;
import java.util.List;

/** Lists the severities of alerts, and whether each makes an incident. */
record SeverityWords(WordSource source) {

  private static final String SEVERITIES =
      """
      SELECT min(severity) AS name, count() AS alerts
      FROM service_alerts FINAL
      WHERE org = {org:String} AND started_at >= {from:DateTime64(3, 'UTC')} AND started_at < {to:DateTime64(3, 'UTC')}
      GROUP BY lowerUTF8(severity) ORDER BY alerts DESC, name LIMIT {limit:UInt32}
      """;

  WordList read() {
    List<ResultRow> rows = source.rows(source.bind(SEVERITIES));
    String labels = String.join(", ", source.catalog().incidents().serviceLabels());
    return WordList.of(
        "severities",
        "Severities of alerts",
        "An alert that counts can fail a deployment. The first of its incidents.service_labels"
            + " names the service: "
            + labels
            + ".",
        rows.stream().map(this::word).toList(),
        rows);
  }

  private Word word(ResultRow row) {
    String name = row.text("name");
    Patterns.Decision decision = source.catalog().incidents().severities().decide(List.of(name));
    boolean isDoubtful = decision.decidedBy() == DecidedBy.NOBODY;
    String meaning = decision.matches() ? "An incident." : "Not an incident.";
    CatalogEdit opposite = edit(name, !decision.matches());
    return Word.of(
        name,
        row.number("alerts"),
        "alert",
        new Meaning(meaning, decision.decidedBy(), isDoubtful),
        isDoubtful ? List.of(opposite, edit(name, /* includes= */ false)) : List.of(opposite));
  }

  private CatalogEdit edit(String name, boolean includes) {
    String effect = includes ? "Count it as an incident" : "Mark it as no incident";
    return source
        .editor()
        .prepend(effect, "incidents", "severities", CatalogEditor.pattern(name, includes));
  }
}
