package dev.hookline.gateway.http;

import dev.hookline.contract.RecordLimit;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.OrganisationRegistry;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.limit.MonthLimit;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.api.ApiProvider;
import dev.hookline.server.HttpServers;
import dev.hookline.server.StartException;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Header;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.ServerConnector;

/** The HTTP server for webhooks. */
public final class GatewayServer implements AutoCloseable {

  /**
   * The number of Jetty threads. They never block, so more threads would only take CPU time from
   * the Kafka and Redis clients.
   */
  private static final int THREADS = 4 + 2 * Runtime.getRuntime().availableProcessors();

  /** The number of threads that write responses. */
  private static final int WRITER_THREADS = 8;

  /**
   * How many connections are allowed in addition to those of in-flight requests, such as
   * connections that are idle, are still sending headers, or have been rejected.
   */
  static final int SPARE_CONNECTIONS = 1000;

  private final InFlightLimiter requests;
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1, task -> daemon(task, "body-timer"));
  private final ThreadPoolExecutor writers;
  private final OrganisationRegistry organisations;
  private final Javalin server;

  /** Creates a server that does not listen yet. The caller closes the publisher. */
  public GatewayServer(
      GatewayConfig config,
      ClaimService claims,
      EventPublisher publisher,
      Clock clock,
      GatewayMetrics metrics) {
    timer.setRemoveOnCancelPolicy(true);
    GatewayConfig.Limits limits = config.limits();
    requests = new InFlightLimiter(limits.maxInFlightRequests(), limits.maxInFlightBytes().bytes());
    writers =
        new ThreadPoolExecutor(
            WRITER_THREADS,
            WRITER_THREADS,
            0,
            TimeUnit.SECONDS,
            // A request submits at most one task.
            new LinkedBlockingQueue<>(limits.maxInFlightRequests() + WRITER_THREADS),
            task -> daemon(task, "response-writer"),
            new ThreadPoolExecutor.CallerRunsPolicy());
    metrics.registerInFlight(requests);
    organisations = new OrganisationRegistry(config.organisations(), metrics);
    Authenticator authenticator = new Authenticator(organisations);
    RecordLimit recordLimit = new RecordLimit(config.kafka().maxRecordSize());
    MonthLimit months = new MonthLimit(System::nanoTime);
    WebhookHandler handler =
        new WebhookHandler(authenticator, recordLimit, claims, publisher, writers, metrics, months);
    WebhookEndpoint endpoint =
        new WebhookEndpoint(
            organisations,
            authenticator,
            handler,
            requests,
            limits.requestTimeout(),
            clock,
            timer,
            metrics);
    server =
        HttpServers.create(
            config.listen(), THREADS, javalin -> configure(javalin, config, endpoint, metrics));
  }

  private static void configure(
      JavalinConfig javalin,
      GatewayConfig config,
      WebhookEndpoint endpoint,
      GatewayMetrics metrics) {
    InetSocketAddress listen = config.listen();
    int maxConnections = config.limits().maxInFlightRequests() + SPARE_CONNECTIONS;

    javalin.jetty.addConnector(
        (jetty, http) -> {
          http.addCustomizer((request, responseHeaders) -> withoutMethodOverride(request));
          ServerConnector connector =
              new ConnectionLimiter(http, maxConnections, metrics).connector(jetty);
          connector.setHost(listen.getHostString());
          connector.setPort(listen.getPort());
          return connector;
        });
    // Suppress Jetty's error page for malformed requests, because it quotes the URL, which may
    // contain a token.
    javalin.jetty.modifyServer(
        jetty ->
            jetty.setErrorHandler(
                (request, response, callback) -> {
                  callback.succeeded();
                  return true;
                }));
    // This buffer is allocated for every response, and the default is 32 kB.
    javalin.http.responseBufferSize = 512;
    javalin.jetty.clientAbortStatus = Problem.INTERNAL.status();
    javalin.routes.post(
        WebhookEndpoint.PATH, context -> endpoint.handle(context, context.pathParam("source"), ""));
    javalin.routes.post(WebhookEndpoint.PATH + "/<suffix>", endpoint::handleWithSuffix);
    javalin.routes.get(WebhookEndpoint.PATH, endpoint::handleProbe);
    javalin.routes.head(WebhookEndpoint.PATH, endpoint::handleProbe);
    Provider api = Providers.find(ApiProvider.NAME).orElseThrow();
    for (String type : ApiProvider.EVENT_TYPES) {
      javalin.routes.post(
          api.path("{org}", type), context -> endpoint.handle(context, api.name(), type));
    }
    javalin.routes.error(
        404,
        context ->
            endpoint.handleUnrouted(
                context,
                Problem.NOT_FOUND,
                "send to /webhooks/{source}/{org}, /api/{org}/deployments or /api/{org}/incidents; a further path needs 'pathSuffix' in the source's description"));
    javalin.routes.error(
        405,
        context ->
            endpoint.handleUnrouted(
                context, Problem.METHOD_NOT_ALLOWED, "send webhooks with POST"));
  }

  /**
   * Hides the header by which Javalin lets a request choose its method. A POST that claims to be a
   * GET would otherwise get the 200 of a probe without being stored.
   */
  private static Request withoutMethodOverride(Request request) {
    if (!request.getHeaders().contains(Header.X_HTTP_METHOD_OVERRIDE)) {
      return request;
    }
    HttpFields headers =
        HttpFields.build(request.getHeaders()).remove(Header.X_HTTP_METHOD_OVERRIDE).asImmutable();
    return new Request.Wrapper(request) {
      @Override
      public HttpFields getHeaders() {
        return headers;
      }
    };
  }

  /**
   * Starts to listen.
   *
   * @return the port
   * @throws StartException if the port cannot be bound
   */
  public int start() {
    return HttpServers.start(server, "listen");
  }

  /**
   * Stops accepting connections and requests, and waits for in-flight requests.
   *
   * @return whether all requests finished within the timeout
   */
  public boolean drain(Duration timeout) {
    for (Connector connector : server.jettyServer().server().getConnectors()) {
      ((ServerConnector) connector).close();
    }
    return requests.drain(timeout);
  }

  /** Returns the number of in-flight requests. */
  public int inFlight() {
    return requests.count();
  }

  /** Returns the organisations whose webhooks are accepted. */
  public OrganisationRegistry organisations() {
    return organisations;
  }

  @Override
  public void close() {
    // Close the connections first, because Jetty would answer the remaining requests with its own
    // status codes. Senders retry after a closed connection, but not after a 4xx.
    for (Connector connector : server.jettyServer().server().getConnectors()) {
      connector.getConnectedEndPoints().forEach(EndPoint::close);
    }
    server.stop();
    timer.shutdownNow();
    writers.shutdown();
  }

  private static Thread daemon(Runnable task, String name) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(true);
    return thread;
  }
}
