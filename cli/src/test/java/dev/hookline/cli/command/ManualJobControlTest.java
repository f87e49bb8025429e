package dev.hookline.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.flink.FlinkClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ManualJobControlTest {

  private final List<String> printed = new ArrayList<>();
  private volatile String state = "RUNNING";
  private final AtomicInteger requestsUntilFailure = new AtomicInteger();
  private volatile String counts = "{}";
  private volatile String latest = "{}";
  private long nanos;
  private HttpServer flink;
  private FlinkClient client;
  private Sleeper skipping;
  private ManualJobControl job;

  @BeforeEach
  void start() throws IOException {
    flink = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    flink.createContext(
        "/",
        exchange -> {
          String json = "{'jobs': [{'jid': '1', 'state': '%s'}], 'counts': %s, 'latest': %s}";
          exchange.sendResponseHeaders(requestsUntilFailure.decrementAndGet() == 0 ? 503 : 200, 0);
          exchange
              .getResponseBody()
              .write(json.formatted(state, counts, latest).replace('\'', '"').getBytes(UTF_8));
          exchange.close();
        });
    flink.start();
    skipping =
        new Sleeper() {
          @Override
          public long nanoTime() {
            return nanos;
          }

          @Override
          public void sleep(Duration duration) {
            nanos += Duration.ofSeconds(30).toNanos();
          }
        };
    URI url = URI.create("http://127.0.0.1:" + flink.getAddress().getPort());
    client = new FlinkClient(url);
    job = control(/* flinkIsDown= */ false, printed::add);
  }

  @AfterEach
  void stop() {
    flink.stop(0);
  }

  @Test
  void printsTheStepAndWaitsUntilTheJobHasStopped() throws InterruptedException {
    assertThatThrownBy(job::stop).hasMessageContaining("the job was not stopped within 120 s");
    assertThat(printed).singleElement().asString().startsWith("Stop the job now");
    state = "CANCELED";
    job.stop();
  }

  @Test
  void anUnreachableFlinkIsStoppedOnlyIfTheOperatorSaysSo() throws InterruptedException {
    flink.stop(0);

    assertThatThrownBy(job::stop).hasMessageContainingAll("does not respond", "--flink-is-down");
    assertThat(printed).isEmpty();
    control(/* flinkIsDown= */ true, printed::add).stop();
  }

  @Test
  void theOperatorCannotOverruleARunningJob() {
    assertThatThrownBy(control(/* flinkIsDown= */ true, printed::add)::stop)
        .hasMessageContaining("not stopped");
  }

  @Test
  void aJobManagerThatEndsAfterTheInstructionIsStopped() throws InterruptedException {
    control(/* flinkIsDown= */ false, instruction -> flink.stop(0)).stop();

    assertThat(Duration.ofNanos(nanos)).isGreaterThanOrEqualTo(Duration.ofMinutes(1));
  }

  private ManualJobControl control(boolean flinkIsDown, Consumer<String> print) {
    return new ManualJobControl(client, flinkIsDown, Duration.ofMinutes(1), skipping, print);
  }

  @Test
  void acceptsOnlyAJobThatHasRestoredNothing() throws InterruptedException {
    assertThatThrownBy(job::startWithoutState).hasMessageContaining("not started within 60 s");
    latest = "{'restored': {'external_path': 'file:/chk-1'}}";
    assertThatThrownBy(job::startWithoutState).hasMessageContaining("has restored a checkpoint");
    counts = "{'completed': 1}";
    latest = "{'completed': {'id': 1}, 'restored': null}";
    job.startWithoutState();
  }

  @Test
  void aFailedRequestDoesNotHideARestoredCheckpoint() {
    counts = "{'completed': 1}";
    latest = "{'completed': {'id': 2}, 'restored': {'external_path': 'file:/chk-1'}}";

    for (int failingRequest = 1; failingRequest <= 6; failingRequest++) {
      requestsUntilFailure.set(failingRequest);
      assertThatThrownBy(job::startWithoutState).hasMessageContaining("has restored a checkpoint");
    }
  }
}
