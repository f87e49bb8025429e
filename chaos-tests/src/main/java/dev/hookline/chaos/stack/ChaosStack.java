package dev.hookline.chaos.stack;

import dev.hookline.chaos.checker.WrongClock;
import dev.hookline.chaos.hosts.Hosts;
import dev.hookline.chaos.tables.Ledger;
import dev.hookline.chaos.tables.MergeBlocker;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.Connections;
import dev.hookline.config.KafkaAccess;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.flink.FlinkJob;
import dev.hookline.standalone.servers.CloseInReverse;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Host;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.kafka.KafkaCluster;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.supervisor.ServerGroup;
import dev.hookline.standalone.supervisor.ServerProcess;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ServerSocketFactory;
import redis.clients.jedis.Jedis;

/**
 * Runs the product as real processes: two gateways, the job, the worker, the console, Kafka, Redis
 * and ClickHouse. Gateways, job and worker connect through proxies. The console and the suite
 * itself connect directly.
 *
 * <pre>
 *   traffic ─► gateway-1, gateway-2 ─► proxy ─► Redis
 *                        └───────────► proxy ─► Kafka ─► proxy ─► job ─► proxy ─► ClickHouse ◄─ proxy ◄─ worker
 * </pre>
 *
 * <p>On {@link Hosts}, it has three brokers without a proxy, and a standby JobManager with
 * ZooKeeper.
 */
public final class ChaosStack implements AutoCloseable {

  public static final int GATEWAYS = 2;

  /**
   * The name of the worker's proxy to ClickHouse. The worker does not share the job's proxy, so
   * that it cannot trigger a fault that is meant for one of the job's inserts.
   */
  public static final String WORKER_PROXY = "worker";

  /** The name of the proxy through which {@link #startCommand} reaches ClickHouse. */
  public static final String COMMAND_PROXY = "command";

  /**
   * The size of the {@link SmallDisk} for ClickHouse's data. Inserts need 256 MiB of free space,
   * and 20 fault schedules write about another 256 MiB.
   */
  private static final int SMALL_DISK_MIB = 1024;

  /** The time that a load balancer takes to notice that a gateway does not respond. */
  private static final Duration HEALTH_CHECK_DELAY = Duration.ofSeconds(10);

  private static final Duration JOB_TIMEOUT = Duration.ofMinutes(5);
  private static final int REDIS_TIMEOUT_MILLIS = 60_000;

  private final StackPlan plan;
  private final Consumer<String> progress;
  private final Map<String, FaultyProxy> proxies = new LinkedHashMap<>();
  private final List<ServerProcess> gateways = new ArrayList<>();

  private final List<AutoCloseable> opened = new ArrayList<>();

  private final List<WrongClock> wrongClocks = new CopyOnWriteArrayList<>();
  private final Set<String> deletedEvents = ConcurrentHashMap.newKeySet();

  private DataDirectory directory;
  private Hosts hosts;
  private ZooKeeperServer zooKeeper;
  private ServerGroup servers;
  private KafkaCluster brokers;
  private SmallDisk disk;
  private JobCluster job;
  private FlinkClient flink;
  private ServerLauncher launcher;
  private ServerProcess worker;
  private ServerProcess console;

  private ChaosStack(StackPlan plan, Consumer<String> progress) {
    this.plan = plan;
    this.progress = progress;
    this.directory = new DataDirectory(plan.directory());
  }

  /** Starts all processes and waits until the job runs. After a failure nothing is left running. */
  public static ChaosStack start(StackPlan plan, Consumer<String> progress) {
    ChaosStack stack = new ChaosStack(plan, progress);
    try {
      stack.startServers();
      stack.createSchema();
      stack.startJob();
      stack.startGatewaysAndWorker();
      stack.awaitJob();
      return stack;
    } catch (Exception e) { // A wait that is interrupted throws an undeclared exception.
      CloseInReverse.after(e, stack.opened);
      throw e;
    }
  }

