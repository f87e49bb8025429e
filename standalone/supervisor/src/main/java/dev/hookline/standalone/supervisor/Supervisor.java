package dev.hookline.standalone.supervisor;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.FailureLine;
import dev.hookline.cli.LocalInstallation.LocalProcess;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.config.DurableFile;
import dev.hookline.contract.RecordLoss;
import dev.hookline.maintenance.recovery.UpgradeBootstrap;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.servers.DirectoryLock;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.supervisor.StackState.Phase;
import dev.hookline.status.RecoveryState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages a running local stack. It starts the components, restarts those that die, publishes their
 * state in the state file, and stops them in reverse order. If the supervisor's process is killed,
 * the kernel kills all components too.
 */
public final class Supervisor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  private static final Duration JOB_TIMEOUT = Duration.ofMinutes(5);

  /**
   * How long to wait for another thread to stop the stack. Allows for six components in sequence,
   * each with 20 s for a graceful shutdown.
   */
  private static final Duration STOP_TIMEOUT = Duration.ofMinutes(3);

  private final StackDirectory home;
  private final DirectoryLock lock;
  private final Installation installation;
  private final LocalStack stack;
  private final FlinkClient flinkRest;
  private final AtomicReference<String> lastStep = new AtomicReference<>("");
  private final Thread exitHook = new Thread(this::closeAtExit, "stop-stack");
  private final CountDownLatch closed = new CountDownLatch(1);
  private final AtomicBoolean closing = new AtomicBoolean();
  private final LogRotation logRotation;
  private volatile Consumer<String> stepOutput;
  private StackState state;
  private @Nullable Watchdog watchdog;
  private volatile Optional<String> jobFailure = Optional.empty();

  private Supervisor(
      CliContext context, StackSettings settings, DirectoryLock lock, Consumer<String> stepOutput) {
    this.home = new StackDirectory(context.home());
    this.lock = lock;
    this.stepOutput = stepOutput;
    this.installation = Installation.load(home.installationFile(), context.environment());
    this.stack = new LocalStack(context, settings, this::step);
    this.flinkRest = new FlinkClient(installation.flink());
    this.state =
        new StackState(
            Phase.STARTING,
            "",
            ProcessRef.self(),
            context.dist().toString(),
            settings.gatewayConfig().toString(),
            List.of());
    this.logRotation = new LogRotation(home.logs());
  }

  /**
   * Starts a stack, migrates it, and waits until every component responds and the job runs. The
   * stack stops on {@link #close}, or when this process gets SIGTERM or SIGINT.
   *
   * @param gatewayConfig the gateway's configuration file
   * @param terminal receives progress messages while the stack starts and stops
   * @return the running stack; its job may have failed to run, see {@link #requireJob}
   * @throws HooklineException when another stack is up in the same data directory, or a component
   *     does not start; in that case the components that did start are stopped
   */
  @SuppressWarnings("try") // the progress shows only the elapsed time
  public static Supervisor start(CliContext context, Path gatewayConfig, Terminal terminal) {
    StackSettings settings = StackSettings.of(context, gatewayConfig);
    StackDirectory home = new StackDirectory(context.home());
    // A separate lock, because ServerGroup does not hold its lock while ports are chosen.
    DirectoryLock lock =
        home.lock(
            "supervisor",
            "a stack is up in %s: stop it with 'hookline down', or set HOOKLINE_HOME");
    Supervisor supervisor;
    try {
      settings.prepare(terminal::log);
      settings
          .redisUnavailableReason()
          .ifPresent(
              reason ->
                  terminal.log(
                      "running without Redis; events are still counted exactly once. " + reason));
      DurableFile.write(home.installationFile(), settings.installationFile().getBytes(UTF_8));
      supervisor = new Supervisor(context, settings, lock, terminal::log);
    } catch (IOException e) {
      close(lock);
      throw new UncheckedIOException("cannot write " + home.installationFile(), e);
    } catch (RuntimeException e) {
      close(lock);
      throw e;
    }
    try (Progress unused = terminal.interactiveProgress("starting")) {
      supervisor.run();
      return supervisor;
    } catch (RuntimeException e) {
      supervisor.stop(Phase.FAILED, FailureLine.of(e), e);
      throw e;
    }
  }

  private static void close(DirectoryLock lock) {
    try {
      lock.close();
    } catch (IOException e) {
      LOG.warn("the lock of the stack was not released: {}", e.getMessage());
    }
  }

  private void run() {
    Runtime.getRuntime().addShutdownHook(exitHook);
    LocalJobControl localJob = new LocalJobControl(home);
    boolean interrupted = localJob.release();
    boolean hadState = localJob.hasState();
    stack.start(installation);
    // The migration detects a lost database by the job's offsets in Kafka. If Kafka has lost those
    // too, only the job's checkpoints show that there was data.
    if (hadState && stack.createdDatabase()) {
      RecoveryState.DATABASE_LOST.store(installation.requireWriter());
    } else if (interrupted) {
      RecoveryState.UNFINISHED.store(installation.requireWriter());
    } else if (localJob.hasMovedState()
        && RecoveryState.read(installation.requireWriter()) == RecoveryState.RECOVERED) {
      RecoveryState.UPGRADING.store(installation.requireWriter());
    }
    UpgradeBootstrap.runIfNeeded(
        installation.kafka(),
        installation.requireWriter(),
        localJob::startWithoutState,
        this::step);
    // Start these only now, so that the worker and the console do not mistake a lost database for
    // an intact one.
    stack.startJobWorkerAndConsole();
    synchronized (this) {
      if (closing.get()) {
        throw HooklineException.error("stopped while starting");
      }
      FullDiskGuard disk = new FullDiskGuard(home.directory());
      watchdog =
          new Watchdog(
              stack.processes(),
              name -> localJob.mustStayStopped(name) || disk.mustStayStopped(name),
              this::processesChanged);
    }
    processesChanged();
    jobFailure = FlinkResult.await(JOB_TIMEOUT, this::pollJob).value().orElseGet(this::jobProblem);
    update(current -> current.with(Phase.READY, jobFailure.orElse("")));
  }

  /**
   * Checks the Flink job once. Returns no value if the caller should poll again, an empty {@code
   * Optional} if the job runs, or the error message if the job failed because Kafka has lost
   * records.
   */
  private FlinkResult<Optional<String>> pollJob() {
    Optional<String> reason = jobProblem();
    if (reason.isEmpty() || RecordLoss.findIn(reason.get()).isPresent()) {
      return FlinkResult.of(reason);
    }
    step("waiting for the job: " + reason.get());
    return FlinkResult.none(reason.get());
  }

  private Optional<String> jobProblem() {
    FlinkResult<FlinkClient.Job> job = flinkRest.runningJob();
    return job.value().isPresent() ? Optional.empty() : Optional.of(job.reason());
  }

  /** Returns the stack's addresses and credentials, as its installation file describes them. */
  public Installation installation() {
    return installation;
  }

  /** Returns the Flink cluster, so that a caller can kill or pause its processes. */
  public FlinkCluster flink() {
    return stack.flink();
  }

  /** Returns the ClickHouse process, so that a caller can kill or pause it. */
  public ManagedService clickHouse() {
    return stack.clickHouse();
  }

  /**
   * Returns the servers followed by Hookline's own processes. Each Flink process is listed
   * separately.
   */
  public List<ManagedService> processes() {
    return stack.processes();
  }

  /**
   * Kills a TaskManager on purpose. The supervisor restarts it like any dead process, but logs no
   * warning.
   */
  public void killTaskManager(String resourceId) {
    ManagedService taskManager = flink().taskManager(resourceId);
    watchdog.expectDeath(taskManager.name());
    taskManager.kill();
  }

  /**
   * Returns this supervisor if the job came up during the start. Otherwise it stops the stack and
   * throws.
   */
  public Supervisor requireJob() {
    if (jobFailure.isPresent()) {
      close();
      throw HooklineException.error("the job does not run: " + jobFailure.get());
    }
    return this;
  }

  /**
   * Turns off progress messages, so that lines such as {@code stopping kafka} do not appear after
   * the caller's final output.
   */
  public void muteSteps() {
    stepOutput = step -> {};
  }

  public void awaitClosed() throws InterruptedException {
    closed.await();
  }

  /** Stops all components in reverse order. The data stays: the next start continues from it. */
  @Override
  public void close() {
    stop(Phase.DOWN, "", null);
  }

  private void closeAtExit() {
    try {
      close();
    } catch (RuntimeException e) {
      LOG.warn("not everything was stopped in order: {}", e.getMessage());
    }
  }

  private void stop(Phase end, String message, @Nullable RuntimeException cause) {
    if (!closing.compareAndSet(false, true)) {
      awaitOtherStop();
      return;
    }
    try {
      updateWhileStopping(current -> current.with(Phase.STOPPING, message));
      Watchdog started;
      synchronized (this) {
        started = watchdog;
      }
      if (started != null) {
        // Not under the lock: close() waits for restarts, which need the lock to report their
        // state.
        started.close();
      }
      stack.close();
    } catch (RuntimeException e) {
      if (cause == null) {
        throw e;
      }
      cause.addSuppressed(e);
    } finally {
      logRotation.close();
      updateWhileStopping(current -> current.with(end, message).with(List.of()));
      close(lock);
      closed.countDown();
      removeExitHook();
    }
  }

  /**
   * Waits until another thread has stopped the stack. The shutdown hook and a caller may both call
   * {@link #close} at the same time.
   */
  private void awaitOtherStop() {
    try {
      if (!closed.await(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        LOG.warn("the stack has not stopped within {} s", STOP_TIMEOUT.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void removeExitHook() {
    if (Thread.currentThread() != exitHook) {
      try {
        Runtime.getRuntime().removeShutdownHook(exitHook);
      } catch (IllegalStateException e) {
        // The JVM is already shutting down, and the hook will find the stack stopped.
      }
    }
  }

  private void step(String what) {
    if (!what.equals(lastStep.getAndSet(what))) {
      stepOutput.accept(what);
    }
    if (closing.get()) {
      updateWhileStopping(current -> current.with(Phase.STOPPING, what));
    } else {
      update(current -> current.with(Phase.STARTING, what));
    }
  }

  /**
   * Updates the state file, but only logs a failure to write it, because a full disk must not
   * prevent an orderly stop.
   */
  private void updateWhileStopping(UnaryOperator<StackState> change) {
    try {
      update(change);
    } catch (UncheckedIOException e) {
      LOG.warn("{}: {}", e.getMessage(), e.getCause().getMessage());
    }
  }

  private synchronized void processesChanged() {
    update(
        current ->
            current.with(
                stack.processes().stream()
                    .map(
                        service ->
                            new LocalProcess(service.name(), stateOf(service), service.pid()))
                    .toList()));
  }

  private String stateOf(ManagedService service) {
    if (watchdog.isStopped(service.name())) {
      return LocalJobControl.STOPPED;
    }
    return service.isAlive() && !watchdog.isRestarting(service.name()) ? "up" : "restarting";
  }

  private synchronized void update(UnaryOperator<StackState> change) {
    state = change.apply(state);
    home.write(state);
  }
}
