package dev.hookline.standalone.supervisor;

import dev.hookline.config.StackCredentials;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.flink.FlinkJob;
import dev.hookline.standalone.servers.CloseInReverse;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.DirectoryLock;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.kafka.KafkaBroker;
import dev.hookline.standalone.servers.postgres.PostgresServer;
import dev.hookline.standalone.servers.redis.RedisServer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Runs Kafka, Redis, PostgreSQL, ClickHouse and Flink as processes on loopback, with data, logs and
 * pid files in one locked directory. Call {@link #startFlink} once topics and tables exist. A
 * restart on the same directory keeps data, ports and passwords.
 */
public final class ServerGroup implements AutoCloseable {
  /**
   * The number of servers that start at once. Starting is CPU-bound, so on two cores a third would
   * gain nothing.
   */
  private static final int MAX_PARALLEL_STARTS = 2;

  private final Builder options;
  private final DirectoryLock lock;
  private final Map<ServerType, ManagedService> running = new EnumMap<>(ServerType.class);

  private boolean closed;

  private ServerGroup(Builder options, DirectoryLock lock) {
    this.options = options;
    this.lock = lock;
  }

  /**
   * Returns a builder, which by default starts Kafka, Redis and ClickHouse.
   *
   * @param dist the distribution, with {@code lib/kafka} and {@code lib/flink}
   */
  public static Builder builder(Path data, Path dist) {
    return builder(new DataDirectory(data), dist);
  }

  /**
   * Like {@link #builder(Path, Path)}, but runs each server on the host that the {@link
   * DataDirectory} assigns to it.
   */
  public static Builder builder(DataDirectory directory, Path dist) {
    return new Builder(directory, dist);
  }

  public DataDirectory directory() {
    return options.directory;
  }

  /** Returns one of the passwords that the servers were started with. */
  public String password(Password password) {
    return password.read(options.directory);
  }

  public KafkaBroker kafka() {
    return get(ServerType.KAFKA, KafkaBroker.class);
  }

  public RedisServer redis() {
    return get(ServerType.REDIS, RedisServer.class);
  }

  public EmbeddedClickHouse clickHouse() {
    return get(ServerType.CLICKHOUSE, EmbeddedClickHouse.class);
  }

  /** The Flink cluster, once it has been started. */
  public FlinkCluster flink() {
    return get(ServerType.FLINK, FlinkCluster.class);
  }

  /** Returns the running components, in the order of {@link ServerType}. */
  public synchronized List<ManagedService> services() {
    return List.copyOf(running.values());
  }

  /**
   * Starts the Flink cluster with its job. Call it once.
   *
   * @throws StandaloneException if it does not come up; the other components continue
   */
  public FlinkCluster startFlink(FlinkJob job, int taskManagers, StackCredentials credentials) {
    options.progress.accept("starting flink");
    // Not synchronized: the start takes seconds, and close() must not wait for it.
    FlinkCluster flink =
        FlinkCluster.builder(options.lib("flink"), options.directory, job)
            .restPort(options.port(ServerType.FLINK))
            .taskManagers(taskManagers)
            .mutualTls(credentials)
            .start();
    if (!registerUnlessClosed(flink)) {
      flink.close();
      throw new StandaloneException("flink: the stack was closed while it started");
    }
    return flink;
  }

  private synchronized boolean registerUnlessClosed(FlinkCluster flink) {
    if (!closed) {
      running.put(ServerType.FLINK, flink);
    }
    return !closed;
  }

  /**
   * Stops all components in reverse order, even if one of them fails to stop.
   *
   * @throws StandaloneException for the first failure, with later failures added as suppressed
   */
  @Override
  public synchronized void close() {
    closed = true;
    List<AutoCloseable> opened = new ArrayList<>(List.of(lock));
    for (ManagedService service : running.values()) {
      opened.add(
          () -> {
            options.progress.accept("stopping " + service.name());
            service.close();
          });
    }
    running.clear();
    CloseInReverse.all(opened);
  }

  private synchronized <T> T get(ServerType type, Class<T> serviceClass) {
    ManagedService service = running.get(type);
    if (service == null) {
      throw new IllegalStateException(type.label() + " is not running in this stack");
    }
    return serviceClass.cast(service);
  }

  private void startInfrastructure() {
    Password.prepareAll(options.directory, Map.of());
    ExecutorService starters = Executors.newFixedThreadPool(MAX_PARALLEL_STARTS);
    try {
      Map<ServerType, Future<ManagedService>> starting = new EnumMap<>(ServerType.class);
      for (ServerType type : options.servers) {
        starting.put(type, starters.submit(() -> start(type)));
      }
      List<RuntimeException> failures = new ArrayList<>();
      starting.forEach((type, service) -> collect(type, service, failures));
      if (!failures.isEmpty()) {
        RuntimeException first = failures.get(0);
        failures.subList(1, failures.size()).forEach(first::addSuppressed);
        throw first;
      }
    } finally {
      starters.shutdown();
    }
  }

  private ManagedService start(ServerType type) {
    options.progress.accept("starting " + type.label());
    return switch (type) {
      case KAFKA ->
          options
              .broker
              .apply(
                  KafkaBroker.builder(options.lib("kafka"), options.directory)
                      .port(options.port(type)))
              .start();
      case REDIS ->
          RedisServer.start(
              options.directory, options.port(type), password(Password.REDIS), options.progress);
      case POSTGRES ->
          PostgresServer.start(
              options.directory, options.port(type), password(Password.OUTBOX), options.progress);
      case CLICKHOUSE ->
          EmbeddedClickHouse.start(
              options.directory, options.port(type), options.backups, options.sync);
      case FLINK -> throw new IllegalArgumentException(type.label() + " is not started here");
    };
  }

  /**
   * Waits until a component has started, and adds it to the running components. If its start fails,
   * adds the exception to {@code failures}.
   */
  private synchronized void collect(
      ServerType type, Future<ManagedService> service, List<RuntimeException> failures) {
    try {
      running.put(type, service.get());
    } catch (ExecutionException e) {
      failures.add(
          e.getCause() instanceof RuntimeException runtime
              ? runtime
              : new StandaloneException("cannot start " + type.label(), e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      failures.add(new StandaloneException("interrupted while starting " + type.label(), e));
    }
  }

  public static final class Builder {
    private final DataDirectory directory;
    private final Path dist;
    private String backups;
    private boolean sync = true;
    private final Map<ServerType, Integer> ports = new EnumMap<>(ServerType.class);
    private Set<ServerType> servers =
        EnumSet.complementOf(EnumSet.of(ServerType.POSTGRES, ServerType.FLINK));
    private Consumer<String> progress = System.err::println;
    private UnaryOperator<KafkaBroker.Builder> broker = UnaryOperator.identity();

    private Builder(DataDirectory directory, Path dist) {
      this.directory = directory;
      this.dist = dist.toAbsolutePath();
      this.backups = directory.backups().toString();
    }

    /** Sets the components to start. Flink starts later, with {@link #startFlink}. */
    public Builder servers(Collection<ServerType> chosen) {
      this.servers = EnumSet.copyOf(chosen);
      return this;
    }

    /** Sets the port of a component, which for Flink is the REST port; 0 chooses a free port. */
    public Builder port(ServerType type, int port) {
      ports.put(type, port);
      return this;
    }

    /** The absolute folder or the S3 URL where ClickHouse may keep backups. */
    public Builder backups(String location) {
      this.backups = location;
      return this;
    }

    /** Sets whether ClickHouse calls fsync before it acknowledges an insert; true by default. */
    public Builder sync(boolean enabled) {
      this.sync = enabled;
      return this;
    }

    /** Customizes the Kafka broker, for example with a second listener. */
    public Builder broker(UnaryOperator<KafkaBroker.Builder> options) {
      this.broker = options;
      return this;
    }

    /**
     * Sets the listener for progress messages, such as {@code starting kafka}. By default they are
     * printed to stderr.
     */
    public Builder progress(Consumer<String> listener) {
      this.progress = listener;
      return this;
    }

    /**
     * Starts the components and waits until all of them work.
     *
     * @throws StandaloneException if a component does not start; the started components are then
     *     stopped
     */
    public ServerGroup start() {
      ServerGroup group = new ServerGroup(this, DirectoryLock.take(directory.root()));
      try {
        group.startInfrastructure();
      } catch (RuntimeException e) {
        CloseInReverse.after(e, List.of(group));
        throw e;
      }
      return group;
    }

    private int port(ServerType type) {
      return ports.getOrDefault(type, 0);
    }

    private Path lib(String name) {
      return dist.resolve("lib").resolve(name);
    }
  }
}
