package dev.hookline.reports.setup;

import static dev.hookline.facts.catalog.CatalogDefaults.INCIDENT_WORDS;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.setup.Assumption.Meaning;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the issue types and labels, and whether each makes an issue an incident. It also lists
 * Jira's resolutions and final statuses, and whether each means done or dropped.
 */
final class IssueAssumptions {

  /**
   * Counts the issues by type and by label. The {@code kind} column is {@code types} or {@code
   * labels}, like the keys in the catalog's {@code incidents} section.
   */
  private static final String TYPES =
      """
      SELECT word.1 AS kind, min(word.2) AS name, count() AS issues
      FROM issues FINAL
      ARRAY JOIN arrayPushBack(arrayMap(label -> ('labels', label), labels), ('types', toString(type))) AS word
      WHERE org = {org:String} AND NOT deleted AND word.2 != ''
        AND created_at >= {from:DateTime64(3, 'UTC')} AND created_at < {to:DateTime64(3, 'UTC')}
      GROUP BY kind, lowerUTF8(word.2) ORDER BY issues DESC, name, kind LIMIT {limit:UInt32}
      """;

  /**
   * Counts the resolved issues by resolution and by status. It covers only Jira, because only Jira
   * lets a company define these names.
   */
  private static final String RESOLUTIONS =
      """
      SELECT min(word) AS name, count() AS issues,
             min(close_reason = 'duplicate' AND word = resolution) AS is_duplicate
      FROM issues FINAL ARRAY JOIN arrayDistinct([resolution, status]) AS word
      WHERE org = {org:String} AND source = 'jira' AND NOT deleted AND word != ''
        AND id IN (SELECT id FROM v_issues WHERE org = {org:String} AND source = 'jira'
                     AND resolved_at >= {from:DateTime64(3, 'UTC')} AND resolved_at < {to:DateTime64(3, 'UTC')})
      GROUP BY lowerUTF8(word) ORDER BY issues DESC, name LIMIT {limit:UInt32}
      """;

  private final AssumptionSource source;

  IssueAssumptions(AssumptionSource source) {
    this.source = source;
  }

  AssumptionList readTypes() {
    List<ResultRow> rows = source.rows(source.bind(TYPES));
    return AssumptionList.of(
        "issue-types",
        "Issue types and labels",
        "An issue that counts as an incident can mark a deployment as failed."
            + " A label is listed only if it marks incidents, or sounds as if it could.",
        rows.stream().flatMap(this::typeOrLabel).toList(),
        rows);
  }

  AssumptionList readResolutions() {
    return source.list(
        "resolutions",
        "Resolutions and final statuses",
        "A Jira issue does not count if its resolution or its status says that it was dropped.",
        source.bind(RESOLUTIONS),
        this::resolution);
  }

  private Stream<Assumption> typeOrLabel(ResultRow row) {
    String name = row.text("name");
    boolean isLabel = row.text("kind").equals("labels");
    Catalog.Incidents incidents = source.catalog().incidents();
    Patterns.Decision decision =
        isLabel
            ? incidents.labels().decide(Patterns.namesOfLabels(List.of(name)))
            : incidents.types().decide(List.of(name));
    boolean soundsLikeIncident = INCIDENT_WORDS.matches(name);
    if (isLabel && !decision.matches() && !soundsLikeIncident) {
      return Stream.empty();
    }
    boolean isDoubtful = decision.decidedBy() == DecidedBy.NOBODY && soundsLikeIncident;
    String meaning =
        isDoubtful ? "Not an incident, although it sounds like one." : "Not an incident.";
    if (decision.matches()) {
      meaning =
          incidents.matchAll()
              ? "An incident, if the issue has both a matching type and a matching label."
              : "An incident.";
    }
    DecidedBy decidedBy = decision.decidedBy();
    Patterns.Decision bug = source.catalog().issues().bugs().decide(List.of(name));
    if (bug.matches() && !isDoubtful) {
      meaning += " It counts as a bug, because it matches issues.bugs.";
      decidedBy = decidedBy == DecidedBy.NOBODY ? bug.decidedBy() : decidedBy;
    }
    String key = row.text("kind");
    CatalogEdit include = edit("Count it as an incident", "incidents", key, name, true);
    String effect = "Do not count it as an incident";
    CatalogEdit exclude =
        isLabel && isDoubtful
            ? source.editor().excludeLast(effect, "incidents", key, incidents.labels(), name)
            : edit(effect, "incidents", key, name, false);
    return Stream.of(
        Assumption.of(
            isLabel ? "label " + name : name,
            row.number("issues"),
            "issue",
            new Meaning(meaning, decidedBy, isDoubtful),
            isDoubtful
                ? List.of(include, exclude)
                : List.of(decision.matches() ? exclude : include)));
  }

  private Assumption resolution(ResultRow row) {
    String name = row.text("name");
    long count = row.number("issues");
    if (row.isTrue("is_duplicate")) {
      Meaning duplicate =
          new Meaning("A duplicate, which never counts.", DecidedBy.PROVIDER, false);
      return Assumption.of(name, count, "issue", duplicate, List.of());
    }
    CatalogEdit drop = edit("Mark it as dropped", "issues", "dropped", name, true);
    CatalogEdit keep = edit("Mark it as done", "issues", "dropped", name, false);
    Patterns.Decision dropped = source.catalog().issues().dropped().decide(List.of(name));
    if (dropped.decidedBy() == DecidedBy.NOBODY) {
      String text = "Counts as done, because nothing says that the work was dropped.";
      Meaning meaning = new Meaning(text, DecidedBy.NOBODY, true);
      return Assumption.of(name, count, "issue", meaning, List.of(drop, keep));
    }
    String text = dropped.matches() ? "The work was dropped." : "The work was done.";
    Meaning meaning = new Meaning(text, dropped.decidedBy(), false);
    return Assumption.of(name, count, "issue", meaning, List.of(dropped.matches() ? keep : drop));
  }

  private CatalogEdit edit(
      String effect, String section, String key, String name, boolean includes) {
    return source.editor().prepend(effect, section, key, CatalogEditor.pattern(name, includes));
  }
}
