package dev.hookline.standalone.flink;

import dev.hookline.clients.HttpCredentials;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.SavepointOutcome;
import dev.hookline.config.StackCredentials;
import dev.hookline.config.Urls;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.process.ProcessGroup;
import dev.hookline.standalone.servers.process.ProcessService;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A Flink cluster in application mode whose JobManager and TaskManagers ({@code tm-1}, {@code tm-2}
 * and so on) are local processes. The job's state outlives the processes, so every start resumes
 * from the newest checkpoint or savepoint, even if the job's jar, arguments or environment have
 * changed.
 */
public final class FlinkCluster extends ProcessGroup {
  private final ClusterFiles files;
  private final Map<String, Object> config;
  private final FlinkClient rest;
  private final Urls urls;
  private final List<JobManager> jobManagers;
  private final List<TaskManager> taskManagers;

  private FlinkCluster(Builder options, int restPort, int rpcPort) {
    List<String> names =
        options.standby
            ? List.of(JobManager.NAME, JobManager.NAME + "-2")
            : List.of(JobManager.NAME);
    this.urls = new Urls(names.stream().map(name -> options.url(name, restPort)).toList());
    options.tls.ifPresent(
        tls -> urls.all().forEach(url -> HttpCredentials.useCertificate(url, tls)));
    this.rest = new FlinkClient(urls);
    this.files =
        new ClusterFiles(
            options.lib, options.directory, options.job, options.tls, options.flinkOptions);
    // Frequent heartbeats cost CPU, and only help if another TaskManager can take over at once.
    Duration heartbeatInterval = Duration.ofMillis(options.taskManagers > 1 ? 500 : 2_500);
    this.config =
        Map.of(
            "restPort",
            restPort,
            "rpcPort",
            rpcPort,
            "slots",
            Builder.SLOTS,
            "parallelism",
            options.job.parallelism(),
            "taskHeapMib",
            TaskManager.TASK_HEAP_MIB,
            "heartbeatIntervalMs",
            heartbeatInterval.toMillis(),
            "heartbeatTimeoutMs",
            heartbeatInterval.plus(options.heartbeatTimeout).toMillis());
    this.jobManagers =
        names.stream()
            .map(name -> new JobManager(files, name, options.url(name, restPort), options.standby))
            .toList();
    this.taskManagers =
        IntStream.rangeClosed(1, options.taskManagers)
            .mapToObj(
                n -> new TaskManager(files, "tm-" + n, urls.toString(), rest, this::hasJobManager))
            .toList();
  }

  /** Returns a builder. {@code lib} is the directory with Flink's jars. */
  public static Builder builder(Path lib, DataDirectory directory, FlinkJob job) {
    return new Builder(lib, directory, job);
  }

  public FlinkClient rest() {
    return rest;
  }

  /** Returns the first JobManager, which is not necessarily the leader if there is a standby. */
  public ManagedService jobManager() {
    return jobManagers.get(0);
  }

  /** The JobManager and any standby. */
  public List<ManagedService> jobManagers() {
    return List.copyOf(jobManagers);
  }

  private boolean hasJobManager() {
    return jobManagers.stream().anyMatch(ManagedService::isAlive);
  }

  /**
   * Returns one TaskManager.
   *
   * @param resourceId as the REST interface names it: {@code tm-1}, {@code tm-2} and so on
   * @throws IllegalArgumentException if there is none of that name
   */
  public ManagedService taskManager(String resourceId) {
    return taskManagers.stream()
        .filter(taskManager -> taskManager.name().equals("flink-" + resourceId))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no TaskManager " + resourceId));
  }

  /** The TaskManagers, {@code tm-1} first; each is named {@code flink-<resource id>}. */
  public List<ManagedService> taskManagers() {
    return List.copyOf(taskManagers);
  }

  /**
   * Stops the job with a savepoint and, if that succeeds, stops the cluster's processes. The next
   * start continues from the savepoint.
   *
   * @param timeout how long the savepoint may take
   */
  public SavepointOutcome stopWithSavepoint(Duration timeout) {
    SavepointOutcome outcome = rest.stopWithSavepoint(timeout);
    if (outcome.state() == SavepointOutcome.State.STOPPED) {
      close();
    }
    return outcome;
  }

  @Override
  public String name() {
    return "flink";
  }

  /** Whether a JobManager and at least one TaskManager run. */
  @Override
  public boolean isAlive() {
    return hasJobManager() && taskManagers.stream().anyMatch(ManagedService::isAlive);
  }

  @Override
  public String endpoint() {
    return urls.toString();
  }

  @Override
  protected void prepare() {
    files.prepare(config);
  }

  @Override
  public List<ProcessService> members() {
    List<ProcessService> members = new ArrayList<>(jobManagers);
    members.addAll(taskManagers);
    return members;
  }

  public static final class Builder {

    private static final int SLOTS = 2;

    private final Path lib;
    private final DataDirectory directory;
    private final FlinkJob job;
    private int restPort;
    private Duration heartbeatTimeout = Duration.ofMillis(4_500);
    private int taskManagers = 1;
    private boolean standby;
    private Function<String, List<String>> flinkOptions = process -> List.of();
    private Optional<StackCredentials> tls = Optional.empty();

    private Builder(Path lib, DataDirectory directory, FlinkJob job) {
      this.lib = lib;
      this.directory = directory;
      this.job = job;
    }

    /** Sets the REST port. The default 0 chooses a free port, which later starts reuse. */
    public Builder restPort(int chosen) {
      this.restPort = chosen;
      return this;
    }

    /**
     * Sets how long a heartbeat may be overdue before it times out; 4.5 s by default. A process
     * that exits is detected sooner.
     */
    public Builder heartbeatTimeout(Duration timeout) {
      this.heartbeatTimeout = timeout;
      return this;
    }

    /**
     * Enables mutual TLS with the stack's certificate on Flink's REST, RPC, blob and data ports.
     */
    public Builder mutualTls(StackCredentials credentials) {
      this.tls = Optional.of(credentials);
      return this;
    }

    /** Sets the number of TaskManagers, each with two slots; 1 by default. */
    public Builder taskManagers(int count) {
      this.taskManagers = count;
      return this;
    }

    /**
     * Adds a standby JobManager, which must run on a different host than the first.
     *
     * @param options maps a process's name to its {@code -D} arguments, which must set its address
     *     and configure Flink's high availability
     */
    public Builder standby(Function<String, List<String>> options) {
      this.standby = true;
      this.flinkOptions = options;
      return this;
    }

    private URI url(String jobManager, int port) {
      String scheme = tls.isPresent() ? "https" : "http";
      return URI.create(scheme + "://" + directory.host(jobManager).address() + ":" + port);
    }

    /**
     * Starts the processes and waits until the JobManager lists the job and every TaskManager is
     * registered.
     *
     * @throws StandaloneException with the log's end when a process does not come up
     */
    public FlinkCluster start() {
      FlinkCluster cluster =
          new FlinkCluster(
              this, directory.choosePort("flink", restPort), directory.choosePort("flink-rpc", 0));
      cluster.begin();
      return cluster;
    }
  }
}
