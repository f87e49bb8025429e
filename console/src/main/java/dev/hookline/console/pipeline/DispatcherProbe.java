package dev.hookline.console.pipeline;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.contract.Topics;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;

/**
 * Reads the outbox through the dispatcher, so the console needs no access to PostgreSQL.
 *
 * @param dispatcher empty if there is no outbox
 */
public record DispatcherProbe(Optional<URI> dispatcher) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The targets, rules and last messages, or else an object with a {@code problem}. */
  public JsonNode alerts() {
    if (dispatcher.isEmpty()) {
      return problem(
          "Alerts are off. Start the stack with “hookline up --with outbox”; docs/alerts.md shows the rest.");
    }
    try {
      return JSON.readTree(HttpProbe.get(dispatcher.get(), "/alerts"));
    } catch (HttpProbe.RefusedException e) {
      return problem("The dispatcher cannot read the outbox. " + e.getMessage());
    } catch (IOException e) {
      return problem(
          "The dispatcher at "
              + dispatcher.get()
              + " does not answer. Messages wait until it is back.");
    }
  }

  private static JsonNode problem(String text) {
    return JSON.createObjectNode().put("problem", text);
  }

  void readInto(PipelineStatus status) {
    if (dispatcher.isEmpty()) {
      return;
    }
    JsonNode alerts = alerts();
    if (alerts.has("problem")) {
      status.down("dispatcher", alerts.path("problem").asText());
      return;
    }
    status.up("dispatcher");
    for (JsonNode target : alerts.path("targets")) {
      if (target.path("target").asText().equals(Topics.WEBHOOK_EVENTS)) {
        status.figures().put("outbox_events", target.path("pending").asDouble());
      }
    }
  }
}
