package dev.hookline.bench.gateway;

import static dev.hookline.bench.gateway.LoadGenerator.UNLIMITED;

import dev.hookline.bench.Benchmark;
import dev.hookline.bench.CpuTimes;
import dev.hookline.bench.DeliveryFactory;
import dev.hookline.bench.gateway.LoadGenerator.Result;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Http;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.config.KafkaAccess;
import dev.hookline.config.Secret;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Executables;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.supervisor.ServerGroup;
import dev.hookline.standalone.supervisor.ServerProcess;
import dev.hookline.standalone.traffic.Polling;
import dev.hookline.status.Health;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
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
    description =
        "Measure (a) a bare HTTP server, (b) a bare Kafka producer and (c) the gateway. Needs wrk.")
public final class GatewayBench extends Benchmark {
  private static final Secret SECRET = new Secret("bench-secret");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int ROUNDS = 4;
  private static final double MIN_WARM_UP_RATE = 100;
  private static final Path SCRIPT = ROOT.resolve("dev/benchmarks/deliveries.lua");

  private static final String GITHUB_PATH = "/webhooks/github/acme";

  /**
   * Settings that are appended to conf/demo.yaml. They define a custom source that accepts GitHub's
   * requests and has to scan each whole body for its time field.
   */
  private static final String CUSTOM_SOURCE =
      """
        bench:
          secrets: {custom-bench: ["${HOOKLINE_GITHUB_SECRET}"]}
          sources:
            custom-bench:
              signature: header:X-Hub-Signature-256 sha256=
              id: header:X-GitHub-Delivery
              type: header:X-GitHub-Event
              time: repository.updated_at
      """;

  @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
  private int seconds = 8;

  @Option(
      names = "--warmup",
      paramLabel = "N",
      description = "Seconds of warm-up before each variant.")
  private int warmUpSeconds = 30;

