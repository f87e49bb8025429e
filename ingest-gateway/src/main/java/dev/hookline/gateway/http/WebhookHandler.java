package dev.hookline.gateway.http;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.idempotency.Claims;
import dev.hookline.gateway.idempotency.Claims.Claim;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification.Identified;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one delivery: verify → identify → claim → publish → complete → answer. From the claim on,
 * each step runs in the thread that finished the one before, so none may block.
 */
final class WebhookHandler {

  private static final Logger LOG = LoggerFactory.getLogger(WebhookHandler.class);

  private static final PublishOutcome TOO_LATE =
      new PublishOutcome.Unknown("no answer from Kafka within the deadline");

  private final DeliveryCheck check;
  private final InFlightBytes inFlightBytes;
  private final Claims claims;
  private final EventPublisher publisher;
  private final Executor writers;
  private final GatewayMetrics metrics;

  WebhookHandler(
      DeliveryCheck check,
      InFlightBytes inFlightBytes,
      Claims claims,
      EventPublisher publisher,
      Executor writers,
      GatewayMetrics metrics) {
    this.check = check;
    this.inFlightBytes = inFlightBytes;
    this.claims = claims;
    this.publisher = publisher;
    this.writers = writers;
    this.metrics = metrics;
  }

  Handling handle(Delivery delivery, Deadline deadline) {
    try (InFlightBytes.Reservation copies = inFlightBytes.open()) {
      return check
          .verify(delivery)
          .or(() -> check.mediaType(delivery))
          .or(() -> check.room(delivery, copies))
          .or(() -> check.wellFormed(delivery))
          .map(Handling::of)
          .orElseGet(() -> identify(delivery, deadline));
    }
  }

  private Handling identify(Delivery delivery, Deadline deadline) {
    ContentType contentType = check.contentType(delivery).orElseThrow();
    return check
        .provider(delivery)
        .identify(delivery, contentType)
        .match(
            identified -> claim(record(delivery, contentType, identified), deadline),
            other -> Handling.of(Answer.problem(Problem.UNIDENTIFIED, other.detail())));
  }

  private Handling claim(WebhookRecord record, Deadline deadline) {
    CompletableFuture<Handling> claimed =
        claims.claim(record.identity()).thenApply(claim -> decide(record, claim, deadline));
    return new Handling(
        // Writing to a sender may block, so it has threads of its own.
        claimed.thenCompose(Handling::answer).whenCompleteAsync((answer, error) -> {}, writers),
        claimed.thenCompose(Handling::bodyReleased));
  }

  private Handling decide(WebhookRecord record, Claim claim, Deadline deadline) {
    metrics.claimed(claim.outcome());
    return claim
        .outcome()
        .match(
            acquired -> publish(record, claim, deadline),
            // The other attempt may still fail. If both succeed, the job drops the duplicate.
            inFlight -> publish(record, claim, deadline),
            published ->
                published.contentHash().equals(record.contentHash())
                    ? Handling.of(Answer.duplicate(record.identity()))
                    : publish(record, claim, deadline),
            unavailable -> publish(record, claim, deadline));
  }

  private Handling publish(WebhookRecord record, Claim claim, Deadline deadline) {
    CompletableFuture<PublishOutcome> published = publisher.publish(record, deadline.remaining());
    EventIdentity identity = record.identity();
    String contentHash = record.contentHash();
    CompletableFuture<Answer> answer =
        published
            .copy()
            .completeOnTimeout(TOO_LATE, deadline.remaining().toNanos(), TimeUnit.NANOSECONDS)
            .thenCompose(outcome -> settle(identity, contentHash, claim, outcome));
    CompletableFuture<Void> end =
        published.thenAcceptBoth(
            answer, (outcome, given) -> confirmLate(contentHash, claim, outcome, given));
    return new Handling(answer, end);
  }

  private CompletableFuture<Answer> settle(
      EventIdentity identity, String contentHash, Claim claim, PublishOutcome outcome) {
    metrics.published(outcome);
    if (outcome.isStored()) {
      return claim.complete(contentHash).thenApply(done -> Answer.accepted(identity));
    }
    String state = outcome instanceof PublishOutcome.Failed ? "not stored" : "not confirmed";
    return notConfirmed(identity, claim, state, outcome.reason());
  }

  /** Completes the claim if Kafka confirmed after the deadline. The sender received 503 then. */
  private static void confirmLate(
      String contentHash, Claim claim, PublishOutcome outcome, Answer given) {
    if (outcome.isStored() && given.status() != Answer.ACCEPTED) {
      var unused = claim.complete(contentHash);
    }
  }

  private static CompletableFuture<Answer> notConfirmed(
      EventIdentity identity, Claim claim, String state, String reason) {

    LOG.warn("{} is {}: {}; answered 503", identity, state, reason);
    return claim
        .release()
        .thenApply(
            released ->
                Answer.notConfirmed(
                    identity, "the event is " + state + " by Kafka; send it again"));
  }

  private static WebhookRecord record(
      Delivery delivery, ContentType contentType, Identified identified) {
    return new WebhookRecord(
        new EventIdentity(delivery.org(), delivery.source(), identified.eventId()),
        identified.hookId(),
        identified.deliveryId(),
        identified.eventType(),
        contentType,
        delivery.receivedAt(),
        ContentHash.of(delivery.body()),
        delivery.body());
  }
}
