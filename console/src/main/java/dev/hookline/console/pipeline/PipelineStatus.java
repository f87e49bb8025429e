package dev.hookline.console.pipeline;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hookline.console.panel.Cell;
import dev.hookline.schema.Unit;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pipeline at one moment.
 *
 * @param at milliseconds since 1970
 * @param parts gateway, redis, kafka, outbox, dispatcher, job and clickhouse; missing if nothing is
 *     known about it
 * @param figures by name, such as {@code lag_records}; missing if its part did not report it
 */
public record PipelineStatus(long at, Map<String, PartState> parts, Map<String, Double> figures) {

  /** Checkpoints are a second apart, and rows are written when one completes. */
  private static final double STALLED_SECONDS = 60;

  private static final double STARTING_SECONDS = 30;
  private static final double STALE_VIEW_SECONDS = 180;
  private static final double OLD_AUDIT_SECONDS = 2 * 86_400;

  /** What the job reads in about a second. */
  private static final double BEHIND_RECORDS = 1_000;

  /** Whether a part works, and else why not. */
  public record PartState(boolean up, String problem) {}

  /**
   * Whether the numbers have every accepted event.
   *
   * @param level good, warning or bad
   * @param title a few words
   * @param reason sentences, with the way out
   */
  public record Completeness(String level, String title, String reason) {}

  void up(String part) {
    parts.put(part, new PartState(true, ""));
  }

  void down(String part, String problem) {
    parts.put(part, new PartState(false, problem));
  }

  /** Says "complete" only if an audit has shown it, and the pipeline is working now. */
  @JsonProperty
  public Completeness completeness() {
    if (!isUp("clickhouse")) {
      return new Completeness(
          "bad",
          "ClickHouse is down",
          "Accepted events wait in Kafka, and are counted when ClickHouse is back.");
    }
    if (figures.getOrDefault("audit_ok", 1.0) == 0) {
      return new Completeness(
          "bad",
          "Audit failed",
          "The last audit found differences. Run 'hookline audit' to see them.");
    }
    if (!isUp("gateway") || !(isUp("kafka") || isUp("outbox"))) {
      return new Completeness(
          "bad",
          "Not receiving",
          "The gateway accepts no webhooks. GitHub does not repeat them: redeliver them within 3 days.");
    }
    return whyBehind()
        .map(reason -> new Completeness("warning", "Data is behind", reason))
        .orElseGet(this::byAudit);
  }

  private Optional<String> whyBehind() {
    if (!isUp("kafka") || figures.getOrDefault("outbox_events", 0.0) > 0) {
      return Optional.of(
          "Accepted events wait in the outbox, and are counted when Kafka has them.");
    }
    if ((parts.containsKey("outbox") || parts.containsKey("dispatcher")) && !isUp("dispatcher")) {
      return Optional.of(
          "The dispatcher does not report, so accepted events may wait in the outbox.");
    }
    if (!isUp("job") || age("checkpoint_age_seconds") >= STALLED_SECONDS) {
      return Optional.of(
          "The job is not writing. Accepted events wait in Kafka, and are counted when it is back.");
    }
    if (figures.getOrDefault("lag_records", 0.0) > BEHIND_RECORDS) {
      return Optional.of(text("lag_records") + " accepted events are not counted yet.");
    }
    // Flink's lag leaves out records that are fetched and not yet written.
    if (age("running_seconds") < Math.min(STARTING_SECONDS, age("audit_age_seconds"))) {
      return Optional.of("The job has just started, and may still be catching up.");
    }
    if (figures.getOrDefault("missing", 0.0) > 0) {
      return Optional.of(
          text("missing")
              + " deliveries of GitHub have not arrived. 'hookline reconcile github' asks for them.");
    }
    if (age("refresh_age_seconds") > STALE_VIEW_SECONDS) {
      return Optional.of(
          "ClickHouse no longer refreshes the numbers. Its table system.view_refreshes shows why.");
    }
    return Optional.empty();
  }

  private Completeness byAudit() {
    if (age("audit_age_seconds") > OLD_AUDIT_SECONDS) {
      return new Completeness(
          "warning",
          "No recent audit",
          "The job is up to date. Run 'hookline audit' to check that no event is missing.");
    }
    double unread =
        Stream.of("rejected", "too_large", "audit_unreadable")
            .mapToDouble(figure -> figures.getOrDefault(figure, 0.0))
            .sum();
    String reason =
        "The audit %s ago found none of %s accepted events lost or counted twice, and the job is up to date."
            .formatted(text("audit_age_seconds"), text("audit_accepted"));
    if (figures.containsKey("audit_span_seconds")) {
      reason += " It covered only the events of the " + text("audit_span_seconds") + " before it.";
    }
    return unread == 0
        ? new Completeness("good", "Data is complete", reason)
        : new Completeness(
            "good",
            "Complete, " + Cell.number(unread, Unit.NUMBER) + " unreadable",
            reason
                + " Events that are rejected, unreadable or over 1 MiB are missing in the metrics.");
  }

  /** What never happened is infinitely old. */
  private double age(String figure) {
    return figures.getOrDefault(figure, Double.POSITIVE_INFINITY);
  }

  /** The figures as people write them. */
  @JsonProperty
  public Map<String, String> texts() {
    return figures.keySet().stream().collect(Collectors.toMap(name -> name, this::text));
  }

  /** The parts and figures in Prometheus's text format. */
  public String metrics() {
    StringBuilder lines = new StringBuilder();
    parts.forEach(
        (part, state) ->
            lines.append(
                "hookline_pipeline_up{part=\"%s\"} %s\n".formatted(part, state.up ? 1 : 0)));
    figures.forEach(
        (name, value) -> lines.append("hookline_pipeline_%s %s\n".formatted(name, value)));
    return lines.toString();
  }

  private boolean isUp(String part) {
    return parts.containsKey(part) && parts.get(part).up;
  }

  private String text(String figure) {
    return Cell.number(figures.get(figure), Unit.ofColumn(figure));
  }
}
