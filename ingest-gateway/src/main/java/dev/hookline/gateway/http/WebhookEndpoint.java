package dev.hookline.gateway.http;

import dev.hookline.provider.Delivery;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.RequestHeaders;
import io.javalin.http.Context;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the request, enforces its limits and writes the response. */
final class WebhookEndpoint {

  static final String PATH = "/webhooks/{source}/{org}";

  private static final Logger LOG = LoggerFactory.getLogger(WebhookEndpoint.class);

  /** The part of the deadline that is reserved for publishing. */
  private static final Duration RESERVED_FOR_PUBLISHING = Duration.ofSeconds(2);

  private final DeliveryValidator validator;
  private final WebhookHandler handler;
  private final InFlightBytes bytes;
  private final InFlightRequests requests;
  private final Duration requestTimeout;
  private final Clock clock;
  private final ScheduledExecutorService timer;
  private final GatewayMetrics metrics;

  WebhookEndpoint(
      DeliveryValidator validator,
      WebhookHandler handler,
      RequestLimits limits,
      Clock clock,
      ScheduledExecutorService timer,
      GatewayMetrics metrics) {
    this.validator = validator;
    this.handler = handler;
    this.bytes = limits.bytes();
    this.requests = limits.requests();
    this.requestTimeout = limits.requestTimeout();
    this.clock = clock;
    this.timer = timer;
    this.metrics = metrics;
  }

  /** The limits of one gateway. */
  record RequestLimits(InFlightBytes bytes, InFlightRequests requests, Duration requestTimeout) {}

  void handle(Context context) {
    Deadline deadline = Deadline.in(requestTimeout);
    Instant receivedAt = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    boolean entered = requests.tryEnter();
    context.future(
        () -> {
          if (entered) {
            context.req().getAsyncContext().addListener(new ExitWhenComplete(requests));
          }
          return process(context, entered, deadline, receivedAt)
              .exceptionally(WebhookEndpoint::internalError)
              .thenAccept(response -> write(context, response, receivedAt, deadline));
        });
  }

  private CompletableFuture<WebhookResponse> process(
      Context context, boolean entered, Deadline deadline, Instant receivedAt) {

    InFlightBytes.Reservation memory = bytes.open();
    String source = context.pathParam("source");
    String org = context.pathParam("org");
    RequestHeaders headers = name -> Optional.ofNullable(context.header(name));
    try {
      if (!entered) {
        String cause =
            requests.isDraining() ? "the gateway is stopping" : "too many requests are in flight";
        return reject(
            context, memory, WebhookResponse.problem(Problem.BUSY, cause + "; send again later"));
      }
      Optional<WebhookResponse> rejection =
          validator
              .validateHeaders(source, org, headers, receivedAt)
              .or(() -> BodyReader.tooLarge(context.req()));
      if (rejection.isPresent()) {
        return reject(context, memory, rejection.get());
      }
      return BodyReader.read(
              context.req(), memory, timer, deadline.remaining().minus(RESERVED_FOR_PUBLISHING))
          .thenCompose(
              read ->
                  read.match(
                      complete ->
                          dispatch(
                              new Delivery(org, source, headers, complete.bytes(), receivedAt),
                              deadline,
                              memory),
                      rejected -> CompletableFuture.completedFuture(rejected.response())));
    } catch (IOException e) {
      memory.close();
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<WebhookResponse> dispatch(
      Delivery delivery, Deadline deadline, InFlightBytes.Reservation memory) {
    PendingResponse pending;
    try {
      pending = handler.handle(delivery, deadline);
    } catch (RuntimeException e) {
      memory.close();
      throw e;
    }
    var unused = pending.bodyReleased().whenComplete((nothing, error) -> memory.close());
    return pending
        .response()
        .whenComplete(
            (response, error) -> {
              if (error == null && response.status() < 300) {
                metrics.recordStored(delivery.org(), delivery.source(), delivery.receivedAt());
              }
            });
  }

  /**
   * Rejects a request before its body is read. The body is then discarded, unless it is empty or
   * the sender waits for {@code 100-continue}.
   */
  private CompletableFuture<WebhookResponse> reject(
      Context context, InFlightBytes.Reservation memory, WebhookResponse response)
      throws IOException {
    if (context.header("Expect") != null || context.req().getContentLengthLong() == 0) {
      return CompletableFuture.completedFuture(response);
    }
    return BodyReader.discard(context.req(), memory, timer, response)
        .thenApply(read -> read.match(complete -> response, BodyReadResult.Rejected::response));
  }

  private void write(
      Context context, WebhookResponse response, Instant receivedAt, Deadline deadline) {
    context.status(response.status()).contentType(response.contentType()).result(response.json());
    response
        .retryAfter()
        .ifPresent(time -> context.header("Retry-After", Long.toString(time.toSeconds())));
    if (requests.isDraining()) {
      context.header("Connection", "close");
    }
    // Senders must not create new values of a metric's label.
    String source =
        Providers.find(context.pathParam("source")).map(Provider::name).orElse("unknown");
    metrics.recordResponse(source, response, requestTimeout.minus(deadline.remaining()));
    LOG.debug("received at {}, responded {} {}", receivedAt, response.status(), response.label());
  }

  private static WebhookResponse internalError(Throwable error) {
    LOG.error("failed to handle a delivery", error);
    return WebhookResponse.problem(Problem.INTERNAL, "internal error; send again later");
  }

  /** Counts a request as in flight until its response is written. */
  private record ExitWhenComplete(InFlightRequests requests) implements AsyncListener {
    @Override
    public void onComplete(AsyncEvent event) {
      requests.exit();
    }

    @Override
    public void onTimeout(AsyncEvent event) {
      // the gateway enforces its own deadline
    }

    @Override
    public void onError(AsyncEvent event) {
      // onComplete follows
    }

    @Override
    public void onStartAsync(AsyncEvent event) {
      // asynchronous mode starts only once
    }
  }
}
