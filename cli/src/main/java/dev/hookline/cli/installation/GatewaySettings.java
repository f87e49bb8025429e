package dev.hookline.cli.installation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.HooklineException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * What one gateway reports about its settings file and its secrets.
 *
 * @param json the answer of {@code /settings}
 */
public record GatewaySettings(JsonNode json) {

  private static final int LIMIT_SECONDS = 5;

  /**
   * Asks the gateway at its admin address.
   *
   * @throws HooklineException if there is no such answer within 5 s
   */
  static GatewaySettings read(URI admin) {
    URI address = URI.create(admin + "/settings");
    try {
      HttpResponse<String> answer =
          HealthChecks.HTTP
              .sendAsync(
                  HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
              .get(LIMIT_SECONDS, TimeUnit.SECONDS);
      if (answer.statusCode() != 200) {
        throw HooklineException.error(address + " answers with status " + answer.statusCode());
      }
      return new GatewaySettings(new ObjectMapper().readTree(answer.body()));
    } catch (IOException | ExecutionException | TimeoutException e) {
      throw HooklineException.error(address + " sent no JSON within " + LIMIT_SECONDS + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw HooklineException.error("interrupted while waiting for the gateway", e);
    }
  }

  /** One line for each secret. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (JsonNode secret : json.path("secrets")) {
      String use =
          secret.hasNonNull("last_match")
              ? "matched last at " + secret.get("last_match").asText()
              : "no match since the gateway started at " + json.path("started_at").asText();
      String ends = secret.path("expired").asBoolean() ? ", ended at " : ", ends at ";
      lines.add(
          "secret %s of %s/%s: %s%s"
              .formatted(
                  secret.path("name").asText(),
                  secret.path("org").asText(),
                  secret.path("source").asText(),
                  use,
                  secret.hasNonNull("until") ? ends + secret.get("until").asText() : ""));
    }
    return lines;
  }

  /** Why the settings in force differ from the file, one line each. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (json.hasNonNull("rejected")) {
      problems.add(
          "the gateway refuses its new settings and keeps those of %s: %s"
              .formatted(json.path("loaded_at").asText(), json.get("rejected").asText()));
    }
    for (JsonNode section : json.path("needs_restart")) {
      problems.add("restart the gateway to apply the change of '" + section.asText() + "'");
    }
    return problems;
  }
}
