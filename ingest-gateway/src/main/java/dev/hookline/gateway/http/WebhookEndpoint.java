package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.HandshakeResponder;
import dev.hookline.gateway.limit.Deadline;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.limit.InFlightLimiter.Permit;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.respond.PendingResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Provider;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.custom.CustomSources;
import io.javalin.http.Context;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import java.io.IOException;
import java.net.URLDecoder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP entry point for a delivery: checks the headers, reads the body within the size and time
 * limits, passes it to {@link WebhookHandler}, and writes the response.
 */
public final class WebhookEndpoint {

  static final String PATH = "/webhooks/{source}/{org}";

  /**
   * The challenge for HTTP Basic authentication. Some senders, such as Amazon SNS, send their
   * password only after they have received it.
   */
  public static final String BASIC = "Basic realm=\"hookline\"";

  private static final Logger LOG = LoggerFactory.getLogger(WebhookEndpoint.class);

  /**
   * The part of the request timeout that is reserved for publishing, and that reading the body may
   * therefore not use.
   */
  private static final Duration RESERVED_FOR_PUBLISHING = Duration.ofSeconds(2);

  private final Authenticator validator;
  private final WebhookHandler handler;
  private final InFlightLimiter requests;
  private final Duration requestTimeout;
  private final Clock clock;
  private final ScheduledExecutorService timer;
  private final GatewayMetrics metrics;

  WebhookEndpoint(
      Authenticator validator,
      WebhookHandler handler,
      InFlightLimiter requests,
      Duration requestTimeout,
      Clock clock,
      ScheduledExecutorService timer,
      GatewayMetrics metrics) {
    this.validator = validator;
    this.handler = handler;
    this.requests = requests;
    this.requestTimeout = requestTimeout;
    this.clock = clock;
    this.timer = timer;
    this.metrics = metrics;
  }

  /**
   * Handles a delivery. The route must have an {@code org} path parameter.
   *
   * @param urlEventType the event type in the URL, or empty if the URL has none
   */
  void handle(Context context, String source, String urlEventType) {
    Deadline deadline = Deadline.in(requestTimeout);
    Instant receivedAt = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    context.future(
        () ->
            process(context, source, urlEventType, deadline, receivedAt)
                .exceptionally(WebhookEndpoint::internalError)
                .thenAccept(response -> write(context, source, response, receivedAt, deadline)));
  }

  /** Handles a delivery to a URL to which an SDK has appended a path. */
  void handleWithSuffix(Context context) {
    String source = context.pathParam("source");
    if (validator.acceptsPathSuffix(
        context.pathParam("org"), source, context.pathParam("suffix"))) {
      handle(context, source, "");
    } else {
      context.status(Problem.NOT_FOUND.status());
    }
  }

  /** Handles a GET or HEAD. */
  void handleProbe(Context context) {
    HandshakeResponder.answerProbe(context, validator, clock.instant());
  }

  public static RequestHeaders headers(Context context) {
    return new RequestHeaders() {
      @Override
      public Optional<String> first(String name) {
        return name.equals(QUERY_TOKEN)
            ? queryParameter(context, "token")
            : Optional.ofNullable(context.header(name));
      }

      @Override
      public List<String> names() {
        return Collections.list(context.req().getHeaderNames());
      }
    };
  }

