package dev.hookline.chaos.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.audit.ObjectComparison;
import dev.hookline.chaos.checker.Checkers;
import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.tables.Ledger;
import dev.hookline.chaos.tables.MergeBlocker;
import dev.hookline.chaos.tables.TablesReader;
import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.clients.HttpCredentials;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.config.StackCredentials;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.HistoryLog;
import dev.hookline.standalone.traffic.ScheduledDelivery;
import dev.hookline.standalone.traffic.Sender;
import dev.hookline.standalone.traffic.SenderHistory;
import dev.hookline.standalone.traffic.Traffic;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the Helm chart on the cluster that KUBECONFIG names. It runs only with {@code ./hookline
 * test --kubernetes}, and docs/internals/testing.md lists what it needs. The logs stay in {@code
 * target/kubernetes}.
 */
@EnabledIfSystemProperty(
    named = "hookline.kubernetes",
    matches = "true",
    disabledReason = "needs a cluster: ./hookline test --kubernetes")
class KubernetesIT {

  private static final Path ROOT = Checkout.root();
  private static final Path LOGS = ROOT.resolve("chaos-tests/target/kubernetes");
  private static final Duration TIMEOUT = Duration.ofMinutes(8);
  private static final double DELIVERIES_PER_SECOND = 10;
  private static final int MAX_PENDING_DELIVERIES = 500;
  private static final long SEED = 1;
  private static final String JOB_MANAGER = "deployment/hookline-jobmanager";
  private static final String CLI = "deployment/hookline-cli";

  /** A changed gateway setting. The first upgrade that sets it must replace the gateway pods. */
  private static final String GATEWAY_SETTING = "--set=gateway.settings.limits.requestTimeout=9s";

  private final Instant started = Instant.now();
  private final String webhookSecret = UUID.randomUUID().toString();
  private final Path values = LOGS.resolve("values.json");
  private Namespace namespace;
  private StackCredentials credentials;

  @Test
  void countsEachDeliveryOnceThroughDeletedPodsAndUpgrades(@TempDir Path data) throws Exception {
    String host = variable("HOOKLINE_TEST_HOST", "[0-9.]+", "this machine's IPv4 address for pods");
    String images = variable("HOOKLINE_TEST_IMAGES", ".+:[^/]+", "REPOSITORY:TAG of the images");
    FileTree.delete(LOGS);
    Files.createDirectories(LOGS);
    try (ExternalServers servers = new ExternalServers(data, host);
        Namespace created = new Namespace(LOGS);
        HistoryLog log = new HistoryLog(LOGS.resolve("history.jsonl"))) {
      namespace = created;
      credentials = new StackCredentials(data);
      createFlinksKey();
      servers.start();
      install(servers, images);
      createAConnection();
      Ledger.create(servers.writer());
      MergeBlocker.apply(servers.writer());
      try (Traffic traffic = traffic(log)) {
        traffic.start();
        rejectABlock(servers);
        deleteTheLeaderAndThenTheNewStandby();
        for (String component : List.of("gateway", "taskmanager", "worker")) {
          deleteOnePod(component);
        }
        List<String> gateways = namespace.pods("gateway");
        long checkpoint = upgradeToParallelism(3, awaitCheckpoint());
        failAnUpgrade();
        upgradeToParallelism(1, checkpoint);
        assertThat(namespace.pods("gateway")).doesNotContainAnyElementsOf(gateways);
        traffic.stop();
        assertThat(traffic.awaitResponses(TIMEOUT)).as("abandoned deliveries").isZero();
      }
      assertTheConnectionIsRead();
      hookline("audit");
      assertExact(log.history(), servers.writer());
      assertAGatewayAlwaysResponded(log.history());
      hookline("backup");
      recoverAStoppedJob();
      assertExact(log.history(), servers.writer());
      patiently("hookline status").untilAsserted(() -> hookline("status"));
    }
  }

  /** Follows docs/install/kubernetes.md#flinks-key. */
  private void createFlinksKey() {
    String script =
        """
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 -subj /CN=Hookline -keyout - \\
          -addext subjectAltName=DNS:hookline-jobmanager,DNS:hookline-jobmanager-ready,DNS:localhost,IP:127.0.0.1 > flink.pem &&
        openssl pkcs12 -export -in flink.pem -passout pass:hookline -out flink.p12""";
    CommandOutput.check(credentials.directory(), TIMEOUT, List.of("bash", "-c", script));
    namespace.kubectl(
        "create",
        "secret",
        "generic",
        "hookline-flink",
        "--from-file=" + credentials.flinkKeyStore());
  }

