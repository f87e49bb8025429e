package dev.hookline.gateway.http;

import dev.hookline.config.HashKeyStore;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.Authenticator.Source;
import dev.hookline.gateway.claim.ClaimOutcome;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimService.Claim;
import dev.hookline.gateway.limit.Deadline;
import dev.hookline.gateway.limit.InFlightLimiter.Permit;
import dev.hookline.gateway.limit.MonthLimit;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.parse.DeliveryParser;
import dev.hookline.gateway.parse.Submission;
import dev.hookline.gateway.publish.BatchWindow;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a delivery from its body to its response. From the claim onwards, each step runs in the
 * thread that finished the previous one, so no step may block. A batch has a single claim, but one
 * Kafka record per element.
 */
public final class WebhookHandler {

  private static final Logger LOG = LoggerFactory.getLogger(WebhookHandler.class);

  private static final PublishOutcome TIMED_OUT =
      new PublishOutcome.Unknown("Kafka did not respond before the deadline");

  private final Authenticator authenticator;
  private final DeliveryParser parser;
  private final ClaimService claims;
  private final EventPublisher publisher;
  private final GatewayMetrics metrics;
  private final MonthLimit months;
  private final BatchWindow batches = new BatchWindow();

  /**
   * The pending result of handling a delivery.
   *
   * @param response completes within the deadline
   * @param bodyReleased completes when nothing references the body any more, possibly after the
   *     response
   */
  public record PendingResponse(
      CompletableFuture<WebhookResponse> response, CompletableFuture<Void> bodyReleased) {

    static PendingResponse of(WebhookResponse response) {
      return new PendingResponse(
          CompletableFuture.completedFuture(response), CompletableFuture.completedFuture(null));
    }
  }

  public WebhookHandler(
      Authenticator authenticator,
      RecordLimit recordLimit,
      ClaimService claims,
      EventPublisher publisher,
      GatewayMetrics metrics,
      MonthLimit months) {
    this.months = months;
    this.authenticator = authenticator;
    this.parser =
        new DeliveryParser(recordLimit, metrics::hasClockError, HashKeyStore.of(System.getenv()));
    this.claims = claims;
    this.publisher = publisher;
    this.metrics = metrics;
  }

  public PendingResponse handle(Delivery delivery, Permit permit, Deadline deadline) {
    // A stranger must not be able to make the status report a failure.
    boolean isAuthenticated = false;
    try {
      Source source = authenticator.authenticate(delivery);
      isAuthenticated = true;
      Submission submission = parser.parse(source, delivery, permit);
      Optional<EarlyResponse> tooManyMonths = admitMonths(delivery, submission);
      CompletableFuture<PendingResponse> claimed =
          claims
              .claim(
                  submission.identity(), deadline.remaining().dividedBy(4)) // the rest is Kafka's
              .thenApply(claim -> publishIfNew(submission, claim, tooManyMonths, deadline));
      return new PendingResponse(
          claimed
              .thenCompose(PendingResponse::response)
              .exceptionally(WebhookHandler::responseTo)
              .whenComplete((response, _) -> record(delivery, response)),
          claimed.thenCompose(PendingResponse::bodyReleased));
    } catch (EarlyResponse | RuntimeException e) {
      WebhookResponse response = responseTo(e);
      if (isAuthenticated) {
        record(delivery, response);
      } else {
        // The rate limit applies only after the signature.
        metrics.refusalLog.record(delivery, response, response.status() == 429);
      }
      return PendingResponse.of(response);
    }
  }

  private void record(Delivery delivery, WebhookResponse response) {
    metrics.failures.record(response);
    metrics.availability.record(delivery, response);
    metrics.refusalLog.record(delivery, response, /* isSigned= */ true);
  }

  /**
   * Applies the month limit, but holds its refusal back, because a duplicate still gets its 200.
   */
  private Optional<EarlyResponse> admitMonths(Delivery delivery, Submission submission) {
    try {
      months.admit(delivery.org(), submission.times(), delivery.receivedAt());
      return Optional.empty();
    } catch (EarlyResponse e) {
      return Optional.of(e);
    }
  }

  /**
   * Only a completed claim makes a duplicate. A pending claim belongs to a request that may still
   * fail, so this request publishes too, and the job drops the second record.
   */
  private PendingResponse publishIfNew(
      Submission submission, Claim claim, Optional<EarlyResponse> refusal, Deadline deadline) {
    metrics.recordClaim(claim.outcome());
    if (claim.outcome() instanceof ClaimOutcome.AlreadyPublished published
        && submission.repeats(published.contentHash())) {
      return PendingResponse.of(submission.duplicate());
    }
    if (refusal.isPresent()) {
      var unused = claim.release();
      return PendingResponse.of(refusal.get().response());
    }
    return respond(submission, claim, publish(submission, deadline), deadline);
  }

  private CompletableFuture<PublishOutcome> publish(Submission submission, Deadline deadline) {
    Function<WebhookRecord, CompletableFuture<PublishOutcome>> publish =
        record ->
            publisher
                .publish(record, deadline.remaining())
                .whenComplete((outcome, never) -> metrics.recordPublish(outcome));
    return submission.records().size() == 1
        ? publish.apply(submission.records().get(0))
        : batches.publish(submission.identity().org(), submission.records(), publish, deadline);
  }

  /** Responds by the deadline. If the event is stored after it, the claim is still completed. */
  private PendingResponse respond(
      Submission submission,
      Claim claim,
      CompletableFuture<PublishOutcome> published,
      Deadline deadline) {
    CompletableFuture<WebhookResponse> response =
        deadline
            .limit(published, TIMED_OUT)
            .thenCompose(outcome -> endClaim(submission, claim, outcome, deadline));
    return new PendingResponse(
        response,
        published.thenAcceptBoth(
            response,
            (outcome, sent) -> {
              if (outcome.isStored() && !sent.isStored()) {
                var unused = claim.complete(submission.fingerprint());
              }
            }));
  }

  private CompletableFuture<WebhookResponse> endClaim(
      Submission submission, Claim claim, PublishOutcome outcome, Deadline deadline) {
    if (outcome.isStored()) {
      return deadline
          .limit(claim.complete(submission.fingerprint()), null)
          .thenApply(done -> submission.accepted());
    }
    String state = outcome instanceof PublishOutcome.Failed ? "not stored" : "not confirmed";
    LOG.warn("{} is {}: {}; responded 503", submission.identity(), state, outcome.reason());
    metrics.failures.recordCause(outcome.reason());
    return deadline.limit(claim.release(), null).thenApply(released -> submission.notStored(state));
  }

  /** Returns the response of an {@link EarlyResponse}, and 503 for any other exception. */
  static WebhookResponse responseTo(Throwable error) {
    if ((error instanceof CompletionException ? error.getCause() : error)
        instanceof EarlyResponse early) {
      return early.response();
    }
    LOG.error("failed to handle a delivery", error);
    return WebhookResponse.internalError();
  }
}
