package dev.hookline.bench.analytics;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.simulator.examples.GitHubExamples;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.npm.NpmPackage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;

/** Adds to a generated body the other fields of GitHub's first published example of its type. */
final class FullBodies {

  private final ObjectMapper json = new ObjectMapper();
  private final Map<String, JsonNode> examples = new HashMap<>();

  /** Reads the examples, and downloads them first if they are not in the cache directory. */
  FullBodies() throws IOException {
    for (GitHubExamples.Example example :
        GitHubExamples.read(NpmPackage.OCTOKIT_WEBHOOKS_EXAMPLES.fetch())) {
      examples.putIfAbsent(example.eventType(), example.body());
    }
  }

  /** Returns the completed body. A type without an example, such as Jira's, keeps its body. */
  byte[] of(Webhook webhook) {
    JsonNode example = examples.get(webhook.eventType());
    if (example == null) {
      return webhook.body();
    }
    try {
      JsonNode body = json.readTree(webhook.body());
      addMissing(body, example);
      return json.writeValueAsBytes(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void addMissing(JsonNode node, JsonNode example) {
    if (node instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : example.properties()) {
        JsonNode present = object.putIfAbsent(field.getKey(), field.getValue());
        if (present != null) {
          addMissing(present, field.getValue());
        }
      }
    }
  }
}
