package dev.hookline.console.pipeline;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the gateway's answers since its start, and what it knows about Kafka and Redis.
 *
 * @param admin where the gateway answers {@code /readyz} and {@code /metrics}
 */
record GatewayProbe(URI admin) {
  private static final Pattern ANSWERS =
      Pattern.compile(
          "(?m)^hookline_gateway_responses_seconds_count\\{.*status=\"(\\d+)\".*} (\\S+)$");

  void readInto(PipelineStatus status) {
    try {
      String metrics = HttpProbe.get(admin, "/metrics");
      readMetrics(metrics, status);
      readKafka(status);
      readStores(metrics, status);
      status.up("gateway");
    } catch (IOException e) {
      status.down("gateway", "The gateway at " + admin + " does not answer.");
    }
  }

  private static void readMetrics(String metrics, PipelineStatus status) {
    List.of("accepted", "duplicates", "refused").forEach(name -> status.figures().put(name, 0.0));
    for (Matcher count = ANSWERS.matcher(metrics); count.find(); ) {
      String figure =
          switch (count.group(1)) {
            case "202" -> "accepted";
            case "200" -> "duplicates";
            default -> "refused";
          };
      status.figures().merge(figure, Double.valueOf(count.group(2)), Double::sum);
    }
    if (metrics.contains("\nhookline_gateway_last_claim_succeeded 1")) {
      status.up("redis");
    } else if (metrics.contains("\nhookline_gateway_last_claim_succeeded 0")) {
      status.down(
          "redis",
          "Redis did not answer at the last delivery. Nothing is lost: the job drops duplicates.");
    }
  }

  /** A gateway with an outbox is ready without Kafka. */
  private static void readStores(String metrics, PipelineStatus status) {
    if (metrics.contains("_reachable{store=\"kafka\"} 0")) {
      status.down("kafka", "The gateway does not reach Kafka.");
    }
    if (metrics.contains("_reachable{store=\"outbox\"} 1")) {
      status.up("outbox");
    } else if (metrics.contains("_reachable{store=\"outbox\"} 0")) {
      status.down("outbox", "The gateway does not reach the outbox.");
    }
  }

  private void readKafka(PipelineStatus status) throws IOException {
    try {
      HttpProbe.get(admin, "/readyz");
      status.up("kafka");
    } catch (HttpProbe.RefusedException e) {
      status.down("kafka", "The gateway is not ready: " + e.getMessage());
    }
  }
}
