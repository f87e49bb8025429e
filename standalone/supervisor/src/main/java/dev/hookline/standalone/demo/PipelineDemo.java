package dev.hookline.standalone.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Command;

/** The default {@link DemoPlugin}, which is used if no application is installed. */
@Command
public final class PipelineDemo implements DemoPlugin {

  @Override
  public List<String> commandsToTry() {
    return List.of(
        "status       # what runs, and whether the data is complete",
        "audit        # compare Kafka with ClickHouse again",
        "demo alerts  # one alert, though the worker is killed while it sends it",
        "query \"SELECT currency, sum(cents) FROM hookline_own.demo_revenue GROUP BY currency\"");
  }

  /**
   * Returns a scenario that sends two different bodies with the same delivery id. The job rejects
   * the second as a conflict, which triggers the {@code data-incomplete} rule.
   */
  @Override
  public AlertScenario alertScenario() {
    String id = UUID.randomUUID().toString();
    return new AlertScenario(
        "sends two different bodies under one delivery id",
        "a conflict, a second body under one id",
        List.of(ping(id, "Design for failure."), ping(id, "Keep it logically awesome.")));
  }

  private static Webhook ping(String id, String zen) {
    byte[] body = "{\"zen\": \"%s\"}".formatted(zen).getBytes(UTF_8);
    return new Webhook(GitHubProvider.NAME, "ping", id, Instant.now(), body);
  }
}
