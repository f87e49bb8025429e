package dev.hookline.bench.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.bench.DeliveryFactory;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.Secret;
import dev.hookline.provider.HubSignature;
import dev.hookline.standalone.servers.launch.CommandOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Posts signed deliveries with wrk, which needs little CPU and so leaves the shared cores to the
 * server. The requested rate is only approximate, because it is implemented as a pause between each
 * connection's requests.
 */
final class Wrk implements LoadGenerator {

  private static final String HEADERS =
      """
      Host: localhost\r
      Content-Type: application/json\r
      Content-Length: %d\r
      X-GitHub-Event: %s\r
      X-GitHub-Hook-ID: 1\r
      X-Hub-Signature-256: %s\r
      \r
      """;

  private final String url;
  private final Path script;

  /** The directory with the request files that {@code deliveries.lua} reads. */
  private final Path directory;

  Wrk(String url, Path script, Path directory) {
    this.url = url;
    this.script = script;
    this.directory = directory;
  }

  /**
   * Writes one HTTP request file for each body. The file omits the request line and the {@code
   * X-GitHub-Delivery} header, which {@code deliveries.lua} adds with a new id for each request.
   */
  static void writeRequests(DeliveryFactory deliveries, Secret secret, Path directory)
      throws IOException {
    int number = 1;
    for (DeliveryFactory.Body body : deliveries.bodies()) {
      Path file = directory.resolve("request-" + number++);
      String signature = HubSignature.sign(body.bytes(), secret);
      Files.writeString(
          file, HEADERS.formatted(body.bytes().length, body.eventType(), signature), ISO_8859_1);
      Files.write(file, body.bytes(), StandardOpenOption.APPEND);
    }
  }

  @Override
  public Result run(double perSecond, int seconds) throws IOException {
    List<String> command =
        List.of(
            "wrk",
            "--threads=1",
            "--connections=" + MAX_IN_FLIGHT,
            "--duration=" + seconds + "s",
            "--timeout=60s",
            "--script=" + script,
            url,
            UUID.randomUUID().toString(),
            Long.toString(Math.round(1000 * MAX_IN_FLIGHT / perSecond)));
    CommandOutput output =
        CommandOutput.of(directory, Duration.ofMinutes(2).plusSeconds(seconds), command);
    if (output.exitCode() != 0) {
      throw HooklineException.error("wrk failed: " + output.text());
    }
    return new ObjectMapper().readValue(output.lastLine(), Result.class);
  }
}