  private void startServers() {
    if (plan.hosts()) {
      hosts = closeLater(HostSettings.createHosts(plan.directory()));
      directory = new DataDirectory(plan.directory(), hosts::host);
      zooKeeper = closeLater(ZooKeeperServer.start(plan.dist().resolve("lib/flink"), directory));
    }
    if (plan.smallDisk()) {
      try {
        disk = closeLater(SmallDisk.mount(directory.data("clickhouse"), SMALL_DISK_MIB));
      } catch (IOException e) {
        throw new StandaloneException("cannot mount a small disk: " + e.getMessage(), e);
      }
    }
    List<ServerType> types = new ArrayList<>(List.of(ServerType.REDIS, ServerType.CLICKHOUSE));
    ServerGroup.Builder builder = ServerGroup.builder(directory, plan.dist()).progress(progress);
    if (plan.brokers() == 1) {
      types.add(ServerType.KAFKA);
      int proxied = LoopbackPort.free();
      FaultyProxy proxy = openProxy("kafka", "tcp://127.0.0.1:" + proxied);
      builder.broker(broker -> broker.proxied(proxied, proxy.port()));
    }
    servers = closeLater(builder.servers(types).start());
    if (plan.brokers() > 1) {
      progress.accept("starting " + plan.brokers() + " brokers");
      String overrides = plan.hosts() ? HostSettings.KAFKA : "";
      brokers =
          closeLater(KafkaCluster.start(plan.dist().resolve("lib/kafka"), directory, overrides));
    }
    openProxy("redis", servers.redis().url());
    openProxy("clickhouse", servers.clickHouse().httpUrl());
  }

  private FaultyProxy openProxy(String component, String serverUrl) {
    URI url = URI.create(serverUrl);
    InetSocketAddress server = new InetSocketAddress(url.getHost(), url.getPort());
    InetAddress address = new InetSocketAddress(proxyHost(), 0).getAddress();
    FaultyProxy proxy =
        closeLater(FaultyProxy.to(server, ServerSocketFactory.getDefault(), address));
    proxies.put(component, proxy);
    return proxy;
  }

  private String proxyHost() {
    return plan.hosts() ? Hosts.SUITE_ADDRESS : Host.LOCAL.address();
  }

  private String proxyAddress(String component) {
    return proxyHost() + ":" + proxy(component).port();
  }

  /** Migrates an empty ClickHouse, and adds the suite's tables. */
  public void createSchema() {
    migrate();
    PaymentTables.create(
        sql(MigrationSettings.MIGRATION, Password.MIGRATION), directory.data("payment-tables"));
    Ledger.create(sql());
    MergeBlocker.apply(sql());
    new BreakableView(sql()).create();
  }

  /** Applies the migrations, and creates the topics. */
  public void migrate() {
    progress.accept("migrating");
    new Migrator(
            MigrationSettings.of(
                URI.create(servers.clickHouse().httpUrl()),
                MigrationSettings.MIGRATION,
                servers.password(Password.MIGRATION),
                servers.clickHouse().analystPassword()))
        .migrate();
    TopicSetup.apply(kafka().endpoint());
  }

  private void startJob() {
    progress.accept("starting the job");
    Map<String, String> environment =
        Map.of(
            "HOOKLINE_KAFKA", kafkaForClients(),
            "HOOKLINE_CLICKHOUSE", "http://" + proxyAddress("clickhouse"),
            "HOOKLINE_JOB_PASSWORD", servers.password(Password.JOB),
            "HOOKLINE_REJECTED_BLOCKS_DIR", plan.directory().resolve("rejected-blocks").toString());
    job =
        closeLater(
            new JobCluster(
                plan.dist().resolve("lib/flink"),
                directory,
                FlinkJob.of(plan.dist().resolve("job/flink-jobs.jar"))
                    .withArgs("--config", plan.root().resolve("conf/job.yaml").toString())
                    .withEnvironment(environment),
                Optional.ofNullable(zooKeeper)));
    job.start(JobCluster.PARALLELISM);
    flink = job.cluster().rest();
  }

  private void startGatewaysAndWorker() {
    progress.accept("starting the gateways, the worker and the console");
    launcher = new ServerLauncher(plan.dist(), directory, kafkaForClients());
    for (int number = 1; number <= GATEWAYS; number++) {
      gateways.add(closeLater(launcher.startGateway("gateway-" + number, proxyAddress("redis"))));
    }
    openProxy(COMMAND_PROXY, servers.clickHouse().httpUrl());
    openProxy(WORKER_PROXY, servers.clickHouse().httpUrl());
    String clickHouseUrl = "http://" + proxyAddress(WORKER_PROXY);
    worker =
        closeLater(
            launcher.startWorker(servers.clickHouse(), clickHouseUrl, job.cluster().endpoint()));
    console =
        closeLater(
            launcher.startConsole(
                servers.clickHouse(), job.cluster().endpoint(), worker.endpoint()));
  }

  private <T extends AutoCloseable> T closeLater(T resource) {
    opened.add(resource);
    return resource;
  }

  private String kafkaForClients() {
    return plan.brokers() == 1 ? proxyAddress("kafka") : kafka().endpoint();
  }

  /** Waits until all tasks of the job run. */
  public void awaitJob() {
    new Wait("the job to run", JOB_TIMEOUT)
        .pollingEvery(Duration.ofMillis(250))
        .until(flink::runningJob, running -> running.value().isPresent());
  }