  /**
   * Returns a decoded query parameter. A plus sign is not decoded to a space, because a token may
   * contain one. For a malformed value the result is empty, because an exception would write the
   * token to the log.
   */
  public static Optional<String> queryParameter(Context context, String name) {
    try {
      return Stream.ofNullable(context.queryString())
          .flatMap(query -> Stream.of(query.split("&")))
          .filter(parameter -> parameter.startsWith(name + "="))
          .findFirst()
          .map(parameter -> parameter.substring(name.length() + 1).replace("+", "%2B"))
          .map(value -> URLDecoder.decode(value, UTF_8));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Responds to a request that matches no route. Only a POST is counted as a refused delivery,
   * because probes use GET.
   */
  void handleUnrouted(Context context, Problem problem, String detail) {
    if (!"application/problem+json".equals(context.res().getContentType())) {
      WebhookResponse response = WebhookResponse.problem(problem, detail);
      context.contentType(response.contentType()).result(response.json());
      context.header("Connection", "close");
      if (context.req().getMethod().equals("POST")) {
        metrics.refusals.record("", "", response, clock.instant());
      }
    }
  }

  /**
   * Reads and handles a request. The headers are checked before a permit is taken, so a request
   * with invalid headers cannot evict another request.
   */
  private CompletableFuture<WebhookResponse> process(
      Context context, String source, String urlEventType, Deadline deadline, Instant receivedAt) {
    String org = context.pathParam("org");
    RequestHeaders headers = headers(context);
    int maxBodyBytes = validator.maxBodyBytes(source, org);
    try {
      if (requests.isDraining()) {
        return reject(
            context,
            WebhookResponse.problem(Problem.BUSY, "the gateway is stopping; send again later"));
      }
      Optional<WebhookResponse> rejection =
          validator
              .validateHeaders(source, org, headers, receivedAt)
              .filter(
                  any ->
                      !validator.mayBeHandshake(source, org, context.req().getContentLengthLong()))
              .or(() -> BodyReader.validateContentLength(context.req(), maxBodyBytes));
      Permit permit = rejection.isPresent() ? null : requests.tryEnter().orElse(null);
      if (permit == null) {
        return reject(context, rejection.orElseGet(WebhookResponse::busy));
      }
      context.req().getAsyncContext().addListener(new ExitWhenComplete(permit));
      Duration timeout = deadline.remaining().minus(RESERVED_FOR_PUBLISHING);
      return BodyReader.read(context.req(), permit, maxBodyBytes, timer, timeout)
          .thenCompose(
              body -> {
                if (body instanceof BodyReadResult.Rejected rejected) {
                  return CompletableFuture.completedFuture(rejected.response());
                }
                byte[] bytes = ((BodyReadResult.Complete) body).bytes();
                Delivery delivery =
                    new Delivery(org, source, headers, bytes, receivedAt, urlEventType);
                return dispatch(delivery, deadline, permit);
              });
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private CompletableFuture<WebhookResponse> dispatch(
      Delivery delivery, Deadline deadline, Permit permit) {
    PendingResponse pending;
    try {
      pending = handler.handle(delivery, permit, deadline);
    } catch (RuntimeException e) {
      permit.releaseAll();
      throw e;
    }
    var unused = pending.bodyReleased().whenComplete((nothing, error) -> permit.releaseAll());
    return pending
        .response()
        .whenComplete(
            (response, error) -> {
              if (error == null && response.isStored()) {
                metrics.recordStored(delivery.org(), delivery.source(), delivery.receivedAt());
              }
            });
  }

  /**
   * Rejects a request before its body is read. The body is read and discarded first, unless it is
   * empty or the sender is still waiting for {@code 100-continue}.
   */
  private CompletableFuture<WebhookResponse> reject(Context context, WebhookResponse response)
      throws IOException {
    if (context.header("Expect") != null || context.req().getContentLengthLong() == 0) {
      return CompletableFuture.completedFuture(response);
    }
    return BodyReader.discard(context.req(), timer, response).thenApply(discarded -> response);
  }

  private void write(
      Context context,
      String source,
      WebhookResponse response,
      Instant receivedAt,
      Deadline deadline) {
    context.status(response.status()).contentType(response.contentType()).result(response.json());
    response
        .retryAfter()
        .ifPresent(time -> context.header("Retry-After", Long.toString(time.toSeconds())));
    if (!response.keepAlive() || requests.isDraining()) {
      context.header("Connection", "close");
    }
    Optional<Provider> provider = validator.provider(context.pathParam("org"), source);
    if (response.status() == 401 && provider.filter(Provider::usesBearerToken).isPresent()) {
      context.header("WWW-Authenticate", CustomSources.isCustom(source) ? BASIC : "Bearer");
    }
    if (response.status() >= 400) {
      metrics.refusals.record(context.pathParam("org"), source, response, receivedAt);
    }
    // Only use configured names as the label, so that senders cannot create new time series.
    String label = provider.map(Provider::name).orElse("unknown");
    metrics.recordResponse(label, response, requestTimeout.minus(deadline.remaining()));
    LOG.debug("received at {}, responded {} {}", receivedAt, response.status(), response.label());
  }

  private static WebhookResponse internalError(Throwable error) {
    LOG.error("failed to handle a delivery", error);
    return WebhookResponse.internalError();
  }

  /** Counts a request as in flight until its response is written. */
  private record ExitWhenComplete(Permit permit) implements AsyncListener {
    @Override
    public void onComplete(AsyncEvent event) {
      permit.exit();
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
