package dev.hookline.metrics.cli.cases;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.hookline.config.Secret;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A file with webhooks, and with queries and their right rows.
 *
 * <ul>
 *   <li>{@code deliveries}: each has {@code source}, {@code event}, {@code body} and optional
 *       {@code headers}. In a body, <code>{now-60}</code> is the time 60 seconds before the first
 *       receipt, and <code>{pad 9}</code> is 9 bytes of text.
 *   <li>{@code catalog}: optional YAML, without the organisation.
 *   <li>{@code expect}: each has {@code sql} with the placeholder <code>{org}</code>, {@code rows}
 *       and {@code why}.
 * </ul>
 */
record Case(String name, String org, JsonNode json) {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Instant NOW = Instant.parse("2026-12-21T12:00:00Z");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

  /** Writes a body as ASCII with escapes, so that it can contain unpaired surrogates. */
  private static final ObjectWriter ASCII = JSON.writer().with(JsonWriteFeature.ESCAPE_NON_ASCII);

  static Case read(Path file, String org) throws IOException {
    return new Case(file.getFileName().toString(), org, JSON.readTree(file.toFile()));
  }

  /**
   * Returns the normalized events of the deliveries, as if they were received in the listed order.
   */
  List<NormalizedEvent> events() throws IOException {
    List<NormalizedEvent> events = new ArrayList<>();
    for (JsonNode delivery : json.path("deliveries")) {
      events.add(event(delivery, "d" + events.size(), NOW.plusMillis(10L * events.size())));
    }
    return events;
  }

  private NormalizedEvent event(JsonNode delivery, String id, Instant at) throws IOException {
    Provider provider = Providers.find(delivery.path("source").asText()).orElseThrow();
    String text = ASCII.writeValueAsString(delivery.path("body"));
    text = expand(text, "now([+-]\\d+)", n -> TIME.format(NOW.plusSeconds(Long.parseLong(n))));
    byte[] body = expand(text, "pad (\\d+)", n -> "x".repeat(Integer.parseInt(n))).getBytes(UTF_8);
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(
        provider.sign(
            new OutgoingWebhook(delivery.path("event").asText(), id, "1", body, at),
            new Secret("a-secret-for-the-cases")));
    delivery
        .path("headers")
        .properties()
        .forEach(h -> headers.put(h.getKey(), h.getValue().asText()));
    // For the API, a case gives the URL path, such as "deployments", in place of the event type.
    String urlEventType =
        provider.name().equals("api") ? delivery.path("event").asText().replaceFirst("s$", "") : "";
    Identification result =
        provider.identify(
            new Delivery(
                org,
                provider.name(),
                h -> Optional.ofNullable(headers.get(h)),
                body,
                at,
                urlEventType),
            ContentType.JSON);
    if (!(result instanceof Identified identified)) {
      throw new AssertionError(name + ": " + result);
    }
    return Bodies.normalize(
        new EventIdentity(org, provider.name(), identified.eventId()),
        identified.eventType(),
        body,
        at);
  }

  private static String expand(String text, String placeholder, UnaryOperator<String> value) {
    return Pattern.compile("\\{" + placeholder + "}")
        .matcher(text)
        .replaceAll(found -> value.apply(found.group(1)));
  }
}
