package dev.hookline.standalone.traffic;

import dev.hookline.cli.send.WebhookClient;
import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.Request;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Combines {@link Sender#NDJSON} requests to the same path into one request, with their bodies in
 * random order. Each original request completes with the response to its batch. Requests of other
 * content types are sent immediately. Thread-safe.
 */
final class BatchingClient {

  private record Batch(List<byte[]> elements, CompletableFuture<DeliveryResponse> response) {}

  private final WebhookClient client;
  private final Executor afterLinger;
  private final Map<String, Batch> openBatches = new HashMap<>();

  /**
   * Creates a client.
   *
   * @param afterLinger an executor that runs tasks after a delay; a batch collects requests for
   *     that long before it is sent
   */
  BatchingClient(WebhookClient client, Executor afterLinger) {
    this.client = client;
    this.afterLinger = afterLinger;
  }

  CompletableFuture<DeliveryResponse> send(Request request) {
    boolean isElement = Sender.NDJSON.equals(request.headers().get("Content-Type"));
    return isElement ? add(request) : client.send(request);
  }

  private synchronized CompletableFuture<DeliveryResponse> add(Request element) {
    Batch batch = openBatches.computeIfAbsent(element.path(), path -> open(element));
    batch.elements().add(element.body());
    return batch.response();
  }

  private Batch open(Request first) {
    return new Batch(
        new ArrayList<>(),
        CompletableFuture.supplyAsync(() -> close(first), afterLinger).thenCompose(client::send));
  }

  private synchronized Request close(Request first) {
    List<byte[]> elements = openBatches.remove(first.path()).elements();
    Collections.shuffle(elements);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (byte[] element : elements) {
      body.writeBytes(element);
      body.write('\n');
    }
    return new Request(first.path(), first.headers(), body.toByteArray(), 1);
  }
}
