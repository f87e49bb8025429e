package dev.hookline.gateway.http;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.http.BatchSplitter.Slice;
import dev.hookline.gateway.idempotency.ClaimOutcome;
import dev.hookline.gateway.idempotency.ClaimService;
import dev.hookline.gateway.idempotency.ClaimService.Claim;
import dev.hookline.gateway.idempotency.Transition;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one delivery: verify → identify → claim → publish → complete → respond. From the claim
 * on, each step runs in the thread that finished the previous step, so no step may block. Each
 * element of a batch is identified, claimed and published like a delivery.
 */
final class WebhookHandler {

  private static final Logger LOG = LoggerFactory.getLogger(WebhookHandler.class);

  private static final PublishOutcome TIMED_OUT =
      new PublishOutcome.Unknown("Kafka did not respond before the deadline");

  private final DeliveryValidator validator;
  private final RecordLimit recordLimit;
  private final ClaimService claims;
  private final EventPublisher publisher;
  private final Executor writers;
  private final GatewayMetrics metrics;
  private final MonthLimit months;
  private final BatchWindow batches = new BatchWindow();

  /**
   * The state that all records of one request share. {@code failed} lets a batch log only its first
   * failure. With a {@code refusal}, nothing is published, but a retry of stored events is still
   * answered as a duplicate.
   */
  private record Attempt(
      ClaimService claims,
      Deadline deadline,
      Optional<WebhookResponse> refusal,
      AtomicBoolean failed) {
    Attempt(ClaimService claims, Deadline deadline, Optional<WebhookResponse> refusal) {
      this(claims, deadline, refusal, new AtomicBoolean());
    }
  }

  WebhookHandler(
      DeliveryValidator validator,
      RecordLimit recordLimit,
      ClaimService claims,
      EventPublisher publisher,
      Executor writers,
      GatewayMetrics metrics,
      MonthLimit months) {
    this.months = months;
    this.validator = validator;
    this.recordLimit = recordLimit;
    this.claims = claims;
    this.publisher = publisher;
    this.writers = writers;
    this.metrics = metrics;
  }

  PendingResponse handle(Delivery delivery, InFlightLimiter.Permit permit, Deadline deadline) {
    return validator
        .answerUnverifiedHandshake(delivery)
        .or(() -> validator.verify(delivery))
        .map(PendingResponse::of)
        .orElseGet(() -> handleVerified(delivery, permit, deadline));
  }

