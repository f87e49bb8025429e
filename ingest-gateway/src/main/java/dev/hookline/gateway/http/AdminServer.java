package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.config.HostCheck;
import dev.hookline.gateway.GatewayConfig;
import io.javalin.Javalin;
import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * Serves health and metrics on a separate port. {@code /livez} is the liveness probe and {@code
 * /readyz} the readiness probe. {@code /metrics} is for Prometheus, {@code /settings} for {@code
 * hookline status}.
 */
public final class AdminServer implements AutoCloseable {

  private static final int THREADS = 8;

  private final Javalin server;

  /**
   * Creates a server that does not listen yet.
   *
   * @param readinessError why the gateway is not ready; empty if it is ready
   * @param settings the response body of {@code /settings}
   */
  public AdminServer(
      GatewayConfig config,
      Supplier<Optional<String>> readinessError,
      Supplier<JsonNode> settings,
      GatewayMetrics metrics) {
    HostCheck hosts = new HostCheck(config.allowedHosts());
    server =
        Javalin.create(
            javalin -> {
              Servers.configure(javalin, config.admin(), new QueuedThreadPool(THREADS, 2));
              javalin.routes.before(context -> checkHost(context, hosts));
              javalin.routes.get("/livez", context -> context.result("ok\n"));
              javalin.routes.get("/readyz", context -> ready(context, readinessError.get()));
              javalin.routes.get(
                  "/settings",
                  context ->
                      context
                          .contentType("application/json; charset=utf-8")
                          .result(settings.get().toString().getBytes(UTF_8)));
              javalin.routes.get(
                  "/metrics",
                  context ->
                      context
                          .contentType("text/plain; version=0.0.4; charset=utf-8")
                          .result(metrics.scrape()));
            });
  }

  private static void checkHost(Context context, HostCheck hosts) {
    Optional<String> error = hosts.error(context::header);
    if (error.isPresent()) {
      throw new ForbiddenResponse(error.get());
    }
  }

  private static void ready(Context context, Optional<String> readinessError) {
    context.status(readinessError.isEmpty() ? 200 : 503).result(readinessError.orElse("ok") + "\n");
  }

  /**
   * Starts to listen.
   *
   * @return the port
   * @throws io.javalin.util.JavalinException if the port cannot be bound
   */
  public int start() {
    server.start();
    return server.port();
  }

  @Override
  public void close() {
    server.stop();
  }
}
