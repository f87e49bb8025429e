package dev.hookline.importer.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.net.http.HttpHeaders;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A provider's answer to one request.
 *
 * @param status 0 if there was no answer
 * @param headers of the answer
 * @param body a missing node if it is not JSON
 */
record ApiResponse(int status, HttpHeaders headers, JsonNode body) {
  private static final Pattern NEXT = Pattern.compile("<([^>]+)>; *rel=\"next\"");
  private static final int MAX_MESSAGE = 200;

  static ApiResponse none(String reason) {
    return new ApiResponse(
        0,
        HttpHeaders.of(Map.of(), (name, value) -> true),
        JsonNodeFactory.instance.objectNode().put("message", reason));
  }

  Optional<String> nextPage() {
    return headers
        .firstValue("Link")
        .map(NEXT::matcher)
        .filter(Matcher::find)
        .map(link -> link.group(1));
  }

  Optional<Instant> date() {
    try {
      return headers
          .firstValue("Date")
          .map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** How long the provider wants no further request. */
  Optional<Duration> requestedPause(Instant now) {
    boolean usedUp = number("X-RateLimit-Remaining").equals(Optional.of(0L));
    return number("Retry-After")
        .or(
            () ->
                number("X-RateLimit-Reset")
                    .filter(reset -> usedUp)
                    .map(reset -> reset - now.getEpochSecond() + 1))
        .map(seconds -> Duration.ofSeconds(Math.max(1, seconds)));
  }

  /** GitHub answers 403 for a limit and for a missing permission. GraphQL answers 200. */
  boolean isRateLimited() {
    return status == 429
        || errorType().startsWith("RATE_LIMIT")
        || (status == 403
            && (requestedPause(Instant.EPOCH).isPresent() || message().contains("rate limit")));
  }

  boolean isRefusal() {
    return (status / 100 == 4 && status != 408)
        || Set.of("NOT_FOUND", "FORBIDDEN", "INSUFFICIENT_SCOPES").contains(errorType());
  }

  /** What went wrong, in one line. */
  String problem() {
    String message = message().replaceAll("\\p{Cntrl}", " ");
    if (message.isEmpty()) {
      return "answered " + status + (status == 200 ? " with an unexpected body" : "");
    }
    return (status == 0 ? "" : "answered " + status + ": ")
        + message.substring(0, Math.min(MAX_MESSAGE, message.length()));
  }

  private String message() {
    return body.path("message")
        .asText(body.at("/errors/0/message").asText(body.at("/errorMessages/0").asText()));
  }

  private String errorType() {
    return body.at("/errors/0/type").asText();
  }

  private Optional<Long> number(String header) {
    return headers.firstValue(header).filter(text -> text.matches("\\d{1,12}")).map(Long::valueOf);
  }
}