  /** Only these responses count as failures, so that a stranger cannot turn the status red. */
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
    } catch (RefusedDeliveryException e) {
      return PendingResponse.of(e.response());
    }
  }

  /** Makes all records before it publishes the first, so a refused batch stores nothing. */
  private PendingResponse handleBatch(
      CustomProvider provider, Delivery batch, InFlightLimiter.Permit permit, Deadline deadline)
      throws RefusedDeliveryException {
    List<Slice> slices =
        BatchSplitter.split(batch.body(), provider.description().each().orElseThrow());
    validator.admitBatch(batch, slices.size(), permit);
    List<WebhookRecord> records = new ArrayList<>();
    Map<EventIdentity, String> contentHashes = new HashMap<>();
    for (Slice slice : slices) {
      byte[] payload = slice.payload(batch.body());
      Identified identified = provider.identifyElement(batch.headers(), payload);
      WebhookRecord record = record(batch.withBody(payload), ContentType.JSON, identified);
      if (!recordLimit.fits(RecordCodec.encode(record))) {
        return tooLarge("at byte " + slice.start() + ", the element", record);
      }
      String earlierHash = contentHashes.putIfAbsent(record.identity(), record.contentHash());
      if (earlierHash == null || !repeats(record, earlierHash)) {
        records.add(record);
      }
    }
    // A large batch takes several checkpoints, and each should get only some of its months.
    records.sort(Comparator.comparing(record -> record.eventTime().orElse(Instant.EPOCH)));
    Optional<WebhookResponse> refusal = months.admit(batch.org(), records);
    Attempt attempt = new Attempt(claims.forBatches(), deadline, refusal);
    PendingResponse pending =
        batches.store(records, slices.size(), record -> claim(record, attempt), deadline);
    return onWriter(
        new PendingResponse(
            pending
                .response()
                .thenApply(result -> result.isStored() ? result : refusal.orElse(result)),
            pending.bodyReleased()),
        unreadableTimes(batch, records));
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
   * A clock that is behind makes a report's times look invalid, and its sender would not send it
   * again after a 400.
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
    Identification result = validator.provider(delivery).identify(delivery, contentType);
    if (result instanceof Identification.Unidentified unidentified) {
      return PendingResponse.of(
          WebhookResponse.problem(Problem.UNIDENTIFIED, unidentified.detail()));
    }
    if (result instanceof Identification.Handshake handshake) {
      return PendingResponse.of(WebhookResponse.handshake(handshake.field(), handshake.value()));
    }
    WebhookRecord record = record(delivery, contentType, (Identified) result);
    if (!recordLimit.fits(RecordCodec.encode(record))) {
      return tooLarge("the body", record);
    }
    Optional<WebhookResponse> refusal = months.admit(delivery.org(), List.of(record));
    return onWriter(
        claim(record, new Attempt(claims, deadline, refusal)),
        unreadableTimes(delivery, List.of(record)));
  }

  private PendingResponse tooLarge(String subject, WebhookRecord record) {
    String detail =
        "%s of %d bytes and its metadata exceed Kafka's limit of %s; send less, or raise kafka.maxRecordSize"
            .formatted(subject, record.body().length, recordLimit.max());
    return PendingResponse.of(WebhookResponse.problem(Problem.TOO_LARGE, detail));
  }

  /** Writing to a sender may block, so it has threads of its own. */
  private PendingResponse onWriter(PendingResponse pending, long unreadableTimes) {
    return new PendingResponse(
        pending
            .response()
            .thenApply(response -> response.withUnreadableTimes(unreadableTimes))
            .whenCompleteAsync((response, error) -> {}, writers),
        pending.bodyReleased());
  }

  private PendingResponse claim(WebhookRecord record, Attempt attempt) {
    CompletableFuture<PendingResponse> claimed =
        attempt
            .claims()
            .claim(
                record.identity(),
                attempt.deadline().remaining().dividedBy(4)) // Kafka needs the rest
            .thenApply(claim -> publishUnlessDuplicate(record, claim, attempt));
    return new PendingResponse(
        claimed.thenCompose(PendingResponse::response),
        claimed.thenCompose(PendingResponse::bodyReleased));
  }

  private PendingResponse publishUnlessDuplicate(
      WebhookRecord record, Claim claim, Attempt attempt) {
    metrics.recordClaim(claim.outcome());
    // A pending claim changes no response: both requests go on, and the job drops the second.
    // The first request may still fail, so the second cannot rely on it.
    boolean isDuplicate =
        claim.outcome() instanceof ClaimOutcome.AlreadyPublished published
            && repeats(record, published.contentHash());
    if (isDuplicate) {
      return PendingResponse.of(WebhookResponse.duplicate(record.identity()));
    }
    if (attempt.refusal().isPresent()) {
      var unused = claim.release();
      return PendingResponse.of(attempt.refusal().get());
    }
    return publish(record, claim, attempt);
  }

  /** Returns whether a record with a known identity is a duplicate, and not a conflict. */
  private static boolean repeats(WebhookRecord record, String earlierHash) {
    return record.retriesDiffer() || earlierHash.equals(record.contentHash());
  }

  private PendingResponse publish(WebhookRecord record, Claim claim, Attempt attempt) {
    CompletableFuture<PublishOutcome> published =
        publisher.publish(record, attempt.deadline().remaining());
    EventIdentity identity = record.identity();
    String contentHash = record.contentHash();
    CompletableFuture<WebhookResponse> response =
        attempt
            .deadline()
            .limit(published, TIMED_OUT)
            .thenCompose(outcome -> respond(identity, contentHash, claim, outcome, attempt));
    CompletableFuture<Void> bodyReleased =
        published.thenAcceptBoth(
            response, (outcome, sent) -> confirmLate(contentHash, claim, outcome, sent));
    return new PendingResponse(response, bodyReleased);
  }

  private CompletableFuture<WebhookResponse> respond(
      EventIdentity identity,
      String contentHash,
      Claim claim,
      PublishOutcome outcome,
      Attempt attempt) {
    metrics.recordPublish(outcome);
    if (outcome.isStored()) {
      return attempt
          .deadline()
          .limit(claim.complete(contentHash), Transition.UNAVAILABLE)
          .thenApply(done -> WebhookResponse.accepted(identity));
    }
    String state = outcome instanceof PublishOutcome.Failed ? "not stored" : "not confirmed";
    if (!attempt.failed().getAndSet(true)) {
      LOG.warn("{} is {}: {}; responded 503", identity, state, outcome.reason());
    }
    String detail = "the event is " + state + " by Kafka; send it again";
    return attempt
        .deadline()
        .limit(claim.release(), Transition.UNAVAILABLE)
        .thenApply(released -> WebhookResponse.notConfirmed(identity, detail));
  }

  /** Completes the claim if Kafka confirmed after the deadline. The sender received 503 then. */
  private static void confirmLate(
      String contentHash, Claim claim, PublishOutcome outcome, WebhookResponse sent) {
    if (outcome.isStored() && !sent.isStored()) {
      var unused = claim.complete(contentHash);
    }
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
        delivery.body(),
        identified.eventTime(),
        identified.retriesDiffer());
  }
}
