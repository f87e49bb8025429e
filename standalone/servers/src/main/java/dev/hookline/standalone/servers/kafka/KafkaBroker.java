package dev.hookline.standalone.servers.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.PrivateFile;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.JavaServer;
import dev.hookline.standalone.servers.launch.Template;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.ProcessService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A Kafka broker that is also a controller. It accepts records up to 30 MiB and does not create
 * topics automatically. Records acknowledged with acks=all survive {@link #kill()}, but a power cut
 * can lose them unless the topic sets {@code flush.messages=1}.
 */
public final class KafkaBroker extends ProcessService {

  private final JavaServer jvm;
  private final int heapMib;
  private final String host;
  private final int port;
  private final String password;
  private final String clusterId;
  private final Path config;
  private final Path logDirs;

  private KafkaBroker(Builder options, String name, int port) {
    super(name, options.host() + ":" + port, options.directory.log(name));
    DataDirectory directory = options.directory;
    BrokerIdentity identity = options.identity;
    this.jvm = new JavaServer(name(), options.lib, directory, directory.data(name()));
    this.heapMib = options.heapMib;
    this.host = options.host();
    this.port = port;
    // Derive the cluster id, which has 22 Base64 characters, from the data directory, so that
    // brokers that share the directory form one cluster.
    UUID directoryHash = UUID.nameUUIDFromBytes(directory.root().toString().getBytes(UTF_8));
    this.clusterId = directoryHash.toString().replace("-", "").substring(0, 22);
    this.logDirs = directory.data(name()).resolve("data");
    Map<Integer, String> controllers =
        identity.controllers().isEmpty()
            ? Map.of(identity.node(), host + ":" + directory.choosePort("kafka-controller", 0))
            : identity.controllers();
    Map<String, Object> values = new HashMap<>(identity.settings(controllers));
    values.put("listeners", options.listeners(port, "127.0.0.1", options.proxiedPort));
    values.put(
        "advertised", options.listeners(port, options.advertisedHost, options.advertisedPort));
    values.put("dataDir", escaped(logDirs.toString()));
    this.password = options.password;
    String login = password.isEmpty() ? "" : BrokerLogin.brokerProperties(password);
    this.config = directory.data(name()).resolve("server.properties");
    PrivateFile.write(
        config, Template.render("kafka/server.properties", values) + options.overrides + login);
  }

  /** Escapes a value for a properties file, which Kafka reads as ISO 8859-1. */
  static String escaped(String path) {
    StringBuilder text = new StringBuilder();
    path.chars()
        .forEach(
            c ->
                text.append(c > '~' || c == '\\' ? "\\u%04x".formatted(c) : Character.toString(c)));
    return text.toString();
  }

  /**
   * Returns a builder for a broker.
   *
   * @param lib the directory with Kafka's jars, {@code <dist>/lib/kafka}
   */
  public static Builder builder(Path lib, DataDirectory directory) {
    return new Builder(lib, directory);
  }

  /** The address for clients, such as {@code 127.0.0.1:9092}. */
  public String bootstrapServers() {
    return endpoint();
  }

  @Override
  protected ChildProcess launch() {
    formatIfNew();
    return jvm.start(
        // Otherwise each thread would keep direct buffers of the size of the largest records, which
        // together exceed the JVM's limit.
        List.of(
            "-Xms" + heapMib + "m",
            "-Xmx" + heapMib + "m",
            "-Djdk.nio.maxCachedBufferSize=1048576"),
        "kafka.Kafka",
        List.of(config.toString()),
        Map.of());
  }

  @Override
  protected void awaitReady(ChildProcess started) {
    started.awaitReady(
        "a response from the broker on port " + port,
        () -> BrokerProbe.isUnfenced(host, port, password),
        START_TIMEOUT);
  }

  /** Formats the broker's storage directory, unless it is already formatted. */
  void formatIfNew() {
    if (Files.exists(logDirs.resolve("meta.properties"))) {
      return;
    }
    try (ChildProcess format =
        jvm.start(
            List.of("-Xmx128m"),
            "kafka.tools.StorageTool",
            List.of("format", "-t", clusterId, "-c", config.toString()),
            Map.of())) {
      if (!format.awaitExit(START_TIMEOUT) || format.exitCode() != 0) {
        throw new StandaloneException(
            "kafka: cannot format "
                + logDirs
                + ": "
                + format.logTail().lines().findFirst().orElse("no output"));
      }
    }
  }

  public static final class Builder {
    private final Path lib;
    private final DataDirectory directory;
    private int port;
    private int heapMib = 256;
    private String password = "";
    private String overrides = "";
    private int proxiedPort;
    private String advertisedHost = "127.0.0.1";
    private int advertisedPort;
    private BrokerIdentity identity = BrokerIdentity.singleBroker();

    private Builder(Path lib, DataDirectory directory) {
      this.lib = lib;
      this.directory = directory;
    }

    /**
     * Sets the port for clients. The default of 0 chooses a free port, which later starts reuse.
     */
    public Builder port(int chosen) {
      this.port = chosen;
      return this;
    }

    /**
     * Requires a {@link BrokerLogin} with this password on the client port and the controller port.
     * It cannot be combined with {@link #proxied}.
     */
    public Builder password(String required) {
      this.password = required;
      return this;
    }

    /** Sets the heap size in MiB; the default is 256. */
    public Builder heapMib(int mib) {
      this.heapMib = mib;
      return this;
    }

    /**
     * Adds a listener for clients behind a proxy.
     *
     * @param listening the broker's port to which the proxy connects
     * @param advertised the proxy's port, which the broker advertises to these clients
     */
    public Builder proxied(int listening, int advertised) {
      this.proxiedPort = listening;
      this.advertisedPort = advertised;
      return this;
    }

    /** Sets the advertised host of the {@linkplain #proxied proxy}; the default is 127.0.0.1. */
    public Builder proxyHost(String host) {
      this.advertisedHost = host;
      return this;
    }

    Builder identity(BrokerIdentity identity) {
      this.identity = identity;
      return this;
    }

    Builder overrides(String properties) {
      this.overrides = properties;
      return this;
    }

    private String host() {
      return directory.host(identity.brokerName()).address();
    }

    KafkaBroker prepare() {
      String name = identity.brokerName();
      return new KafkaBroker(this, name, directory.choosePort(name, port));
    }

    private String listeners(int clientPort, String proxyHost, int proxyPort) {
      return "PLAINTEXT://"
          + host()
          + ":"
          + clientPort
          + (proxiedPort == 0 ? "" : ",PROXIED://" + proxyHost + ":" + proxyPort);
    }

    /**
     * Starts the broker and waits until it can create topics.
     *
     * @throws StandaloneException if it does not become ready
     */
    public KafkaBroker start() {
      KafkaBroker broker = prepare();
      broker.begin();
      return broker;
    }
  }
}
