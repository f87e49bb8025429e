package dev.hookline.contract;

import java.util.Optional;
import java.util.regex.Pattern;

/** The gateway's Prometheus metrics that {@code hookline status} reads. */
public enum GatewaySeries {
  ACCEPTED("responses_seconds_count", "outcome=\"accepted\""),
  DUPLICATES("responses_seconds_count", "outcome=\"duplicate\""),
  REFUSED("refusals_total"),
  KAFKA_REACHABLE("reachable", "store=\"kafka\""),
  OUTBOX_REACHABLE("reachable", "store=\"outbox\""),
  REDIS_REACHABLE("last_claim_succeeded");

  private static final Pattern SAMPLE =
      Pattern.compile(
          "^hookline_gateway_(\\w+)(?:\\{(.*)})? (\\d+(?:\\.\\d+)?(?:E\\d+)?)$", Pattern.MULTILINE);

  private final String metric;
  private final String label;

  GatewaySeries(String metric) {
    this(metric, "");
  }

  GatewaySeries(String metric, String label) {
    this.metric = metric;
    this.label = label;
  }

  /**
   * Returns the sum of this metric's samples in a Prometheus text response, or empty if there is no
   * numeric sample.
   */
  public Optional<Double> sumIn(String text) {
    return SAMPLE
        .matcher(text)
        .results()
        .filter(sample -> sample.group(1).equals(metric))
        .filter(sample -> label.isEmpty() || ("," + sample.group(2)).contains("," + label))
        .map(sample -> Double.valueOf(sample.group(3)))
        .reduce(Double::sum);
  }
}
