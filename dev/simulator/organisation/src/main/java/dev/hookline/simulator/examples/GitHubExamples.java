package dev.hookline.simulator.examples;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** GitHub's public example bodies: the npm package {@code @octokit/webhooks-examples} (MIT). */
public final class GitHubExamples {

  private GitHubExamples() {}

  /** An example payload with its event type, such as {@code pull_request}. */
  public record Example(String eventType, ObjectNode body) {}

  /** Reads all examples from the unpacked npm package, in its order. */
  public static List<Example> read(Path unpacked) throws IOException {
    Path index = unpacked.resolve("api.github.com").resolve("index.json");
    List<Example> examples = new ArrayList<>();
    for (JsonNode event : new ObjectMapper().readTree(index.toFile())) {
      for (JsonNode example : event.get("examples")) {
        examples.add(new Example(event.get("name").textValue(), (ObjectNode) example));
      }
    }
    return List.copyOf(examples);
  }
}
