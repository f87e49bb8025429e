package dev.hookline.standalone.supervisor;

import static dev.hookline.standalone.servers.LoopbackPort.portVariable;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.installation.FileCheck;
import dev.hookline.cli.installation.MigrationCheck;
import dev.hookline.cli.installation.ServerFiles;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.HashKeyStore;
import dev.hookline.config.KafkaAccess;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.config.StackCredentials;
import dev.hookline.console.ConsoleConfig;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.GatewayMain;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.postgres.PostgresServer;
import dev.hookline.standalone.servers.redis.RedisServer;
import dev.hookline.worker.WorkerConfig;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The files, ports and environment variables of a local stack. */
public final class StackSettings {
  /**
   * The names of the ports. Each port can be set by a variable such as {@code HOOKLINE_KAFKA_PORT}.
   */
  public static final List<String> PORTS =
      List.of(
          "gateway",
          "admin",
          "kafka",
          "redis",
          "flink",
          "clickhouse",
          "console",
          "postgres",
          "worker");

  /** The environment variable that lists the optional components to start, separated by commas. */
  public static final String WITH = "HOOKLINE_WITH";

  /** The name of the optional component that starts PostgreSQL, for the outbox and the alerts. */
  public static final String OUTBOX = "outbox";

  /** The environment variable with the number of TaskManagers; one is enough for the job. */
  public static final String TASK_MANAGERS = "HOOKLINE_TASK_MANAGERS";

  /** The environment variable that, if {@code true}, starts the console without a password. */
  public static final String OPEN_CONSOLE = "HOOKLINE_CONSOLE_OPEN";

  /** The environment variable that, if {@code false}, turns off fsync in Kafka and ClickHouse. */
  public static final String SYNC = "HOOKLINE_SYNC";

  private static final String BACKUP_TO = "HOOKLINE_BACKUP_TO";
  private static final int MAX_PORT = 65_535;

  private final CliContext context;
  private final Path gatewayConfig;
  private final Map<String, Integer> ports = new TreeMap<>();
  private final int taskManagers;
  private final boolean sync;
  private String gateway;
  private String admin;
  private String console;
  private FileCheck files;
  private Optional<String> redisUnavailableReason = Optional.empty();

  private StackSettings(CliContext context, Path gatewayConfig) {
    this.context = context;
    this.gatewayConfig = gatewayConfig;
    String count = context.environment().getOrDefault(TASK_MANAGERS, "").strip();
    if (!count.matches("[12]?")) {
      throw HooklineException.error(TASK_MANAGERS + " must be 1 or 2; got '" + count + "'");
    }
    this.taskManagers = count.isEmpty() ? 1 : Integer.parseInt(count);
    String syncValue = context.environment().getOrDefault(SYNC, "").strip();
    if (!syncValue.matches("true|false|")) {
      throw HooklineException.error(SYNC + " must be true or false; got '" + syncValue + "'");
    }
    this.sync = !syncValue.equals("false");
  }

  /**
   * Returns the settings of a stack, after checking that the required settings files and jars exist
   * and creating the data directory.
   *
   * @param gatewayConfig the gateway's configuration file
   * @throws HooklineException naming the file that is missing
   */
  static StackSettings of(CliContext context, Path gatewayConfig) {
    StackSettings settings = new StackSettings(context, gatewayConfig.toAbsolutePath().normalize());
    for (Path file :
        List.of(
            settings.gatewayConfig,
            settings.jobConfig(),
            settings.jobJar(),
            settings.consoleConfig(),
            settings.lib("gateway"),
            settings.lib("console"),
            settings.workerConfig(),
            settings.lib("worker"))) {
      if (!Files.exists(file)) {
        throw HooklineException.error(
            file
                + " is missing"
                + (file.startsWith(context.root().resolve("target"))
                    ? ": the build is incomplete; remove target/dist/.built and start again"
                    : ""));
      }
    }
    new DataDirectory(context.home()).makePrivate();
    Optional<String> fullDisk = new FullDiskGuard(context.home()).problem();
    if (fullDisk.isPresent()) {
      throw HooklineException.error(fullDisk.get() + ", and start again");
    }
    return settings;
  }

