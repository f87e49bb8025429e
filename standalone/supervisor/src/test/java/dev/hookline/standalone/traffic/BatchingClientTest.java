package dev.hookline.standalone.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.send.FakeGateway;
import dev.hookline.cli.send.WebhookClient;
import dev.hookline.clients.gateway.Request;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchingClientTest {

  @Test
  void theElementsOfOnePathShareARequestAndItsResponse() {
    Map<String, String> lengths = new ConcurrentHashMap<>();
    FakeGateway.Answers answers =
        request -> {
          String path = request.getRequestURI().getPath();
          lengths.put(path, request.getRequestHeaders().getFirst("Content-Length"));
          return path.equals("/a") ? 200 : 503;
        };
    try (FakeGateway gateway = new FakeGateway(answers)) {
      List<Runnable> lingering = new ArrayList<>();
      BatchingClient client =
          new BatchingClient(
              new WebhookClient(gateway.uri(), Duration.ofMinutes(2)), lingering::add);
      Map<String, String> headers = Map.of("Content-Type", Sender.NDJSON);
      var responses =
          Stream.of("/a", "/b", "/a")
              .map(path -> client.send(new Request(path, headers, new byte[] {'{', '}'}, 1)))
              .toList();
      lingering.forEach(Runnable::run);

      assertThat(responses).extracting(each -> each.join().status()).containsExactly(200, 503, 200);
      assertThat(lengths).isEqualTo(Map.of("/a", "6", "/b", "3"));
    }
  }
}
