package dev.hookline.reconciler.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.hookline.clients.Http;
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
 * A provider's response to one request.
 *
 * @param status 0 if there was no response
 * @param headers by name in lower case
 * @param body a missing node if it is not JSON
 */
public record ApiResponse(int status, Map<String, String> headers, JsonNode body) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern NEXT = Pattern.compile("<([^>]+)>; *rel=\"next\"");
  private static final int MAX_MESSAGE_LENGTH = 200;

  /** Parses the body of a response. */
  public static ApiResponse of(Http.Response response) {
    try {
      return new ApiResponse(response.status(), response.headers(), JSON.readTree(response.body()));
    } catch (JsonProcessingException e) {
      return new ApiResponse(response.status(), response.headers(), MissingNode.getInstance());
    }
  }

  static ApiResponse none(String reason) {
    return new ApiResponse(0, Map.of(), JSON.createObjectNode().put("message", reason));
  }

  Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  /** Returns the URL of the next page, from the {@code Link} header. */
  public Optional<String> nextPage() {
    return header("link").map(NEXT::matcher).filter(Matcher::find).map(link -> link.group(1));
  }

  /** Returns the provider's time, from the {@code Date} header. */
  public Optional<Instant> date() {
    try {
      return header("date")
          .map(text -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Returns how long to wait before the next request, if the provider says so. */
  public Optional<Duration> retryAfter(Instant now) {
    boolean exhausted = rateLimit("remaining").equals(Optional.of(0L));
    return number("retry-after")
        .or(
            () ->
                rateLimit("reset")
                    .filter(reset -> exhausted)
                    .map(reset -> reset - now.getEpochSecond() + 1))
        .map(seconds -> Duration.ofSeconds(Math.max(1, seconds)));
  }

  /**
   * Returns whether the request hit a rate limit. The status alone does not tell, because GitHub
   * also uses 403 for a missing permission, and its GraphQL API responds with 200.
   */
  public boolean isRateLimited() {
    return status == 429
        || errorType().startsWith("RATE_LIMIT")
        || (status == 403
            && (retryAfter(Instant.EPOCH).isPresent() || message().contains("rate limit")));
  }

  boolean isPermanentError() {
    return (status / 100 == 4 && status != 408)
        || Set.of("NOT_FOUND", "FORBIDDEN", "INSUFFICIENT_SCOPES").contains(errorType());
  }

  /** Describes the error in one line. */
  String problem() {
    String message = message().replaceAll("\\p{Cntrl}", " ");
    if (message.isEmpty()) {
      return "returned " + status + (status == 200 ? " with an unexpected body" : "");
    }
    return (status == 0 ? "" : "returned " + status + ": ")
        + message.substring(0, Math.min(MAX_MESSAGE_LENGTH, message.length()));
  }

  private String message() {
    return body.path("message")
        .asText(body.at("/errors/0/message").asText(body.at("/errorMessages/0").asText()));
  }

  private String errorType() {
    return body.at("/errors/0/type").asText();
  }

  /** Reads a rate limit header, which has the prefix {@code x-} at GitHub but not at GitLab. */
  private Optional<Long> rateLimit(String name) {
    return number("x-ratelimit-" + name).or(() -> number("ratelimit-" + name));
  }

  private Optional<Long> number(String name) {
    return header(name).filter(text -> text.matches("\\d{1,12}")).map(Long::valueOf);
  }
}
