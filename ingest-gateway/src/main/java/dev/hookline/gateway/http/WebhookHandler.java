package dev.hookline.gateway.http;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.HandshakeResponder;
import dev.hookline.gateway.claim.ClaimOutcome;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimService.Claim;
import dev.hookline.gateway.claim.Transition;
import dev.hookline.gateway.limit.Deadline;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.limit.MonthLimit;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.metrics.RecentFailures;
import dev.hookline.gateway.parse.BatchSplitter;
import dev.hookline.gateway.parse.BatchSplitter.Slice;
import dev.hookline.gateway.parse.BodyDecoder;
import dev.hookline.gateway.parse.DeliveryParser;
import dev.hookline.gateway.parse.Submission;
import dev.hookline.gateway.publish.BatchWindow;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.PendingResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.Provider;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one delivery: verifies the signature, identifies the event, claims it, publishes it,
 * completes the claim, and responds. From the claim onwards, each step runs in the thread that
 * finished the previous one, so no step may block. A batch has a single claim, but one Kafka record
 * per element.
 */
public final class WebhookHandler {

  private static final Logger LOG = LoggerFactory.getLogger(WebhookHandler.class);

  private static final PublishOutcome TIMED_OUT =
      new PublishOutcome.Unknown("Kafka did not respond before the deadline");

  private final Authenticator validator;
  private final DeliveryParser submissions;
  private final ClaimService claims;
  private final EventPublisher publisher;
  private final Executor writers;
  private final GatewayMetrics metrics;
  private final MonthLimit months;
  private final BatchWindow batches = new BatchWindow();

  public WebhookHandler(
      Authenticator validator,
      RecordLimit recordLimit,
      ClaimService claims,
      EventPublisher publisher,
      Executor writers,
      GatewayMetrics metrics,
      MonthLimit months) {
    this.months = months;
    this.validator = validator;
    this.submissions = new DeliveryParser(recordLimit);
    this.claims = claims;
    this.publisher = publisher;
    this.writers = writers;
    this.metrics = metrics;
  }

  public PendingResponse handle(
      Delivery delivery, InFlightLimiter.Permit permit, Deadline deadline) {
    return validator
        .answerUnverifiedHandshake(delivery)
        .or(() -> validator.verify(delivery))
        .map(PendingResponse::of)
        .orElseGet(() -> handleVerified(delivery, permit, deadline));
  }

  /**
   * Handles a delivery whose signature is valid. Only these deliveries are counted in {@link
   * RecentFailures}, so that an unauthenticated client cannot make the status report a failure.
   */
  private PendingResponse handleVerified(
      Delivery delivery, InFlightLimiter.Permit permit, Deadline deadline) {
    PendingResponse pending;
    try {
      pending =
          validator
              .validateMediaType(delivery)
              .map(PendingResponse::of)
              .orElseGet(() -> decode(delivery, permit, deadline));
    } catch (RuntimeException e) {
      metrics.failures.record(WebhookResponse.internalError());
      throw e;
    }
    return new PendingResponse(
        pending
            .response()
            .whenComplete(
                (response, error) ->
                    metrics.failures.record(
                        error == null ? response : WebhookResponse.internalError())),
        pending.bodyReleased());
  }

  private PendingResponse decode(
      Delivery received, InFlightLimiter.Permit permit, Deadline deadline) {
    if (!CustomSources.isCustom(received.source())) {
      return handleEvent(received, permit, deadline);
    }
    CustomProvider provider =
        validator.customProvider(received.org(), received.source()).orElseThrow();
    try {
      Delivery delivery = BodyDecoder.decode(provider, received, permit);
      Optional<WebhookResponse> handshake =
          HandshakeResponder.answerZoom(
              provider, delivery.body(), () -> validator.secret(received));
      if (handshake.isPresent()) {
        return PendingResponse.of(handshake.get());
      }
      return provider.description().each().isPresent()
          ? handleBatch(provider, delivery, permit, deadline)
          : handleEvent(delivery, permit, deadline);
    } catch (EarlyResponse e) {
      return PendingResponse.of(e.response());
    }
  }

  private PendingResponse handleBatch(
      CustomProvider provider, Delivery batch, InFlightLimiter.Permit permit, Deadline deadline)
      throws EarlyResponse {
    List<Slice> slices =
        BatchSplitter.split(batch.body(), provider.description().each().orElseThrow());
    validator.admitBatch(batch, slices.size(), permit);
    return submit(batch, submissions.ofBatch(provider, batch, slices), deadline);
  }

  private long unreadableTimes(Delivery delivery, List<WebhookRecord> records) {
    return validator
        .customProvider(delivery.org(), delivery.source())
        .flatMap(provider -> provider.description().time())
        .map(time -> records.stream().filter(record -> record.eventTime().isEmpty()).count())
        .orElse(0L);
  }

  private PendingResponse handleEvent(
      Delivery delivery, InFlightLimiter.Permit permit, Deadline deadline) {
    return validator
        .validateBody(delivery)
        .map(this::retryIfClockIsWrong)
        .or(() -> validator.reserveBuffer(delivery, permit))
        .or(() -> validator.validateJson(delivery))
        .or(() -> validator.validateTimestamp(delivery))
        .map(PendingResponse::of)
        .orElseGet(() -> identify(delivery, deadline));
  }

