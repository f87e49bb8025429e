package dev.hookline.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.standalone.servers.npm.NpmPackage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Bodies and records for the tests. */
public final class Bodies {

  public static final Instant RECEIVED = Instant.parse("2026-03-02T12:00:00Z");
  public static final Normalizer NORMALIZER =
      new WebhookNormalizer(new Lateness(Duration.ofDays(4)));

  private static final ObjectMapper JSON = new ObjectMapper();

  /** An example payload with its event type. */
  public record Example(String eventType, JsonNode body) {
    public byte[] bytes() {
      return body.toString().getBytes(UTF_8);
    }
  }

  private Bodies() {}

  /** Loads a test resource such as {@code github/pull_request.opened}. */
  public static byte[] own(String name) {
    try (InputStream in = Bodies.class.getResourceAsStream(name + ".json")) {
      if (in == null) {
        throw new IllegalArgumentException("no body " + name);
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static List<Example> githubExamples() {
    Path index = NpmPackage.OCTOKIT_WEBHOOKS_EXAMPLES.fetch().resolve("api.github.com/index.json");
    List<Example> examples = new ArrayList<>();
    try {
      for (JsonNode event : JSON.readTree(index.toFile())) {
        event
            .path("examples")
            .forEach(body -> examples.add(new Example(event.path("name").asText(), body)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return examples;
  }

  /** Loads the bodies in a directory, by file name, with their event types. */
  public static Map<String, Example> jiraBodies(Path directory) throws IOException {
    Map<String, Example> bodies = new TreeMap<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".json")).toList()) {
        JsonNode body = JSON.readTree(file.toFile());
        bodies.put(
            file.getFileName().toString(), new Example(body.path("webhookEvent").asText(), body));
      }
    }
    return bodies;
  }

  public static WebhookRecord record(String source, String eventType, byte[] body) {
    return record(source, eventType, ContentType.JSON, body, RECEIVED);
  }

  public static WebhookRecord record(
      String source, String eventType, ContentType contentType, byte[] body, Instant receivedAt) {
    return new WebhookRecord(
        new EventIdentity("acme", source, "e1"),
        "h1",
        "d1",
        eventType,
        contentType,
        receivedAt,
        ContentHash.of(body),
        body);
  }

  public static NormalizedEvent normalize(String source, String eventType, byte[] body) {
    return event(NORMALIZER.normalize(record(source, eventType, body), 3, 42));
  }

  /** Normalizes a JSON body, and fails if it is rejected. */
  public static NormalizedEvent normalize(
      EventIdentity identity, String eventType, byte[] body, Instant receivedAt) {
    return event(
        NORMALIZER.normalize(
            new WebhookRecord(
                identity,
                "h1",
                identity.eventId(),
                eventType,
                ContentType.JSON,
                receivedAt.truncatedTo(ChronoUnit.MILLIS),
                ContentHash.of(body),
                body),
            0,
            0));
  }

  public static NormalizedEvent event(NormalizeResult result) {
    return result.match(
        NormalizeResult.Normalized::event,
        unreadable -> {
          throw new AssertionError(unreadable.toString());
        });
  }

  public static NormalizeResult.Unreadable unreadable(NormalizeResult result) {
    return result.match(
        normalized -> {
          throw new AssertionError(normalized.toString());
        },
        unreadable -> unreadable);
  }

  /** Formats an event's counts, such as {@code reviews=1 review_latency_ms=93000}. */
  public static String counts(NormalizedEvent event) {
    return event.credit().contributions().entrySet().stream()
        .map(entry -> entry.getKey().column() + "=" + entry.getValue())
        .collect(Collectors.joining(" "));
  }
}