  private ServerGroup stack;
  private ServerProcess gateway;
  private String adminUrl;
  private int barePort;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--seconds", seconds, 1);
    requireAtLeast("--warmup", warmUpSeconds, 1);
    requireWrk();
    reportDiskSync(directory);
    barePort = LoopbackPort.free();
    try (ServerGroup servers =
            ServerGroup.builder(directory.root(), DIST)
                .servers(List.of(ServerType.KAFKA, ServerType.REDIS))
                .start();
        ChildProcess bare = startBareServer(directory)) {
      stack = servers;
      TopicSetup.apply(stack.kafka().bootstrapServers());
      URI bareServer = URI.create("http://127.0.0.1:" + barePort);
      bare.awaitReady(
          "a 404 from the bare server",
          () -> Health.ofHttp(bareServer, "/").state() == Health.State.NOT_READY,
          TIMEOUT);
      try (ServerProcess started = startGateway(directory);
          var producer = DeliveryFactory.producer(stack.kafka().bootstrapServers())) {
        gateway = started;
        compare(2, warmUpSeconds, producer);
        compare(20, warmUpSeconds / 6, producer);
      }
    }
  }

  private static void requireWrk() {
    if (Executables.find("wrk").isEmpty()) {
      throw HooklineException.error("wrk is missing: install it (Debian: wrk)");
    }
  }

  private void compare(int kilobytes, int warmUpTime, KafkaProducer<byte[], byte[]> producer)
      throws IOException, InterruptedException {
    DeliveryFactory deliveries = DeliveryFactory.near(kilobytes * 1000);
    String size = kilobytes + " kB ";
    report.add(size + "bodies, bytes", deliveries.averageBytes());
    Path requests = stack.directory().root();
    Wrk.writeRequests(deliveries, SECRET, requests);
    LoadGenerator toBareServer =
        new Wrk("http://127.0.0.1:" + barePort + GITHUB_PATH, SCRIPT, requests);
    LoadGenerator toKafka = new ProducerLoad(producer, deliveries);
    LoadGenerator toGateway = new Wrk(gateway.endpoint() + GITHUB_PATH, SCRIPT, requests);

    progress(size + "(a) bare HTTP server");
    warmUp(toBareServer, warmUpTime);
    double httpRate = toBareServer.run(UNLIMITED, seconds).perSecond();
    report.add(size + "(a) bare HTTP server, requests/s", httpRate);

    progress(size + "(b) bare producer");
    warmUp(toKafka, warmUpTime / 2);
    double kafkaRate = toKafka.run(UNLIMITED, seconds).perSecond();
    report.add(size + "(b) bare producer, records/s", kafkaRate);

    progress(size + "(c) gateway");
    warmUp(toGateway, warmUpTime * 3); // the JIT has more code to compile
    double unclaimedAtStart = requestsWithoutClaim();
    CpuTimes cpu = CpuTimes.of(List.of(gateway, stack.kafka(), stack.redis()));
    Result fullLoad = toGateway.run(UNLIMITED, seconds);
    cpu.reportPerEvent(size + "(c)", fullLoad.requests(), report);
    report.add(size + "(c) gateway, requests/s", fullLoad.perSecond());
    report.atLeast(
        size + "c * (1/a + 1/b)", fullLoad.perSecond() * (1 / httpRate + 1 / kafkaRate), 0.6);

    Result halfLoad = toGateway.run(fullLoad.perSecond() / 2, seconds);
    if (fullLoad.requests() == 0 || halfLoad.requests() == 0) {
      throw HooklineException.error(
          "the gateway answered no request in time; raise --warmup and --seconds");
    }
    double unclaimed = requestsWithoutClaim() - unclaimedAtStart;
    report.atMost(
        size + "(c) requests without a claim, %",
        100 * unclaimed / (fullLoad.requests() + halfLoad.requests()),
        1);
    report.add(size + "(c) at about half its rate, requests/s", halfLoad.perSecond());
    double kafkaP99 = toKafka.run(halfLoad.perSecond(), seconds).p99Millis();
    report.add(size + "(b) p99 at that rate, ms", kafkaP99);
    report.atMost(size + "(c) p99 at that rate, ms", halfLoad.p99Millis(), 3 * kafkaP99 + 2);

    progress(size + "(d) gateway without syncing");
    double unsyncedRate = rateWithoutSyncing(toGateway);
    report.add(size + "(d) gateway without syncing, requests/s", unsyncedRate);
    report.atLeast(size + "c / d", fullLoad.perSecond() / unsyncedRate, 0.5);

    progress(size + "(e) custom source");
    compareCustom(
        size,
        toGateway,
        new Wrk(gateway.endpoint() + "/webhooks/custom-bench/bench", SCRIPT, requests));
  }

  /**
   * Compares the gateway's throughput for a custom source with its throughput for the built-in
   * GitHub source. The measurements alternate, because the machine's speed drifts over time.
   */
  private void compareCustom(String size, LoadGenerator github, LoadGenerator custom)
      throws IOException, InterruptedException {
    warmUp(custom, 2 * seconds);
    double githubRates = 0;
    double customRates = 0;
    for (int round = 0; round < ROUNDS; round++) {
      githubRates += rateOnceIdle(github);
      customRates += rateOnceIdle(custom);
    }
    report.add(size + "(e) custom source, requests/s", customRates / ROUNDS);
    report.atLeast(size + "(e) custom source / GitHub", customRates / githubRates, 0.9);
  }

  /**
   * Measures the gateway's maximum rate. It first waits until the gateway is idle, because requests
   * left over from the previous run would push the gateway over its limit of requests in flight.
   */
  private double rateOnceIdle(LoadGenerator load) throws IOException, InterruptedException {
    Polling.await("the gateway to be idle", TIMEOUT).until(() -> metric("in_flight_requests") == 0);
    return load.run(UNLIMITED, Math.max(1, seconds / ROUNDS)).perSecond();
  }

  private double rateWithoutSyncing(LoadGenerator load) throws IOException, InterruptedException {
    KafkaConfig kafka = new KafkaConfig(stack.kafka().bootstrapServers(), KafkaAccess.NONE);
    TopicSetup.apply(kafka, /* sync= */ false);
    warmUp(load, seconds);
    double rate = load.run(UNLIMITED, seconds).perSecond();
    TopicSetup.apply(kafka, /* sync= */ true);
    return rate;
  }

  /**
   * Warms up the JIT compiler by alternating between full and light load. Under constant overload
   * the compiler gets hardly any CPU, and light load uses other code paths, which must be compiled
   * before the measurement too.
   */
  private void warmUp(LoadGenerator load, int minSeconds) throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (secondsSince(start) < minSeconds) {
      double maxRate = load.run(UNLIMITED, 1).perSecond();
      load.run(Math.max(maxRate / 4, MIN_WARM_UP_RATE), 2);
      String login = "//:" + stack.password(Password.REDIS) + "@";
      try (RedisClient redis = RedisClient.create(stack.redis().url().replace("//", login))) {
        redis.flushAll(); // each variant starts without evictions
      }
    }
  }

  /**
   * Returns how many requests the gateway has handled without Redis, for example after a timeout.
   * Such requests take less work, so many of them would inflate the measured rate.
   */
  private double requestsWithoutClaim() throws IOException {
    return metric("claims_total{outcome=\"unavailable\"}");
  }

  /**
   * Returns the value of one of the gateway's metrics, or 0 for a counter that is not listed
   * because it has never been incremented.
   */
  private double metric(String name) throws IOException {
    String metrics = Http.get(URI.create(adminUrl + "/metrics"), TIMEOUT).body();
    Matcher value = Pattern.compile("(?m)^\\w*" + Pattern.quote(name) + " (\\S+)").matcher(metrics);
    return value.find() ? Double.parseDouble(value.group(1)) : 0;
  }

  private ChildProcess startBareServer(DataDirectory directory) {
    List<String> command =
        Jvm.command(
            "384m", // as the gateway
            "512m",
            List.of(DIST.resolve("lib/bench")),
            BareServer.class.getName(),
            Integer.toString(barePort));
    return ChildProcess.builder("bare-server", command).log(directory.log("bare-server")).start();
  }

  private ServerProcess startGateway(DataDirectory directory) throws IOException {
    Path settings = directory.root().resolve("gateway.yaml");
    Files.writeString(settings, Files.readString(ROOT.resolve("conf/demo.yaml")) + CUSTOM_SOURCE);
    int port = LoopbackPort.free();
    int adminPort = LoopbackPort.free();
    adminUrl = "http://127.0.0.1:" + adminPort;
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
            List.of(DIST.resolve("lib/gateway")),
            settings,
            environment,
            "http://127.0.0.1:" + port,
            adminUrl,
            directory.log("gateway")));
  }
}