  /**
   * Returns whether {@link #WITH} asks for the outbox, which is the only optional component.
   *
   * @throws HooklineException if it names another component
   */
  public static boolean requestsOutbox(CliContext context) {
    List<String> components =
        Stream.of(context.environment().getOrDefault(WITH, "").split(","))
            .filter(component -> !component.isEmpty())
            .toList();
    if (!components.stream().allMatch(OUTBOX::equals)) {
      throw HooklineException.error("--with takes " + OUTBOX + "; got " + components);
    }
    return !components.isEmpty();
  }

  /**
   * Returns whether to start PostgreSQL for the outbox. It starts if {@link #WITH} asks for it, and
   * also if its data exists, because that data may contain accepted events.
   */
  boolean hasOutbox() {
    return requestsOutbox(context) || Files.exists(context.home().resolve("postgres/data"));
  }

  CredentialFiles credentials() {
    return new CredentialFiles(context.home().resolve("credentials"));
  }

  int taskManagers() {
    return taskManagers;
  }

  boolean sync() {
    return sync;
  }

  Path workerConfig() {
    return context.conf("worker.yaml");
  }

  String worker() {
    return "http://" + address("worker");
  }

  /** The folder or S3 URL for backups. */
  String backups() {
    String configured = context.environment().getOrDefault(BACKUP_TO, "").strip();
    return configured.isEmpty()
        ? new DataDirectory(context.home()).backups().toString()
        : configured;
  }

  private String outbox() {
    return hasOutbox() ? PostgresServer.url(port("postgres")) : "";
  }

  /**
   * Prepares the passwords, credentials and ports, disables the demo's public webhook secrets, and
   * finds or downloads Redis. It then validates the users' files. The caller must hold the data
   * directory's lock.
   *
   * @throws HooklineException naming the variable or the setting that cannot be used
   * @throws dev.hookline.standalone.servers.StandaloneException when a fixed port is in use
   */
  void prepare(Consumer<String> progress) {
    DataDirectory directory = new DataDirectory(context.home());
    Password.prepareAll(directory, context.environment());
    if (context.environment().getOrDefault(portVariable("gateway"), "").isBlank()) {
      // A proxy or a tunnel forwards to the gateway's port, so that port must not change.
      directory.requireStoredPortFree("gateway");
    }
    for (String component : PORTS) {
      ports.put(component, directory.choosePort(component, fixedPort(portVariable(component))));
    }
    credentials().prepare();
    new StackDirectory(context.home()).copyTablesOfArchive(context.dist());
    new StackDirectory(context.home()).copySchemas(context.conf().shipped(), progress);
    MigrationCheck.require(checkFiles(), progress);
    ConnectionStore.in(context.home()).replaceDemoSecrets();
    redisUnavailableReason = RedisServer.unavailableReason(progress);
    Map<String, String> environment = new HashMap<>(context.environment());
    environment.putAll(environment());
    prepareHashKey(HashKeyStore.of(environment), progress);
    try {
      GatewayConfig config = GatewayMain.load(gatewayConfig, environment);
      if (!config.kafka().bootstrapServers().equals(address("kafka"))) {
        throw new SettingException(
            "kafka.bootstrapServers",
            "must be \"${HOOKLINE_KAFKA}\" in " + gatewayConfig + ": the stack runs its own Kafka");
      }
      requireKafkaLogin(config.kafka().clientProperties(), gatewayConfig);
      gateway = url(config.listen());
      admin = url(config.admin());
      console =
          url(
              Settings.load(consoleConfig(), ConsoleConfig.class, workerAndConsoleEnvironment())
                  .listen());
      WorkerConfig worker = WorkerConfig.load(workerConfig(), workerAndConsoleEnvironment());
      requireKafkaLogin(worker.kafka().clientProperties(), workerConfig());
    } catch (SettingException e) {
      throw HooklineException.error(e.getMessage(), e);
    }
  }

