package dev.hookline.gateway.http;

import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.OrganisationRegistry;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Provider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription.HandshakeKind;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Answers the requests that are no deliveries: probes, handshakes by GET, and wrong URLs. */
record OtherRoutes(
    OrganisationRegistry organisations,
    Authenticator authenticator,
    Clock clock,
    GatewayMetrics metrics) {

  private static final String WEBHOOKS = "/webhooks/{source}/{org}";

  void addTo(RoutesConfig routes) {
    routes.get(WEBHOOKS, this::handleProbe);
    routes.head(WEBHOOKS, this::handleProbe);
    // Deliveries do not get here. These routes make another method get 405 with POST allowed.
    for (String path :
        List.of(
            WEBHOOKS, WEBHOOKS + "/<suffix>", "/api/{org}/deployments", "/api/{org}/incidents")) {
      routes.post(path, context -> context.status(404));
    }
    routes.error(
        404,
        context ->
            handleUnrouted(
                context,
                Problem.NOT_FOUND,
                "send to /webhooks/{source}/{org}, /api/{org}/deployments or /api/{org}/incidents; a further path needs 'pathSuffix' in the source's description"));
    routes.error(
        405,
        context -> handleUnrouted(context, Problem.METHOD_NOT_ALLOWED, "send webhooks with POST"));
  }

  /**
   * Handles a GET or HEAD. For a custom source, the response is 404 if and only if a POST would get
   * 404, so a probe reveals nothing that a POST does not.
   */
  private void handleProbe(Context context) {
    String source = context.pathParam("source");
    String org = context.pathParam("org");
    context.header("Connection", "close").header("X-Content-Type-Options", "nosniff");
    // Javalin lets a header choose the method, but a 200 must not pass for a stored delivery.
    if (!List.of("GET", "HEAD").contains(context.req().getMethod())) {
      context.status(405);
      return;
    }
    Optional<Provider> provider = organisations.provider(org, source);
    if (provider.isEmpty() || !CustomSources.isCustom(source)) {
      context.status(CustomSources.isCustom(source) ? 404 : 405);
      return;
    }
    HandshakeKind kind = provider.get().description().handshake().orElse(null);
    Optional<String> metaChallenge = JettyHeaders.of(context).parameter("hub.challenge");
    String oktaChallenge = context.header("X-Okta-Verification-Challenge");
    if (kind == HandshakeKind.META && metaChallenge.isPresent()) {
      if (metaChallenge.get().matches("\\d{1,64}")) {
        context.contentType("text/plain").result(metaChallenge.get());
      } else {
        setResult(
            context,
            WebhookResponse.problem(Problem.UNIDENTIFIED, "hub.challenge must be 1 to 64 digits"));
      }
    } else if (kind == HandshakeKind.OKTA && oktaChallenge != null) {
      try {
        // A wrong token must fail the handshake, as it would fail every later delivery.
        authenticator.checkHeaders(org, source, JettyHeaders.of(context), clock.instant());
        setResult(context, WebhookResponse.handshake("verification", oktaChallenge));
      } catch (EarlyResponse e) {
        setResult(context.header("WWW-Authenticate", WebhookEndpoint.BASIC), e.response());
      }
    }
  }

  private static void setResult(Context context, WebhookResponse response) {
    context.status(response.status()).contentType(response.contentType()).result(response.json());
  }

  /** Only a POST is counted as a refused delivery, because probes use GET. */
  private void handleUnrouted(Context context, Problem problem, String detail) {
    if (!"application/problem+json".equals(context.res().getContentType())) {
      WebhookResponse response = WebhookResponse.problem(problem, detail);
      setResult(context.header("Connection", "close"), response);
      if (context.req().getMethod().equals("POST")) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        metrics.refusals.record("", "", response, now);
        Delivery unread = new Delivery("", "", JettyHeaders.of(context), new byte[0], now);
        metrics.refusalLog.record(unread, response, /* isSigned= */ false);
      }
    }
  }
}
