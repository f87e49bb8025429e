package dev.hookline.standalone.servers.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.JavaServer;
import dev.hookline.standalone.servers.launch.Template;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.ProcessService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * A Kafka broker that is also a controller. It accepts records up to 30 MiB and does not create
 * topics automatically. Records confirmed with acks=all survive {@link #kill()}, but not the loss
 * of the machine: Kafka does not force them to disk.
 */
public final class KafkaBroker extends ProcessService {
  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration FORMAT_LIMIT = Duration.ofSeconds(60);

  private final JavaServer part;
  private final int heapMib;
  private final int port;
  private final String clusterId;
  private final Path config;
  private final Path logDirs;

  private KafkaBroker(Builder options) {
    super(options.membership.brokerName());
    DataDirectory folder = options.folder;
    Membership membership = options.membership;
    this.part = new JavaServer(name(), options.lib, folder, folder.data(name()));
    this.heapMib = options.heapMib;
    this.port = folder.choosePort(name(), options.port, options.portSetting);
    // Brokers with the same folder are one cluster. An id has 22 characters of Base64.
    UUID ofFolder = UUID.nameUUIDFromBytes(folder.root().toString().getBytes(UTF_8));
    this.clusterId = ofFolder.toString().replace("-", "").substring(0, 22);
    this.logDirs = folder.data(name()).resolve("data");
    Map<Integer, Integer> controllers =
        membership.controllerPorts().isEmpty()
            ? Map.of(membership.node(), folder.choosePort("kafka-controller", 0, ""))
            : membership.controllerPorts();
    Map<String, Object> values = new HashMap<>(membership.settings(controllers));
    values.put("listeners", options.listeners(port, options.proxiedPort));
    values.put("advertised", options.listeners(port, options.advertisedPort));
    values.put("dataDir", escaped(logDirs));
    this.config =
        Template.write(
            "kafka/server.properties", values, folder.data(name()).resolve("server.properties"));
  }

  /** Escapes a value for a properties file. */
  private static String escaped(Path path) {
    return path.toString().replace("\\", "\\\\");
  }

  /**
   * Describes a broker.
   *
   * @param lib the folder with Kafka's jars, {@code <dist>/lib/kafka}
   * @param folder for data and logs
   */
  public static Builder builder(Path lib, DataDirectory folder) {
    return new Builder(lib, folder);
  }

  /** The address for clients, such as {@code 127.0.0.1:9092}. */
  public String bootstrapServers() {
    return endpoint();
  }

  @Override
  public String endpoint() {
    return "127.0.0.1:" + port;
  }

  @Override
  public Path log() {
    return part.folder().log(name());
  }

  @Override
  protected ChildProcess launch() {
    formatIfNew();
    return part.start(
        List.of("-Xms" + heapMib + "m", "-Xmx" + heapMib + "m"),
        "kafka.Kafka",
        List.of(config.toString()),
        Map.of());
  }

  @Override
  protected void awaitReady(ChildProcess started) {
    started.awaitReady(
        "an answer of the broker on port " + port,
        () -> BrokerProbe.isInService(port),
        START_LIMIT);
  }

  /** Prepares an empty data folder. {@link #launch()} does it too. */
  void formatIfNew() {
    if (Files.exists(logDirs.resolve("meta.properties"))) {
      return;
    }
    try (ChildProcess format =
        part.start(
            List.of("-Xmx128m"),
            "kafka.tools.StorageTool",
            List.of("format", "-t", clusterId, "-c", config.toString()),
            Map.of())) {
      if (!format.awaitExit(FORMAT_LIMIT) || format.exitCode() != 0) {
        throw new StandaloneException(
            "kafka: cannot format "
                + logDirs
                + ": "
                + format.logTail().lines().findFirst().orElse("no output"));
      }
    }
  }

  /** Options of a broker. */
  public static final class Builder {
    private final Path lib;
    private final DataDirectory folder;
    private int port;
    private String portSetting = "the broker's port";
    private int heapMib = 256;
    private int proxiedPort;
    private int advertisedPort;
    private Membership membership = Membership.alone();

    private Builder(Path lib, DataDirectory folder) {
      this.lib = Objects.requireNonNull(lib, "lib");
      this.folder = Objects.requireNonNull(folder, "folder");
    }

    /**
     * The port for clients; 0, the default, for a free one, the same at every start.
     *
     * @param setting the setting that chose the port, for the error if it is in use
     */
    public Builder port(int chosen, String setting) {
      this.port = chosen;
      this.portSetting = setting;
      return this;
    }

    /** The heap in MiB; the default is 256. */
    public Builder heapMib(int mib) {
      this.heapMib = mib;
      return this;
    }

    /**
     * Adds a listener for clients behind a proxy.
     *
     * @param listening the broker's port for the proxy
     * @param advertised the proxy's port, which the broker tells these clients
     */
    public Builder proxied(int listening, int advertised) {
      this.proxiedPort = listening;
      this.advertisedPort = advertised;
      return this;
    }

    Builder member(Membership of) {
      this.membership = of;
      return this;
    }

    KafkaBroker prepare() {
      return new KafkaBroker(this);
    }

    private String listeners(int own, int second) {
      return "PLAINTEXT://127.0.0.1:"
          + own
          + (proxiedPort == 0 ? "" : ",PROXIED://127.0.0.1:" + second);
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