  /** Returns the gateways' webhook addresses, in the order of their numbers. */
  public List<URI> gatewayAddresses() {
    return gateways.stream().map(gateway -> URI.create(gateway.endpoint())).toList();
  }

  /**
   * Returns whether a load balancer would send requests to a gateway. Gateways are numbered from 1.
   */
  public boolean isInRotation(int gateway) {
    return hosts == null || !hosts.isIsolatedFor(gateway(gateway).name(), HEALTH_CHECK_DELAY);
  }

  /** Returns whether each process has its own simulated host. */
  public boolean hasHosts() {
    return plan.hosts();
  }

  /** Returns the simulated hosts. {@link StackPlan#hosts} must be set. */
  public Hosts hosts() {
    return Objects.requireNonNull(hosts, "this stack has no hosts");
  }

  /** Returns the modifiable list of all periods in which a gateway's clock was wrong. */
  public List<WrongClock> wrongClocks() {
    return wrongClocks;
  }

  /** Returns the modifiable set of the identities of all events that were deleted on purpose. */
  public Set<String> deletedEvents() {
    return deletedEvents;
  }

  /** Starts {@code hookline} with these arguments. The caller must end the process. */
  public ChildProcess startCommand(List<String> arguments) {
    String url = "http://" + proxyAddress(COMMAND_PROXY);
    return launcher.startCommand(arguments, servers.clickHouse(), url, job.cluster().endpoint());
  }

  /** Returns a gateway by its number, from 1. */
  public ManagedService gateway(int number) {
    return gateways.get(number - 1);
  }

  /** Returns the broker, or all three brokers as one service. */
  public ManagedService kafka() {
    return brokers == null ? servers.kafka() : brokers;
  }

  /** Returns one of three brokers by its node id, from 1. */
  public ManagedService broker(int node) {
    return Objects.requireNonNull(brokers, "this stack has one broker").broker(node);
  }

  public ManagedService worker() {
    return worker;
  }

  public ManagedService console() {
    return console;
  }

  public ManagedService redis() {
    return servers.redis();
  }

  public ManagedService clickHouse() {
    return servers.clickHouse();
  }

  /** Returns Flink's processes. */
  public JobCluster job() {
    return job;
  }

  public FlinkClient flink() {
    return flink;
  }

  /** Opens a new client for the webhook topic, which the caller must close. */
  public WebhookLog openLog() {
    return new WebhookLog(connections().kafka());
  }

  /** Returns the Kafka, Flink and ClickHouse connections that an audit needs. */
  public Connections connections() {
    KafkaConfig kafka = new KafkaConfig(kafka().endpoint(), KafkaAccess.NONE);
    return new Connections(kafka, flink, sql("hookline_auditor", Password.AUDITOR));
  }

  /** Returns the directory with the data of all components. */
  public DataDirectory directory() {
    return directory;
  }

  /** Runs a query on a new connection to Redis. */
  public <T> T queryRedis(Function<Jedis, T> query) {
    try (Jedis client = new Jedis(URI.create(redis().endpoint()), REDIS_TIMEOUT_MILLIS)) {
      client.auth(servers.password(Password.REDIS));
      return query.apply(client);
    }
  }

  /** Returns a client of ClickHouse's writer user. */
  public ClickHouseClient sql() {
    return sql(MigrationSettings.WRITER, Password.WRITER);
  }

  private ClickHouseClient sql(String user, Password password) {
    URI url = URI.create(servers.clickHouse().httpUrl());
    return new ClickHouseClient(
        url, user, servers.password(password), MigrationSettings.DEFAULT_DATABASE);
  }

  /**
   * Returns the file system that holds ClickHouse's data. {@link StackPlan#smallDisk} must be set.
   */
  public SmallDisk smallDisk() {
    return Objects.requireNonNull(disk, "this stack has no small disk");
  }

  /**
   * Returns a proxy by its name: {@code kafka}, {@code redis}, {@code clickhouse}, {@code worker}
   * or {@code command}.
   */
  public FaultyProxy proxy(String component) {
    return Objects.requireNonNull(proxies.get(component), "no proxy for " + component);
  }

  /** Returns all processes in the order of their start. */
  public List<ManagedService> services() {
    List<ManagedService> services = new ArrayList<>(servers.services());
    if (brokers != null) {
      services.addAll(brokers.members());
    }
    if (zooKeeper != null) {
      services.add(zooKeeper);
    }
    services.addAll(job.cluster().members());
    services.addAll(gateways);
    services.add(worker);
    services.add(console);
    return services;
  }

  @Override
  public void close() {
    try {
      CloseInReverse.all(opened);
    } finally {
      opened.clear();
    }
  }
}
