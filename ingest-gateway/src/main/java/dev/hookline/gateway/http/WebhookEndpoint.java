package dev.hookline.gateway.http;

import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.OrganisationRegistry;
import dev.hookline.gateway.http.WebhookHandler.PendingResponse;
import dev.hookline.gateway.limit.Deadline;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.limit.InFlightLimiter.Permit;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Provider;
import dev.hookline.provider.api.ApiProvider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.Redaction;
import dev.hookline.provider.gitea.GiteaProvider;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.URIUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP entry point for a delivery: checks the headers, reads the body within the size and time
 * limits, passes it to {@link WebhookHandler}, and writes the response.
 *
 * <p>Jetty calls it in the selector's thread, which all connections share. A small delivery stays
 * there until it waits for its claim. Other deliveries, and the {@link OtherRoutes}, go to the
 * pool.
 */
final class WebhookEndpoint extends Handler.Wrapper {

  /**
   * The challenge for HTTP Basic authentication. Some senders, such as Amazon SNS, send their
   * password only after they have received it.
   */
  static final String BASIC = "Basic realm=\"hookline\"";

  private static final Logger LOG = LoggerFactory.getLogger(WebhookEndpoint.class);

  /**
   * The part of the request timeout that is reserved for publishing, and that reading the body may
   * therefore not use.
   */
  private static final Duration RESERVED_FOR_PUBLISHING = Duration.ofSeconds(2);

  /** A body of this size is verified and parsed in less than a millisecond. */
  private static final int MAX_QUICK_BYTES = 64 * 1024;

  private static final Pattern WEBHOOK = Pattern.compile("/webhooks/([^/]+)/([^/]+)(/.+?)?/?");
  private static final Pattern REPORT = Pattern.compile("/api/([^/]+)/([^/]+)s/?");

  private final OrganisationRegistry organisations;
  private final Authenticator authenticator;
  private final WebhookHandler handler;
  private final InFlightLimiter requests;
  private final Duration requestTimeout;
  private final Clock clock;
  private final GatewayMetrics metrics;

  WebhookEndpoint(
      OrganisationRegistry organisations,
      Authenticator authenticator,
      WebhookHandler handler,
      InFlightLimiter requests,
      Duration requestTimeout,
      Clock clock,
      GatewayMetrics metrics) {
    this.organisations = organisations;
    this.authenticator = authenticator;
    this.handler = handler;
    this.requests = requests;
    this.requestTimeout = requestTimeout;
    this.clock = clock;
    this.metrics = metrics;
  }

  @Override
  public InvocationType getInvocationType() {
    return InvocationType.NON_BLOCKING;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    Executor pool = request.getComponents().getExecutor();
    Optional<Exchange> exchange =
        route(request).map(unread -> new Exchange(request, response, callback, unread));
    if (exchange.isEmpty()) {
      pool.execute(() -> passOn(request, response, callback));
    } else if (isQuick(request, exchange.get().unread)) {
      exchange.get().start(/* isQuick= */ true);
    } else {
      pool.execute(() -> exchange.get().start(/* isQuick= */ false));
    }
    return true;
  }

  private void passOn(Request request, Response response, Callback callback) {
    try {
      if (!super.handle(request, response, callback)) {
        Response.writeError(request, response, callback, 404);
      }
    } catch (Exception e) {
      callback.failed(e);
    }
  }

  /** Returns the delivery without its body; empty for any other route. */
  private Optional<Delivery> route(Request request) {
    if (!request.getMethod().equals("POST")) {
      return Optional.empty();
    }
    String path = request.getHttpURI().getPath();
    Matcher webhook = WEBHOOK.matcher(path);
    if (webhook.matches()) {
      Delivery unread = unread(request, webhook.group(2), webhook.group(1), "");
      // An SDK may append a path of its own.
      String suffix = URIUtil.decodePath(webhook.group(3));
      return Optional.of(unread)
          .filter(
              _ ->
                  suffix == null
                      || provider(unread)
                          .filter(provider -> provider.description().pathSuffix().contains(suffix))
                          .isPresent());
    }
    Matcher report = REPORT.matcher(path);
    return report.matches() && ApiProvider.EVENT_TYPES.contains(report.group(2))
        ? Optional.of(unread(request, report.group(1), ApiProvider.NAME, report.group(2)))
        : Optional.empty();
  }

  private Delivery unread(Request request, String org, String source, String urlEventType) {
    return new Delivery(
        URIUtil.decodePath(org),
        URIUtil.decodePath(source),
        JettyHeaders.of(request),
        new byte[0],
        clock.instant().truncatedTo(ChronoUnit.MILLIS),
        urlEventType);
  }

  private Optional<Provider> provider(Delivery delivery) {
    return organisations.provider(delivery.org(), delivery.source());
  }

