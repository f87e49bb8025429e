package dev.hookline.bench.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.bench.Benchmark;
import dev.hookline.bench.CpuTimes;
import dev.hookline.bench.Deliveries;
import dev.hookline.bench.gateway.OpenLoop.Result;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.config.Secret;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.supervisor.ServerGroup;
import dev.hookline.standalone.supervisor.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.KafkaProducer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import redis.clients.jedis.RedisClient;

/** Compares the gateway with a bare HTTP server and a bare Kafka producer. */
@Command(
    name = "gateway",
    description = "Measure (a) a bare HTTP server, (b) a bare Kafka producer and (c) the gateway.")
public final class GatewayBench extends Benchmark {
  private static final Secret SECRET = new Secret("bench-secret");
  private static final Duration BURST = Duration.ofMillis(300);
  private static final double UNLIMITED = Double.POSITIVE_INFINITY;

  @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
  private int seconds = 8;

  @Option(names = "--warmup", paramLabel = "N", description = "Seconds before each variant.")
  private int warmUp = 30;

  private ServerGroup stack;
  private ServerProcess gateway;
  private String admin;
  private int barePort;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--seconds", seconds, 1);
    requireAtLeast("--warmup", warmUp, 1);
    barePort = LoopbackPort.free();
    try (ServerGroup servers =
            ServerGroup.builder(directory.root(), DIST)
                .servers(List.of(ServerType.KAFKA, ServerType.REDIS))
                .start();
        ChildProcess bare = startBareServer(directory)) {
      stack = servers;
      TopicSetup.apply(stack.kafka().bootstrapServers());
      bare.awaitReady("an open port", this::bareServerListens, Duration.ofMinutes(2));
      try (ServerProcess started = startGateway(directory);
          var producer = Deliveries.producer(stack.kafka().bootstrapServers())) {
        gateway = started;
        compare(2, Duration.ofSeconds(warmUp), producer);
        compare(20, Duration.ofSeconds(warmUp).dividedBy(6), producer);
      }
    }
  }

  private void compare(int kB, Duration warmupTime, KafkaProducer<byte[], byte[]> producer)
      throws IOException, InterruptedException {
    Deliveries deliveries = Deliveries.near(kB * 1000);
    Duration time = Duration.ofSeconds(seconds);
    String size = kB + " kB ";
    report.add(size + "bodies, bytes", deliveries.averageBytes());

    progress(size + "(a) bare HTTP server");
    Result a;
    try (HttpLoad http = new HttpLoad(barePort, deliveries, SECRET)) {
      warmUp(http, warmupTime);
      a = OpenLoop.run(http, UNLIMITED, time);
    }
    report.add(size + "(a) bare HTTP server, requests/s", a.perSecond());

    progress(size + "(b) bare producer");
    OpenLoop.Endpoint kafka =
        (number, onResponse) -> {
          var unused =
              producer.send(
                  deliveries.record(number), (metadata, error) -> onResponse.accept(error));
        };
    warmUp(kafka, warmupTime.dividedBy(2));
    Result b = OpenLoop.run(kafka, UNLIMITED, time);
    report.add(size + "(b) bare producer, records/s", b.perSecond());

    progress(size + "(c) gateway");
    try (HttpLoad http =
        new HttpLoad(URI.create(gateway.endpoint()).getPort(), deliveries, SECRET)) {
      warmUp(http, warmupTime.multipliedBy(3)); // the JIT has more code to compile
      List<ManagedService> busy = List.of(gateway, stack.kafka(), stack.redis());
      double withoutClaim = withoutClaim();
      CpuTimes before = CpuTimes.of(busy);
      Result c = OpenLoop.run(http, UNLIMITED, time);
      report.add(size + "(c) gateway, requests/s", c.perSecond());
      report.atLeast(
          size + "c * (1/a + 1/b)", c.perSecond() * (1 / a.perSecond() + 1 / b.perSecond()), 0.6);
      CpuTimes.of(busy).reportSince(before, c.requests(), size + "(c)", report);

      Result half = OpenLoop.run(http, c.perSecond() / 2, time);
      report.atMost(
          size + "(c) requests without a claim, %",
          100 * (withoutClaim() - withoutClaim) / (c.requests() + half.requests()),
          1);
      double producerMillis = OpenLoop.run(kafka, c.perSecond() / 2, time).p99Millis();
      report.add(size + "(b) p99 at half the rate of (c), ms", producerMillis);
      report.atMost(
          size + "(c) p99 at half its rate, ms", half.p99Millis(), 3 * producerMillis + 2);
    }
  }

  /**
   * Alternates between full and light load. Under constant overload the JVM's compiler gets hardly
   * any CPU, and a light load takes other paths, which it would compile during the measurement.
   */
  private void warmUp(OpenLoop.Endpoint endpoint, Duration time)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + time.toNanos();
    while (end - System.nanoTime() > 0) {
      double maxRate = OpenLoop.run(endpoint, UNLIMITED, BURST).perSecond();
      OpenLoop.run(endpoint, maxRate / 4, BURST.multipliedBy(2));
      String login = "//:" + stack.password(Password.REDIS) + "@";
      try (RedisClient redis = RedisClient.create(stack.redis().url().replace("//", login))) {
        redis.flushAll(); // a full Redis rejects claims
      }
    }
  }

  /** A gateway that skips Redis after a timeout does less work, which would inflate its rate. */
  private double withoutClaim() throws IOException {
    URLConnection metrics = URI.create(admin + "/metrics").toURL().openConnection();
    metrics.setReadTimeout(60_000);
    try (InputStream in = metrics.getInputStream()) {
      Matcher count =
          Pattern.compile("claims_total\\{outcome=\"unavailable\"} (\\S+)")
              .matcher(new String(in.readAllBytes(), UTF_8));
      return count.find() ? Double.parseDouble(count.group(1)) : 0;
    }
  }

  private ChildProcess startBareServer(DataDirectory directory) {
    List<String> command =
        Jvm.command(
            "512m",
            DIST.resolve("lib/bench"),
            BareServer.class.getName(),
            Integer.toString(barePort));
    return ChildProcess.builder("bare-server", command).log(directory.log("bare-server")).start();
  }

  private boolean bareServerListens() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), barePort)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private ServerProcess startGateway(DataDirectory directory) {
    int port = LoopbackPort.free();
    int adminPort = LoopbackPort.free();
    admin = "http://127.0.0.1:" + adminPort;
    Map<String, String> environment =
        Map.of(
            "HOOKLINE_GATEWAY_PORT",
            Integer.toString(port),
            "HOOKLINE_ADMIN_PORT",
            Integer.toString(adminPort),
            "HOOKLINE_KAFKA",
            stack.kafka().bootstrapServers(),
            "HOOKLINE_REDIS",
            stack.redis().url(),
            "HOOKLINE_REDIS_PASSWORD",
            stack.password(Password.REDIS),
            "HOOKLINE_GITHUB_SECRET",
            SECRET.reveal());
    return ServerProcess.start(
        ServerProcess.Program.GATEWAY,
        new ServerProcess.Launch(
            "gateway",
            DIST.resolve("lib/gateway"),
            ROOT.resolve("conf/demo.yaml"),
            environment,
            "http://127.0.0.1:" + port,
            admin,
            directory.log("gateway")));
  }
}
