package dev.hookline.console.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Locale;
import java.util.Map;

/**
 * Reads whether the job runs, its last checkpoint, and how many records it has not read yet.
 *
 * @param flink the JobManager's REST API
 */
record JobProbe(URI flink) {
  private static final ObjectMapper JSON = new ObjectMapper();

  void readInto(PipelineStatus status) {
    try {
      // a cluster in application mode has one job
      JsonNode job = get("/jobs/overview").at("/jobs/0");
      String state = job.path("state").asText("STARTING");
      if (!state.equals("RUNNING")) {
        status.down(
            "job",
            "The job is " + state.toLowerCase(Locale.ROOT) + ". 'hookline status' shows why.");
        return;
      }
      readFigures("/jobs/" + job.path("jid").asText(), status.figures());
      if (job.at("/tasks/running").equals(job.at("/tasks/total"))) {
        status.up("job");
      } else {
        status.down("job", "The tasks of the job are starting.");
      }
    } catch (IOException e) {
      status.down("job", "Flink at " + flink + " does not answer.");
    }
  }

  private void readFigures(String path, Map<String, Double> figures) throws IOException {
    JsonNode completed = get(path + "/checkpoints").at("/latest/completed/latest_ack_timestamp");
    JsonNode job = get(path);
    if (completed.isNumber()) {
      figures.put(
          "checkpoint_age_seconds",
          Math.max(0, job.path("now").asLong() - completed.asLong()) / 1000.0);
    }
    figures.put("running_seconds", Math.max(0, job.at("/vertices/0/duration").asLong()) / 1000.0);
    // The source is the first vertex. It reports no lag until it has read a record.
    // Flink fetches metrics after it was asked, so the lag is that of the reading before.
    String metrics = path + "/vertices/" + job.at("/vertices/0/id").asText() + "/subtasks/metrics";
    for (String name : get(metrics).findValuesAsText("id")) {
      if (name.endsWith(".pendingRecords")) {
        for (JsonNode lag : get(metrics + "?agg=sum&get=" + URLEncoder.encode(name, UTF_8))) {
          figures.put("lag_records", lag.path("sum").asDouble());
        }
      }
    }
  }

  private JsonNode get(String path) throws IOException {
    return JSON.readTree(HttpProbe.get(flink, path));
  }
}
