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
  private static final Duration LEFT_FOR_PUBLISHING = Duration.ofSeconds(2);

  private final DeliveryCheck check;
  private final WebhookHandler handler;
  private final InFlightBytes bytes;
  private final InFlightRequests requests;
  private final Duration deadline;
  private final Clock clock;
  private final ScheduledExecutorService timer;
  private final GatewayMetrics metrics;

  WebhookEndpoint(
      DeliveryCheck check,
      WebhookHandler handler,
      Bounds bounds,
      Clock clock,
      ScheduledExecutorService timer,
      GatewayMetrics metrics) {
    this.check = check;
    this.handler = handler;
    this.bytes = bounds.bytes();
    this.requests = bounds.requests();
    this.deadline = bounds.deadline();
    this.clock = clock;
    this.timer = timer;
    this.metrics = metrics;
  }

  /** The limits of one gateway. */
  record Bounds(InFlightBytes bytes, InFlightRequests requests, Duration deadline) {}

  void handle(Context context) {
    Deadline limit = Deadline.in(deadline);
    Instant receivedAt = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    boolean entered = requests.enter();
    context.future(
        () -> {
          if (entered) {
            context.req().getAsyncContext().addListener(new ExitWhenComplete(requests));
          }
          return answer(context, entered, limit, receivedAt)
              .exceptionally(WebhookEndpoint::internal)
              .thenAccept(answer -> write(context, answer, receivedAt, limit));
        });
  }

  private CompletableFuture<Answer> answer(
      Context context, boolean entered, Deadline limit, Instant receivedAt) {

    InFlightBytes.Reservation memory = bytes.open();
    String source = context.pathParam("source");
    String org = context.pathParam("org");
    RequestHeaders headers = name -> Optional.ofNullable(context.header(name));
    try {
      if (!entered) {
        String cause =
            requests.isDraining() ? "the gateway is stopping" : "too many requests are in flight";
        return refuse(context, memory, Answer.problem(Problem.BUSY, cause + "; send again later"));
      }
      Optional<Answer> refusal =
          check
              .beforeReading(source, org, headers, receivedAt)
              .or(() -> BodyReader.tooLarge(context.req()));
      if (refusal.isPresent()) {
        return refuse(context, memory, refusal.get());
      }
      return BodyReader.read(
              context.req(), memory, timer, limit.remaining().minus(LEFT_FOR_PUBLISHING))
          .thenCompose(
              read ->
                  read.match(
                      whole ->
                          handled(
                              new Delivery(org, source, headers, whole.bytes(), receivedAt),
                              limit,
                              memory),
                      refused -> CompletableFuture.completedFuture(refused.answer())));
    } catch (IOException e) {
      memory.close();
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<Answer> handled(
      Delivery delivery, Deadline limit, InFlightBytes.Reservation memory) {
    Handling handling;
    try {
      handling = handler.handle(delivery, limit);
    } catch (RuntimeException e) {
      memory.close();
      throw e;
    }
    var unused = handling.bodyReleased().whenComplete((nothing, error) -> memory.close());
    return handling
        .answer()
        .whenComplete(
            (answer, error) -> {
              if (error == null && answer.status() < 300) {
                metrics.stored(delivery.org(), delivery.source(), delivery.receivedAt());
              }
            });
  }

  /**
   * Refuses a request before its body is read. The body is then discarded, unless it is empty or
   * the sender waits for {@code 100-continue}.
   */
  private CompletableFuture<Answer> refuse(
      Context context, InFlightBytes.Reservation memory, Answer answer) throws IOException {
    if (context.header("Expect") != null || context.req().getContentLengthLong() == 0) {
      return CompletableFuture.completedFuture(answer);
    }
    return BodyReader.discard(context.req(), memory, timer, answer)
        .thenApply(read -> read.match(whole -> answer, ReadBody.Refused::answer));
  }

  private void write(Context context, Answer answer, Instant receivedAt, Deadline limit) {
    context.status(answer.status()).contentType(answer.contentType()).result(answer.json());
    answer
        .retryAfter()
        .ifPresent(time -> context.header("Retry-After", Long.toString(time.toSeconds())));
    if (requests.isDraining()) {
      context.header("Connection", "close");
    }
    // Senders must not create new values of a metric's label.
    String source =
        Providers.find(context.pathParam("source")).map(Provider::name).orElse("unknown");
    metrics.answered(source, answer, deadline.minus(limit.remaining()));
    LOG.debug("received at {}, answered {} {}", receivedAt, answer.status(), answer.label());
  }

  private static Answer internal(Throwable error) {
    LOG.error("failed to handle a delivery", error);
    return Answer.problem(Problem.INTERNAL, "internal error; send again later");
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