  /**
   * Replaces the 400 for an invalid report with a 503 while the gateway's clock may be wrong. A
   * clock that is behind makes the times in a valid report look invalid, and the sender would not
   * retry after a 400.
   */
  private WebhookResponse retryIfClockIsWrong(WebhookResponse invalidReport) {
    return metrics.hasClockError()
        ? WebhookResponse.problem(
            Problem.NOT_CONFIRMED,
            "the report's times cannot be checked, because the gateway's clock differs from Kafka's; send it again")
        : invalidReport;
  }

  private PendingResponse identify(Delivery delivery, Deadline deadline) {
    ContentType contentType = validator.contentType(delivery).orElseThrow();
    Provider provider = validator.provider(delivery);
    Identification result = provider.identify(delivery, contentType);
    if (result instanceof Identification.Unidentified unidentified) {
      return PendingResponse.of(
          WebhookResponse.problem(Problem.UNIDENTIFIED, unidentified.detail()));
    }
    if (result instanceof Identification.Handshake handshake) {
      return PendingResponse.of(WebhookResponse.handshake(handshake.field(), handshake.value()));
    }
    try {
      Submission event = submissions.ofEvent(provider, delivery, contentType, (Identified) result);
      return submit(delivery, event, deadline);
    } catch (EarlyResponse e) {
      return PendingResponse.of(e.response());
    }
  }

  private PendingResponse submit(Delivery delivery, Submission submission, Deadline deadline) {
    Optional<WebhookResponse> refusal = months.admit(delivery.org(), submission.records());
    long unreadableTimes = unreadableTimes(delivery, submission.records());
    long missingIds =
        submission.records().stream()
            .filter(record -> record.deliveryId().equals(CustomSources.MISSING_ID))
            .count();
    CompletableFuture<PendingResponse> claimed =
        claims
            .claim(submission.identity(), deadline.remaining().dividedBy(4)) // leave time for Kafka
            .thenApply(claim -> publishUnlessDuplicate(submission, claim, refusal, deadline));
    return new PendingResponse(
        claimed
            .thenCompose(PendingResponse::response)
            .thenApply(
                response ->
                    response
                        .withWarning("unreadable_times", unreadableTimes)
                        .withWarning("missing_ids", missingIds))
            // Writing the response may block, so it runs on a separate thread pool.
            .whenCompleteAsync((response, error) -> {}, writers),
        claimed.thenCompose(PendingResponse::bodyReleased));
  }

  /**
   * Publishes the submission unless it is a duplicate. If a {@code refusal} is given, nothing is
   * published and the refusal is returned, except that a duplicate still gets its 200.
   */
  private PendingResponse publishUnlessDuplicate(
      Submission submission, Claim claim, Optional<WebhookResponse> refusal, Deadline deadline) {
    metrics.recordClaim(claim.outcome());
    // Only a completed claim makes this a duplicate. A pending claim belongs to a request that may
    // still fail, so this request publishes too, and the job drops the second record.
    if (claim.outcome() instanceof ClaimOutcome.AlreadyPublished published
        && submission.repeats(published.contentHash())) {
      return PendingResponse.of(submission.duplicate());
    }
    if (refusal.isPresent()) {
      var unused = claim.release();
      return PendingResponse.of(refusal.get());
    }
    CompletableFuture<PublishOutcome> published =
        submission.records().size() == 1
            ? publish(submission.records().get(0), deadline)
            : batches.publish(
                submission.identity().org(),
                submission.records(),
                record -> publish(record, deadline),
                deadline);
    CompletableFuture<WebhookResponse> response =
        deadline
            .limit(published, TIMED_OUT)
            .thenCompose(outcome -> respond(submission, claim, outcome, deadline));
    return new PendingResponse(
        response,
        published.thenAcceptBoth(
            response, (outcome, sent) -> confirmLate(submission, claim, outcome, sent)));
  }

  private CompletableFuture<PublishOutcome> publish(WebhookRecord record, Deadline deadline) {
    return publisher
        .publish(record, deadline.remaining())
        .whenComplete((outcome, never) -> metrics.recordPublish(outcome));
  }

  private CompletableFuture<WebhookResponse> respond(
      Submission submission, Claim claim, PublishOutcome outcome, Deadline deadline) {
    if (outcome.isStored()) {
      return deadline
          .limit(claim.complete(submission.fingerprint()), Transition.UNAVAILABLE)
          .thenApply(done -> submission.accepted());
    }
    String state = outcome instanceof PublishOutcome.Failed ? "not stored" : "not confirmed";
    LOG.warn("{} is {}: {}; responded 503", submission.identity(), state, outcome.reason());
    metrics.failures.recordCause(outcome.reason());
    return deadline
        .limit(claim.release(), Transition.UNAVAILABLE)
        .thenApply(released -> submission.notStored(state));
  }

  /**
   * Completes the claim if the event was stored after the deadline, when the sender had already
   * been given a 503.
   */
  private static void confirmLate(
      Submission submission, Claim claim, PublishOutcome outcome, WebhookResponse sent) {
    if (outcome.isStored() && !sent.isStored()) {
      var unused = claim.complete(submission.fingerprint());
    }
  }
}