  /** Only warns, because the sources that hash nothing work without the key. */
  private static void prepareHashKey(HashKeyStore keys, Consumer<String> progress) {
    try {
      keys.generateOnce();
      var unused = keys.read();
    } catch (SettingException e) {
      progress.accept("warning: sources with 'hash' get 503, because " + e.getMessage());
    }
  }

  private FileCheck checkFiles() {
    // These stand in for the gateway's addresses until its file is known to be valid.
    gateway = "http://" + address("gateway");
    admin = "http://" + address("admin");
    files =
        FileCheck.run(
            Optional.of(
                new ServerFiles(
                    gatewayConfig, workerConfig(), consoleConfig(), jobConfig(), jobJar())),
            Optional.of(ConnectionStore.in(context.home())),
            context.conf().folders("tables"),
            workerAndConsoleEnvironment());
    return files;
  }

  /**
   * Returns the variables that a stack with an outbox would give its processes, so that their files
   * can be loaded. It opens no port, and writes only passwords into the context's data directory.
   */
  public static Map<String, String> standInEnvironment(CliContext context) {
    StackSettings settings = new StackSettings(context.with(WITH, OUTBOX), context.home());
    Password.prepareAll(new DataDirectory(context.home()), Map.of());
    PORTS.forEach(name -> settings.ports.put(name, PORTS.indexOf(name) + 1));
    settings.gateway = "http://" + settings.address("gateway");
    settings.admin = "http://" + settings.address("admin");
    Map<String, String> variables = settings.workerAndConsoleEnvironment();
    variables.put("HOOKLINE_KAFKA_PROPERTIES", "");
    return variables;
  }

  /** Returns what {@link #prepare} has found in the users' files. */
  FileCheck files() {
    return files;
  }

  private static void requireKafkaLogin(KafkaAccess access, Path file) {
    if (access.equals(KafkaAccess.NONE)) {
      throw new SettingException(
          "kafka.clientProperties",
          "must be \"${HOOKLINE_KAFKA_PROPERTIES}\" in " + file + ": Kafka needs a password");
    }
  }

  /** Returns why the stack runs without Redis, or empty if Redis is available. */
  Optional<String> redisUnavailableReason() {
    return redisUnavailableReason;
  }

  private int fixedPort(String variable) {
    String value = context.environment().getOrDefault(variable, "").strip();
    if (value.isEmpty()) {
      return 0;
    }
    if (!value.matches("\\d{1,5}") || Integer.parseInt(value) > MAX_PORT) {
      throw HooklineException.error(
          variable + " must be 0 (any free port) to 65535; got '" + value + "'");
    }
    return Integer.parseInt(value);
  }

  /** Returns a server's URL. Uses the loopback address if the server listens on all addresses. */
  private static String url(InetSocketAddress address) {
    String host = address.getHostString();
    return "http://%s:%d"
        .formatted(
            host.equals("0.0.0.0") || host.equals("::") ? "127.0.0.1" : host, address.getPort());
  }

  int port(String component) {
    return ports.get(component);
  }

  private String address(String component) {
    return "127.0.0.1:" + ports.get(component);
  }

  String gateway() {
    return gateway;
  }

  String admin() {
    return admin;
  }

  String console() {
    return console;
  }

  Path consoleConfig() {
    return context.conf("console.yaml");
  }

  /** Returns the variables that conf/worker.yaml and conf/console.yaml refer to. */
  Map<String, String> workerAndConsoleEnvironment() {
    Map<String, String> variables = new HashMap<>(context.environment());
    variables.putAll(environment());
    variables.putAll(context.conf().variables());
    variables.put(portVariable("console"), Integer.toString(port("console")));
    variables.put(portVariable("worker"), Integer.toString(port("worker")));
    variables.put("HOOKLINE_WORKER", worker());
    variables.putIfAbsent("HOOKLINE_SQL_EDITOR", "http://" + address("clickhouse"));
    variables.put("HOOKLINE_GATEWAY", gateway);
    variables.put("HOOKLINE_ADMIN", admin);
    variables.put(BACKUP_TO, backups());
    variables.put("HOOKLINE_ERASURE_DIR", context.home().resolve("erasures").toString());
    variables.put("HOOKLINE_FLINK", "https://" + address("flink"));
    return variables;
  }

