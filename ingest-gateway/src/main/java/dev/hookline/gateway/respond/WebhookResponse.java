package dev.hookline.gateway.respond;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.custom.CustomSources;
import java.time.Duration;
import java.util.Optional;

/**
 * The HTTP response to a delivery.
 *
 * @param label the metric label
 * @param fields the fields of the JSON body
 * @param retryAfter the Retry-After header, in whole seconds; empty for none
 * @param keepAlive whether the connection stays open. It is closed unless the signature was valid,
 *     because a client that never reads its responses could fill the socket's buffer and block a
 *     thread.
 */
public record WebhookResponse(
    int status,
    String label,
    String contentType,
    ObjectNode fields,
    Optional<Duration> retryAfter,
    boolean keepAlive) {

  private static final String HANDSHAKE = "handshake";
  public static final String ACCEPTED = "accepted";
  public static final String DUPLICATE = "duplicate";

  private static final Duration DEFAULT_RETRY_AFTER = Duration.ofSeconds(5);

  /**
   * The event has just been stored. The status is 202, except for custom sources, which get 200
   * because Linear and Paddle require it.
   */
  public static WebhookResponse accepted(EventIdentity identity) {
    return success(CustomSources.isCustom(identity.source()) ? 200 : 202, ACCEPTED, identity);
  }

  /** The same event was stored before. */
  public static WebhookResponse duplicate(EventIdentity identity) {
    return success(200, DUPLICATE, identity);
  }

  /** Every element of a batch is stored, by this request or an earlier one. */
  public static WebhookResponse batch(int accepted, int duplicates) {
    String outcome = accepted == 0 && duplicates > 0 ? DUPLICATE : ACCEPTED;
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    fields.put("outcome", outcome).put("accepted", accepted).put("duplicates", duplicates);
    return new WebhookResponse(200, outcome, "application/json", fields, Optional.empty(), true);
  }

  /** Answers a handshake, with which a sender tests the URL. Nothing is stored. */
  public static WebhookResponse handshake(String field, String value) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode().put(field, value);
    return new WebhookResponse(200, HANDSHAKE, "application/json", fields, Optional.empty(), true);
  }

  /** Answers a handshake that has no valid signature. */
  public static WebhookResponse unverifiedHandshake() {
    ObjectNode fields = JsonNodeFactory.instance.objectNode().put("outcome", HANDSHAKE);
    return new WebhookResponse(200, HANDSHAKE, "application/json", fields, Optional.empty(), false);
  }

  /**
   * The delivery is not accepted. A 503 has a Retry-After header.
   *
   * @param detail the cause and what to do, for the sender
   */
  public static WebhookResponse problem(Problem problem, String detail) {
    return problem(
        problem,
        detail,
        problem.status() == 503 ? Optional.of(DEFAULT_RETRY_AFTER) : Optional.empty());
  }

  /** The gateway has thrown an exception. The details are in its log. */
  public static WebhookResponse internalError() {
    return problem(Problem.INTERNAL, "internal error; send again later");
  }

  /** The organisation exceeds its rate limit. */
  public static WebhookResponse rateLimited(String org, Duration wait) {
    long seconds = Math.max(1, wait.plusMillis(999).toSeconds());
    return problem(
        Problem.RATE_LIMITED,
        "the organisation '" + org + "' exceeds its rate limit; send again in " + seconds + " s",
        Optional.of(Duration.ofSeconds(seconds)));
  }

  /** Kafka has not confirmed the event. */
  public static WebhookResponse notConfirmed(EventIdentity identity, String detail) {
    WebhookResponse response = problem(Problem.NOT_CONFIRMED, detail);
    response.fields().put("identity", identity.toString());
    return response;
  }

  private static WebhookResponse success(int status, String outcome, EventIdentity identity) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    fields.put("outcome", outcome).put("identity", identity.toString());
    return new WebhookResponse(status, outcome, "application/json", fields, Optional.empty(), true);
  }

  public static WebhookResponse problem(
      Problem problem, String detail, Optional<Duration> retryAfter) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    fields.put("type", problem.type());
    fields.put("title", problem.title());
    fields.put("status", problem.status());
    fields.put("detail", detail);
    return new WebhookResponse(
        problem.status(),
        problem.label(),
        "application/problem+json",
        fields,
        retryAfter,
        problem.followsValidSignature());
  }

  /** Returns whether the response says that the event is stored, by this or an earlier request. */
  public boolean isStored() {
    return status < 300 && !label.equals(HANDSHAKE);
  }

  public boolean isDuplicate() {
    return label.equals(DUPLICATE);
  }

  public byte[] json() {
    return fields.toString().getBytes(UTF_8);
  }
}
