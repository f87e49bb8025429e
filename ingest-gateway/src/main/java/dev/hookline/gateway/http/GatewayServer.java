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
import dev.hookline.server.HttpServers;
import dev.hookline.server.StartException;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.ServerConnector;

/** The HTTP server for webhooks. */
public final class GatewayServer implements AutoCloseable {

  /**
   * The number of Jetty threads. They hardly block, so more threads would only take CPU time from
   * the Kafka and Redis clients.
   */
  private static final int THREADS = 4 + 2 * Runtime.getRuntime().availableProcessors();

  /**
   * How many connections are allowed in addition to those of in-flight requests, such as
   * connections that are idle, are still sending headers, or have been rejected.
   */
  static final int SPARE_CONNECTIONS = 1000;

  private final InFlightLimiter requests;
  private final OrganisationRegistry organisations;
  private final Javalin server;

  /** Creates a server that does not listen yet. The caller closes the publisher. */
  public GatewayServer(
      GatewayConfig config,
      ClaimService claims,
      EventPublisher publisher,
      Clock clock,
      GatewayMetrics metrics) {
    GatewayConfig.Limits limits = config.limits();
    requests = new InFlightLimiter(limits.maxInFlightRequests(), limits.maxInFlightBytes().bytes());
    metrics.registerInFlight(requests);
    organisations = new OrganisationRegistry(config.organisations(), metrics);
    Authenticator authenticator = new Authenticator(organisations);
    RecordLimit recordLimit = new RecordLimit(config.kafka().maxRecordSize());
    MonthLimit months = new MonthLimit(System::nanoTime);
    WebhookHandler handler =
        new WebhookHandler(authenticator, recordLimit, claims, publisher, metrics, months);
    WebhookEndpoint endpoint =
        new WebhookEndpoint(
            organisations,
            authenticator,
            handler,
            requests,
            limits.requestTimeout(),
            clock,
            metrics);
    server =
        HttpServers.create(
            config.listen(),
            THREADS,
            javalin -> {
              configure(javalin, config, endpoint, metrics);
              new OtherRoutes(organisations, authenticator, clock, metrics).addTo(javalin.routes);
            });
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
          ServerConnector connector =
              new ConnectionLimiter(http, maxConnections, metrics).connector(jetty);
          connector.setHost(listen.getHostString());
          connector.setPort(listen.getPort());
          return connector;
        });
    javalin.jetty.modifyServer(
        jetty -> {
          jetty.setDynamic(false); // or else Jetty assumes that any handler may block
          jetty.insertHandler(endpoint);
          // Suppress the error page for malformed requests, because it quotes the URL, which may
          // contain a token.
          jetty.setErrorHandler(
              (request, response, callback) -> {
                callback.succeeded();
                return true;
              });
        });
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
  }
}