  Path gatewayConfig() {
    return gatewayConfig;
  }

  Path jobConfig() {
    return context.conf("job.yaml");
  }

  Path jobJar() {
    return context.dist().resolve("job/flink-jobs.jar");
  }

  private Path lib(String component) {
    return context.dist().resolve("lib").resolve(component);
  }

  /** The variables that conf/demo.yaml and conf/job.yaml refer to. */
  Map<String, String> environment() {
    Path home = context.home();
    Map<String, String> variables = new HashMap<>(Password.variables(new DataDirectory(home)));
    if (Boolean.parseBoolean(context.environment().get(OPEN_CONSOLE))) {
      variables.keySet().removeIf(name -> name.startsWith("HOOKLINE_CONSOLE_PASSWORD"));
    }
    variables.put(portVariable("gateway"), Integer.toString(port("gateway")));
    variables.put(portVariable("admin"), Integer.toString(port("admin")));
    variables.put("HOOKLINE_KAFKA", address("kafka"));
    variables.put("HOOKLINE_KAFKA_PREFIX", kafkaPrefix());
    variables.put("HOOKLINE_KAFKA_PROPERTIES", credentials().kafkaProperties().toString());
    variables.put(StackCredentials.VARIABLE, credentials().directory().toString());
    variables.put("HOOKLINE_OUTBOX", outbox());
    variables.put("HOOKLINE_DURABILITY", hasOutbox() ? "kafka-or-outbox" : "kafka");
    variables.put(
        "HOOKLINE_REDIS", redisUnavailableReason.isPresent() ? "" : "redis://" + address("redis"));
    variables.put("HOOKLINE_CLICKHOUSE", "http://" + address("clickhouse"));
    variables.put(ConnectionStore.VARIABLE, ConnectionStore.in(home).directory().toString());
    variables.put("HOOKLINE_REJECTED_BLOCKS_DIR", home.resolve("rejected-blocks").toString());
    return variables;
  }

  private String kafkaPrefix() {
    return context.environment().getOrDefault("HOOKLINE_KAFKA_PREFIX", "");
  }

  /** Returns the text of the installation file, which tells commands the stack's addresses. */
  String installationFile() {
    return """
        # The stack that runs here; the commands read it. Written by 'hookline up'.
        gateway: "%s"
        admin: "%s"
        kafka: {bootstrapServers: "%s", prefix: "%s", maxRecordSize: "%s", clientProperties: credentials/kafka.properties}
        sync: %s
        flink: "https://%s"
        clickhouse:
          url: "http://%s"
          analystPassword: "${file:passwords/analyst}"
          auditorPassword: "${file:passwords/auditor}"
          writerPassword: "${file:passwords/writer}"
          jobPassword: "${file:passwords/job}"
          builderPassword: "${file:passwords/builder}"
          migrationPassword: "${file:passwords/migration}"
        tables: "%s"
        shippedTables: "%s"
        outbox: {url: "%s", password: "${file:passwords/outbox}"}
        backup:
          to: "%s"
          accessKeyId: "${HOOKLINE_BACKUP_ACCESS_KEY_ID:-}"
          secretAccessKey: "${HOOKLINE_BACKUP_SECRET_ACCESS_KEY:-}"
        erasure: {directory: erasures, key: "${HOOKLINE_ERASURE_KEY:-}"}
        worker: "%s"
        console: "%s"
        gatewayConfig: "%s"
        connectionStore: connections
        credentials: credentials
        """
        .formatted(
            gateway,
            admin,
            address("kafka"),
            kafkaPrefix(),
            context.environment().getOrDefault("HOOKLINE_KAFKA_MAX_RECORD_SIZE", "28MiB"),
            sync,
            address("flink"),
            address("clickhouse"),
            context.conf().own().resolve("tables"),
            context.conf().shipped().resolve("tables"),
            outbox(),
            backups(),
            worker(),
            console,
            gatewayConfig);
  }
}