  /** Uses a port forward, because the API server's proxy cannot present a client certificate. */
  private FlinkClient flink() {
    URI url = URI.create("https://localhost:" + namespace.forward("hookline-jobmanager", 8081));
    HttpCredentials.useCertificate(url, credentials);
    return new FlinkClient(url);
  }

  private void install(ExternalServers servers, String images) throws IOException {
    assertThat(namespace.run("kubectl", "run", "root", "--image=none", "--dry-run=server").text())
        .as("a pod without a security context")
        .contains("violates PodSecurity");
    namespace.createSecret("hookline", servers.passwords());
    namespace.createSecret("hookline-webhooks", Map.of("all", webhookSecret));
    Map<String, Object> sources = new HashMap<>();
    ChaosWorkload.SOURCES.forEach(source -> sources.put(source, List.of("${file:all}")));
    Map<String, Object> organisations = new HashMap<>();
    ChaosWorkload.ORGS.forEach(org -> organisations.put(org, Map.of("secrets", sources)));
    Map<String, Object> all = new HashMap<>(servers.values());
    int colon = images.lastIndexOf(':');
    all.put(
        "image",
        Map.of("repository", images.substring(0, colon), "tag", images.substring(colon + 1)));
    all.put("gateway", Map.of("organisations", organisations));
    new ObjectMapper().writeValue(values.toFile(), all);
    helmUpgrade("--install", "--wait");
    awaitCheckpoint();
    assertParallelism(2);
    report("installed");
  }

  /**
   * Adds a Gitea connection while the pods are already running. Its API URL can be a dummy, because
   * the worker calls it only after a push.
   */
  private void createAConnection() throws IOException {
    String file =
        "{webhook: {secrets: [%s]}, api: {url: 'http://127.0.0.1:1', token: unused}}"
            .formatted("s" + webhookSecret);
    namespace.createSecret("hookline-connections", Map.of("mounted.gitea.yaml", file));
  }

