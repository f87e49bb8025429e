package dev.hookline.bench.gateway;

import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.http.HttpStatus;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** An HTTP server that only reads the body and responds, as a baseline for the gateway. */
public final class BareServer {
  private BareServer() {}

  /** Listens on the port that the first argument names. */
  public static void main(String[] args) {
    Javalin.create(
            javalin -> {
              javalin.http.compressionStrategy = CompressionStrategy.NONE;
              javalin.http.responseBufferSize = 512;
              javalin.jetty.threadPool = new QueuedThreadPool(32, 4);
              javalin.routes.post(
                  "/webhooks/{source}/{org}",
                  request ->
                      request
                          .status(HttpStatus.ACCEPTED)
                          .result("{\"bytes\":" + request.bodyAsBytes().length + "}"));
            })
        .start("127.0.0.1", Integer.parseInt(args[0]));
  }
}