  /** A compressed body can be large, and Gitea's server and the hash key are read from files. */
  private boolean isQuick(Request request, Delivery unread) {
    return request.getLength() >= 0
        && request.getLength() <= MAX_QUICK_BYTES
        && !unread.isGzip()
        && !unread.source().equals(GiteaProvider.NAME)
        && provider(unread).flatMap(Provider::redaction).filter(Redaction::hashes).isEmpty();
  }

  /** One delivery, from its headers to its response. */
  private final class Exchange {
    private final Deadline deadline = Deadline.in(requestTimeout);
    private final Request request;
    private final Response out;
    private final Delivery unread;
    private Callback written;

    Exchange(Request request, Response out, Callback written, Delivery unread) {
      this.request = request;
      this.out = out;
      this.written = written;
      this.unread = unread;
    }

    void start(boolean isQuick) {
      CompletableFuture<WebhookResponse> response =
          CompletableFuture.completedFuture(new BodyReader(request, isQuick))
              .thenCompose(this::process)
              .exceptionally(this::refuseUnread);
      // A sender that pipelines requests, each answered at once, must not keep the selector busy.
      Executor writer = response.isDone() ? request.getComponents().getExecutor() : Runnable::run;
      var unused =
          response
              .thenAcceptAsync(this::write, writer)
              .exceptionally(
                  error -> {
                    written.failed(error);
                    return null;
                  });
    }

    private CompletableFuture<WebhookResponse> process(BodyReader reader) {
      int maxBodyBytes = organisations.maxBodyBytes(unread.org(), unread.source());
      Permit permit;
      try {
        permit = admit(maxBodyBytes);
      } catch (EarlyResponse e) {
        return reader.discard(e).thenApply(_ -> e.response());
      }
      written = Callback.from(permit::exit, written);
      return reader
          .read(permit, maxBodyBytes, deadline.remaining().minus(RESERVED_FOR_PUBLISHING))
          .thenCompose(
              body -> {
                PendingResponse pending = handler.handle(unread.withBody(body), permit, deadline);
                var unused = pending.bodyReleased().whenComplete((_, _) -> permit.releaseAll());
                return pending.response();
              });
    }

    /**
     * Decides whether to read the body. The headers are checked before a permit is taken, so a
     * request with invalid headers cannot evict another request.
     */
    private Permit admit(int maxBodyBytes) throws EarlyResponse {
      if (requests.isDraining()) {
        throw new EarlyResponse(Problem.BUSY, "the gateway is stopping; send again later");
      }
      try {
        authenticator.checkHeaders(
            unread.org(), unread.source(), unread.headers(), unread.receivedAt());
      } catch (EarlyResponse e) {
        if (!authenticator.mayBeHandshake(unread.org(), unread.source(), request.getLength())) {
          throw e;
        }
      }
      if (request.getLength() > maxBodyBytes) {
        throw BodyReader.tooLarge(maxBodyBytes);
      }
      return requests.tryEnter().orElseThrow(EarlyResponse::busy);
    }

    /** Logs the refusal of a request that has not reached the handler. */
    private WebhookResponse refuseUnread(Throwable error) {
      WebhookResponse response = WebhookHandler.responseTo(error);
      metrics.refusalLog.record(unread, response, /* isSigned= */ false);
      return response;
    }

    /** Never blocks, also if the sender does not read. */
    private void write(WebhookResponse response) {
      out.setStatus(response.status());
      HttpFields.Mutable headers = out.getHeaders();
      headers.put(HttpHeader.CONTENT_TYPE, response.contentType());
      response
          .retryAfter()
          .ifPresent(time -> headers.put(HttpHeader.RETRY_AFTER, time.toSeconds()));
      if (!response.keepAlive() || requests.isDraining()) {
        headers.put(HttpFields.CONNECTION_CLOSE);
      }
      Optional<Provider> provider = provider(unread);
      if (response.status() == 401 && provider.filter(Provider::usesBearerToken).isPresent()) {
        headers.put(
            HttpHeader.WWW_AUTHENTICATE,
            CustomSources.isCustom(unread.source()) ? BASIC : "Bearer");
      }
      if (response.status() >= 400) {
        metrics.refusals.record(unread.org(), unread.source(), response, unread.receivedAt());
      } else if (response.isStored()) {
        metrics.recordStored(unread.org(), unread.source(), unread.receivedAt());
      }
      // Only use configured names as the label, so that senders cannot create new time series.
      String label = provider.map(Provider::name).orElse("unknown");
      metrics.recordResponse(label, response, requestTimeout.minus(deadline.remaining()));
      LOG.debug(
          "received at {}, responded {} {}",
          unread.receivedAt(),
          response.status(),
          response.label());
      out.write(true, ByteBuffer.wrap(response.json()), written);
    }
  }
}