  private void assertTheConnectionIsRead() {
    patiently("the connection's secret and task")
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              assertThat(get("hookline-admin", "8081", "/settings")).contains("\"mounted\"");
              assertThat(get("hookline-worker", "8084", "/tasks"))
                  .contains("commits-gitea-mounted");
            });
    namespace.kubectl(
        "exec", "deployment/hookline-worker", "--", "touch", "/var/lib/hookline-journals/probe");
    report("a mounted connection is read");
  }

  /** Asks from the cli pod, because the API server's proxy does not pass on the admin token. */
  private String get(String service, String port, String path) {
    String request =
        "exec 3<>/dev/tcp/$1/$2 && printf 'GET %s HTTP/1.0\\r\\nHost: %s\\r\\nAuthorization: Bearer %s\\r\\n\\r\\n'"
            + " $3 $1 $(cat /etc/hookline-credentials/admin-token) >&3 && cat <&3";
    return namespace.kubectl(
        "exec", "deployment/hookline-cli", "--", "bash", "-c", request, "get", service, port, path);
  }

  private void rejectABlock(ExternalServers servers) {
    String alter = "ALTER TABLE normalized_events ";
    servers.writer().text(alter + "ADD CONSTRAINT no_row CHECK org = ''", "TSV");
    patiently("a rejected block in S3")
        .until(
            () -> servers.objects("flink/rejected-blocks/hookline.normalized_events"),
            names -> names.stream().anyMatch(name -> name.endsWith(".txt")));
    servers.writer().text(alter + "DROP CONSTRAINT no_row", "TSV");
    report("a rejected block is in S3");
  }

  private void deleteTheLeaderAndThenTheNewStandby() {
    long before = awaitCheckpoint();
    String leader = leader();
    String standby = otherJobManager(leader);
    namespace.kubectl("delete", leader);
    namespace.kubectl("rollout", "status", JOB_MANAGER);
    awaitCheckpoint();
    assertRestoredAtLeast(before);
    report("deleted the leader, and %s leads; the standby was %s".formatted(leader(), standby));

    leader = leader();
    namespace.kubectl("delete", otherJobManager(leader));
    namespace.kubectl("rollout", "status", JOB_MANAGER);
    awaitCheckpoint();
    assertThat(leader()).as("the leader after a new standby has started").isEqualTo(leader);
    report("deleted the standby");
  }

  /** Returns the pod whose address Flink has published for its REST API. */
  private String leader() {
    String published =
        namespace.kubectl("get", "configmap/hookline-job-cluster-config-map", "--output=json");
    return namespace.pods("jobmanager").stream()
        .filter(pod -> published.contains("https://" + address(pod) + ":"))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no pod leads: " + published));
  }

  private String address(String pod) {
    return namespace.kubectl("get", pod, "--output=jsonpath={.status.podIP}").strip();
  }

  private String otherJobManager(String pod) {
    return namespace.pods("jobmanager").stream()
        .filter(other -> !other.equals(pod))
        .findFirst()
        .orElseThrow();
  }

  private void deleteOnePod(String component) {
    long before = awaitCheckpoint();
    namespace.kubectl("delete", namespace.pods(component).get(0));
    namespace.kubectl("rollout", "status", "deployment/hookline-" + component);
    assertThat(awaitCheckpoint()).isGreaterThan(before);
    if (component.equals("taskmanager")) {
      assertRestoredAtLeast(before);
    }
    report("deleted a pod of the " + component);
  }

  /**
   * Upgrades to another parallelism, and returns a checkpoint of the new job. That job must have
   * restored the given checkpoint or a later one.
   */
  private long upgradeToParallelism(int parallelism, long checkpoint) {
    helmUpgrade("--wait", "--set=job.parallelism=" + parallelism, GATEWAY_SETTING);
    long next = awaitCheckpoint();
    assertParallelism(parallelism);
    assertRestoredAtLeast(checkpoint);
    report("upgraded to parallelism " + parallelism);
    return next;
  }

  /**
   * Runs an upgrade with an unusable checkpoint directory, as if S3 were down at the start. Flink
   * then fails the job, and tries to remove its data.
   */
  private void failAnUpgrade() {
    helmUpgrade(
        "--set=job.flink.execution\\.checkpointing\\.dir=nowhere://bucket/checkpoints",
        GATEWAY_SETTING);
    awaitJobManagerExit("Could not start the JobMaster");
    report("an upgrade has failed");
  }

  /** Stops the job, and recovers it with the steps of docs/operate/backup.md. */
  private void recoverAStoppedJob() {
    awaitCheckpoint();
    flink().stopWithSavepoint(Duration.ofSeconds(30));
    awaitJobManagerExit("cannot start: the job was cancelled, stopped");
    try (ChildProcess recover =
        namespace.start(
            "recover",
            "exec",
            CLI,
            "--",
            "hookline",
            "recover",
            "--backup=latest",
            "--yes",
            "--flink-is-down")) {
      awaitOutput(recover, "Stop the job now");
      namespace.kubectl("scale", JOB_MANAGER, "--replicas=0");
      awaitOutput(recover, "Remove the job's checkpoints now");
      namespace.kubectl("delete", "configmap", "-l", "app=hookline-job");
      namespace.kubectl("scale", JOB_MANAGER, "--replicas=2");
      assertThat(recover.awaitExit(TIMEOUT)).as(recover.logTail()).isTrue();
      assertThat(recover.exitCode()).as(recover.logTail()).isZero();
    }
    report("recovered a stopped job");
  }

  private void assertExact(SenderHistory history, ClickHouseClient sql) {
    Observations observed =
        new Observations(
            history,
            new TablesReader(sql).read(),
            ObjectComparison.ofIdleJob(sql).stream()
                .filter(one -> !one.table().endsWith("_reports"))
                .filter(one -> !one.table().equals("service_alerts"))
                .toList(),
            List.of());
    assertThat(Checkers.check(observed)).isEmpty();
    report(
        "exactly once: %d deliveries acknowledged, %d events"
            .formatted(history.acknowledged().size(), observed.tables().events().size()));
  }

  /**
   * Asserts that no valid delivery met a closed port or a Service without pods, because GitHub
   * would not retry it.
   */
  private void assertAGatewayAlwaysResponded(SenderHistory history) {
    List<Attempt> failed =
        history.specs().stream()
            .filter(spec -> spec.expectation() != Expectation.REFUSED)
            .flatMap(spec -> history.attempts(spec.identity()).stream())
            .filter(attempt -> attempt.status() / 100 != 2)
            .toList();
    report(failed.size() + " attempts of valid deliveries got no 2xx");
    assertThat(failed)
        .as("errors of the API server's proxy")
        .noneMatch(attempt -> attempt.detail().matches("(?s).*(\"Status\"|trying to reach).*"));
  }

  private void assertParallelism(int expected) {
    List<FlinkClient.Subtask> tasks =
        patiently("the tasks")
            .until(() -> flink().tasks(), read -> read.value().isPresent())
            .value()
            .orElseThrow();
    assertThat(tasks.stream().mapToInt(FlinkClient.Subtask::subtask).max()).hasValue(expected - 1);
  }

  private void assertRestoredAtLeast(long checkpoint) {
    String path = flink().restoredFrom().value().orElse("nothing");
    assertThat(path).as("what the job restored").matches("s3://.*/chk-\\d+");
    assertThat(Long.parseLong(path.substring(path.lastIndexOf('-') + 1)))
        .isGreaterThanOrEqualTo(checkpoint);
  }

  /** Waits until a checkpoint that began after this call has completed, and returns its id. */
  private long awaitCheckpoint() {
    long seen = completedCheckpoint(0);
    // Only one checkpoint runs at a time, so the one after the next has not begun yet.
    return completedCheckpoint(seen + 2);
  }

  private long completedCheckpoint(long minId) {
    return patiently("checkpoint " + minId + " or a later one")
        .until(
            () -> flink().latestCheckpoint().filter(latest -> latest.id() >= minId),
            read -> read.value().isPresent())
        .value()
        .orElseThrow()
        .id();
  }

  private void awaitJobManagerExit(String reason) {
    patiently("the JobManager exits")
        .untilAsserted(
            () ->
                assertThat(namespace.pods("jobmanager"))
                    .map(pod -> namespace.run("kubectl", "logs", pod, "--previous").text())
                    .anySatisfy(log -> assertThat(log).containsIgnoringCase(reason)));
  }

  private static void awaitOutput(ChildProcess process, String text) {
    process.awaitReady(text, () -> process.logTail().contains(text), TIMEOUT);
  }

  private Traffic traffic(HistoryLog log) {
    URI gateway = namespace.service("hookline-gateway", "webhooks");
    ChaosWorkload workload =
        new ChaosWorkload(SEED, Clock.systemUTC(), (org, source) -> webhookSecret);
    Supplier<ScheduledDelivery> throughProxy =
        () -> {
          ScheduledDelivery next = workload.get();
          // Skip the sources that use a bearer token, because the Kubernetes API server's proxy
          // would take the token as its own credentials.
          while (next.spec().identity().matches("[^:]*:(api|alertmanager|custom-backend):.*")) {
            next = workload.get();
          }
          return new ScheduledDelivery(
              next.spec(),
              next.request().to(gateway.getPath() + next.request().path()),
              next.start(),
              next.delay(),
              next.repeated().to(gateway.getPath() + next.repeated().path()),
              next.repeat(),
              next.pause());
        };
    return new Traffic(
        new Sender(List.of(gateway), log),
        throughProxy,
        Integer.MAX_VALUE,
        DELIVERIES_PER_SECOND,
        MAX_PENDING_DELIVERIES);
  }

  private void helmUpgrade(String... options) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "upgrade",
                "hookline",
                ROOT.resolve("deploy/helm/hookline").toString(),
                "--values=" + ROOT.resolve("chaos-tests/src/test/resources/kubernetes/values.yaml"),
                "--values=" + values,
                "--timeout=" + TIMEOUT.toSeconds() + "s"));
    arguments.addAll(List.of(options));
    namespace.helm(arguments.toArray(String[]::new));
  }

  private void hookline(String command) {
    namespace.kubectl("exec", CLI, "--", "hookline", command);
  }

  private static ConditionFactory patiently(String what) {
    return await(what).atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(2));
  }

  private void report(String step) {
    System.out.printf("%4d s  %s%n", Duration.between(started, Instant.now()).toSeconds(), step);
  }

  private static String variable(String name, String pattern, String meaning) {
    String value = System.getenv().getOrDefault(name, "");
    assertThat(value)
        .as("set %s to %s; see docs/internals/testing.md", name, meaning)
        .matches(pattern);
    return value;
  }
}
