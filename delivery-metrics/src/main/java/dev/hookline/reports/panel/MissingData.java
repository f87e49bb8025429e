package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** A kind of data without which a DORA metric has no value, with advice on how to supply it. */
enum MissingData {
  DEPLOYMENTS(
      "no deployments",
      "No production deployment is known for this period and filter. The page Setup and"
          + " 'hookline catalog suggest' show what could count. You can also report deployments"
          + " to the API (docs/connect/api.md). An import may still be running:"
          + " 'hookline logs worker' shows its progress."),
  CHANGES(
      "no changes",
      "The deployments delivered no change that counts, so the lead time is unknown. A deployment"
          + " needs its repository and commit (docs/connect/api.md), and the repository must send"
          + " its pushes and pull requests. A clone's squashes give no lead time, nor does"
          + " a lightweight tag: use 'git tag -a'. The column why_not of v_changes has each reason."),
  FAILURES(
      "no source of failures",
      "Failures are unknown: no incident, rollback or revert has ever been seen here."
          + " Name your incidents' labels or types under 'incidents' in the"
          + " catalog (delivery-metrics/docs/catalog.md). Or connect PagerDuty or Alertmanager, or report incidents to"
          + " the API (docs/connect/api.md).");

  final String label;
  private final String note;

  MissingData(String label, String note) {
    this.label = label;
    this.note = note;
  }

  /**
   * Returns advice on how to supply the missing data. If deployments are missing only in the
   * selected time range, returns a sentence with the date of the last earlier one instead.
   */
  String note(JsonNode total) {
    return this == DEPLOYMENTS && total.hasNonNull("last_deployment")
        ? "Nothing was deployed to production in this period. The last deployment was on %s."
            .formatted(total.get("last_deployment").asText())
        : note;
  }

  /**
   * Returns the kind of data that a metric lacks, if any. {@code total} is the row of {@code
   * internal_dora_metrics} for the selected time range.
   */
  static Optional<MissingData> of(DoraMetric metric, JsonNode total) {
    boolean hasDeployments = total.path("deployments").asLong() > 0;
    // There can be changes without deployments: a rollout counts in the range in which it began,
    // but it may deliver a change to another region in a later range.
    if (metric == DoraMetric.LEAD_TIME && total.path("changes").asLong() > 0) {
      return Optional.empty();
    }
    if (!hasDeployments) {
      return Optional.of(DEPLOYMENTS);
    }
    return switch (metric) {
      case DEPLOYMENT_FREQUENCY -> Optional.empty();
      case LEAD_TIME -> Optional.of(CHANGES);
      default -> total.hasNonNull("change_failure_rate") ? Optional.empty() : Optional.of(FAILURES);
    };
  }
}
