package dev.hookline.standalone.supervisor;

import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.flink.FlinkJob;
import dev.hookline.standalone.servers.CloseInReverse;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.DirectoryLock;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.Service;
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
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Everything that the product runs on, as processes on loopback, with all data, logs and pid files
 * in one folder. {@link Builder#start()} starts what the job needs to find; the job itself comes
 * with {@link #startFlink(FlinkJob)}, when topics and tables have been created. {@link #close()}
 * stops in reverse order.
 *
 * <p>Only one stack at a time runs on a folder. One that starts again on its folder finds its data,
 * and its ports unless they are configured otherwise.
 */
public final class ServerGroup implements AutoCloseable {
  /** A start is bound by the processor: on two cores a third one at once gains nothing. */
  private static final int STARTS_AT_ONCE = 2;

  private final Builder options;
  private final DirectoryLock lock;
  private final Map<ServerType, Service> running = new EnumMap<>(ServerType.class);
  private final AtomicBoolean flinkStarted = new AtomicBoolean();
  private boolean closed;

  private ServerGroup(Builder options, DirectoryLock lock) {
    this.options = options;
    this.lock = lock;
  }

  /**
   * Begins the description of a stack with all parts but PostgreSQL.
   *
   * @param data the folder for data, logs and pid files
   * @param dist the folder of the distribution, which holds {@code lib/kafka} and {@code lib/flink}
   */
  public static Builder builder(Path data, Path dist) {
    return new Builder(data, dist);
  }

  /** Where everything is kept. */
  public DataDirectory directory() {
    return options.folder;
  }

  /** The broker. */
  public KafkaBroker kafka() {
    return get(ServerType.KAFKA, KafkaBroker.class);
  }

  /** The PostgreSQL server. */
  public PostgresServer postgres() {
    return get(ServerType.POSTGRES, PostgresServer.class);
  }

  /** The Redis server. */
  public RedisServer redis() {
    return get(ServerType.REDIS, RedisServer.class);
  }

  /** ClickHouse. */
  public EmbeddedClickHouse clickHouse() {
    return get(ServerType.CLICKHOUSE, EmbeddedClickHouse.class);
  }

  /** The Flink cluster, once it has been started. */
  public FlinkCluster flink() {
    return get(ServerType.FLINK, FlinkCluster.class);
  }

  /** What runs, in the order of {@link ServerType}. */
  public synchronized List<Service> services() {
    return List.copyOf(running.values());
  }

  /**
   * Starts the Flink cluster with its job.
   *
   * @throws StandaloneException if it does not come up; the other parts go on
   * @throws IllegalStateException if it was started before
   */
  public FlinkCluster startFlink(FlinkJob job) {
    if (!flinkStarted.compareAndSet(false, true)) {
      throw new IllegalStateException("Flink was started before in this stack");
    }
    options.progress.accept("Starting flink ...");
    FlinkCluster.Builder builder =
        FlinkCluster.builder(options.lib("flink"), options.folder, job)
            .restPort(options.port(ServerType.FLINK), ServerType.FLINK.portSetting());
    FlinkCluster flink;
    try {
      flink = builder.start(); // takes seconds: close() must not wait for it
    } catch (RuntimeException e) {
      flinkStarted.set(false);
      throw e;
    }
    if (!keep(flink)) {
      flink.close();
      throw new StandaloneException("flink: the stack was closed while it started");
    }
    return flink;
  }

  private synchronized boolean keep(FlinkCluster flink) {
    if (!closed) {
      running.put(ServerType.FLINK, flink);
    }
    return !closed;
  }

  /**
   * Stops all parts, the last started first, and loses no exception.
   *
   * @throws StandaloneException the first failure, with the others suppressed in it
   */
  @Override
  public synchronized void close() {
    closed = true;
    List<AutoCloseable> opened = new ArrayList<>(List.of(lock));
    for (Service service : running.values()) {
      opened.add(
          () -> {
            options.progress.accept("Stopping " + service.name() + " ...");
            service.close();
          });
    }
    running.clear();
    CloseInReverse.all(opened);
  }

  private synchronized <T> T get(ServerType part, Class<T> type) {
    Service service = running.get(part);
    if (service == null) {
      throw new IllegalStateException(part.label() + " is not running in this stack");
    }
    return type.cast(service);
  }

  private void startInfrastructure() {
    ExecutorService starters = Executors.newFixedThreadPool(STARTS_AT_ONCE);
    try {
      Map<ServerType, Future<Service>> starting = new EnumMap<>(ServerType.class);
      for (ServerType part : options.parts) {
        starting.put(part, starters.submit(() -> start(part)));
      }
      List<RuntimeException> failures = new ArrayList<>();
      starting.forEach((part, service) -> collect(part, service, failures));
      if (!failures.isEmpty()) {
        RuntimeException first = failures.get(0);
        failures.subList(1, failures.size()).forEach(first::addSuppressed);
        throw first;
      }
    } finally {
      starters.shutdown();
    }
  }

  private Service start(ServerType part) {
    options.progress.accept("Starting " + part.label() + " ...");
    return switch (part) {
      case KAFKA ->
          options
              .broker
              .apply(
                  KafkaBroker.builder(options.lib("kafka"), options.folder)
                      .port(options.port(part), part.portSetting()))
              .start();
      case REDIS ->
          RedisServer.start(
              options.folder, options.port(part), part.portSetting(), options.progress);
      case POSTGRES -> PostgresServer.start(options.folder, options.port(part), options.progress);
      case CLICKHOUSE ->
          EmbeddedClickHouse.start(options.folder, options.port(part), part.portSetting());
      case FLINK -> throw new IllegalArgumentException(part.label() + " is not started here");
    };
  }

  /** Each start is bounded by itself, so that this wait is. */
  private synchronized void collect(
      ServerType part, Future<Service> service, List<RuntimeException> failures) {
    try {
      running.put(part, service.get());
    } catch (ExecutionException e) {
      failures.add(
          e.getCause() instanceof RuntimeException known
              ? known
              : new StandaloneException("cannot start " + part.label(), e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      failures.add(new StandaloneException("interrupted while starting " + part.label(), e));
    }
  }

  /** What a stack is started with. */
  public static final class Builder {
    private final DataDirectory folder;
    private final Path dist;
    private final Map<ServerType, Integer> ports = new EnumMap<>(ServerType.class);
    private Set<ServerType> parts =
        EnumSet.complementOf(EnumSet.of(ServerType.POSTGRES, ServerType.FLINK));
    private Consumer<String> progress = System.err::println;
    private UnaryOperator<KafkaBroker.Builder> broker = UnaryOperator.identity();

    private Builder(Path data, Path dist) {
      this.folder = new DataDirectory(data);
      this.dist = Objects.requireNonNull(dist, "dist").toAbsolutePath();
    }

    /** The parts to start, Flink excepted. */
    public Builder servers(Collection<ServerType> chosen) {
      EnumSet<ServerType> copy = EnumSet.copyOf(chosen);
      if (copy.contains(ServerType.FLINK)) {
        throw new IllegalArgumentException("parts: Flink is started with its job, by startFlink");
      }
      this.parts = copy;
      return this;
    }

    /** The port of a part (for Flink: of its REST interface); 0 means any free one. */
    public Builder port(ServerType part, int port) {
      ports.put(part, port);
      return this;
    }

    /** May change what the broker is started with beyond its port, such as a second listener. */
    public Builder broker(UnaryOperator<KafkaBroker.Builder> options) {
      this.broker = options;
      return this;
    }

    /** Gets a line when a part starts or stops, and before what takes long; stderr by default. */
    public Builder progress(Consumer<String> listener) {
      this.progress = listener;
      return this;
    }

    /**
     * Starts the parts and waits until all of them work.
     *
     * @throws StandaloneException if one does not; those that were started are stopped again
     */
    public ServerGroup start() {
      ServerGroup stack = new ServerGroup(this, DirectoryLock.take(folder.root()));
      try {
        stack.startInfrastructure();
      } catch (RuntimeException e) {
        CloseInReverse.after(e, List.of(stack));
        throw e;
      }
      return stack;
    }

    private int port(ServerType part) {
      return ports.getOrDefault(part, 0);
    }

    private Path lib(String name) {
      return dist.resolve("lib").resolve(name);
    }
  }
}
