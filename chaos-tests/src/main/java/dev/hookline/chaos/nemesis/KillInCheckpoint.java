package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.simulator.demo.CheckpointKill;
import dev.hookline.standalone.servers.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Kills the working TaskManager with SIGKILL while a checkpoint waits for ClickHouse, which is
 * paused. If the checkpoint completed just before the kill, another kill follows. This class does
 * not wait for the recovery, which is measured elsewhere and does not decide whether the fault bit.
 */
final class KillInCheckpoint implements Worker {

  private static final int MOST_KILLS = 3;

  /** Flink detects a lost TaskManager after 5 s and reports it 0.2 s later; the rest is margin. */
  private static final Duration TOLD = Duration.ofSeconds(30);

  private static final String FAILED = "FAILED";
  private static final String COMPLETED = "COMPLETED";

  private final FlinkClient flink;
  private final Service clickHouse;
  private final Function<String, Service> taskManagers;
  private final List<CheckpointKill.Strike> kills = new ArrayList<>();
  private final List<CompletableFuture<Void>> restarts = new ArrayList<>();

  /** Of the last kill. */
  private volatile Instant killed;

  /** Status of the last kill's checkpoint once reported; Flink keeps at most ten checkpoints. */
  private Optional<String> became = Optional.empty();

  KillInCheckpoint(ChaosStack stack) {
    this(stack.flink(), stack.clickHouse(), id -> stack.job().processes().taskManager(id));
  }

  /**
   * @param clickHouse the service that the checkpoint waits for
   * @param taskManagers each by its resource id
   */
  KillInCheckpoint(FlinkClient flink, Service clickHouse, Function<String, Service> taskManagers) {
    this.flink = flink;
    this.clickHouse = clickHouse;
    this.taskManagers = taskManagers;
  }

  @Override
  public String strike() throws DidNotBite, InterruptedException {
    Await.reply("the job to run", flink::runningJob);
    CheckpointKill kill = new CheckpointKill(flink, clickHouse, this::kill);
    try {
      kills.add(kill.strike());
      while (endedAllTheSame() && kills.size() < MOST_KILLS) {
        // Before the recovery Flink may still report the old TaskManager.
        var unused = kill.recovered(last());
        kills.add(kill.strike());
      }
    } catch (HooklineException e) {
      throw new DidNotBite(e.getMessage(), e);
    }
    return kills.stream()
        .map(
            one ->
                one.taskManager()
                    + " was killed while checkpoint "
                    + one.checkpoint()
                    + " was in progress")
        .collect(Collectors.joining(", which completed nevertheless, then "));
  }

  private CheckpointKill.Strike last() {
    return kills.get(kills.size() - 1);
  }

  /**
   * Whether the checkpoint completed. If Flink reports no outcome in time, this is false and {@link
   * #afterHealing} checks again.
   */
  private boolean endedAllTheSame() throws InterruptedException {
    became = Optional.empty();
    try {
      became = Optional.of(ended(TOLD));
    } catch (DidNotBite e) {
      return false;
    }
    return became.get().equals(COMPLETED);
  }

  /** The outcome of the last kill's checkpoint: {@link #FAILED} or {@link #COMPLETED}. */
  private String ended(Duration limit) throws DidNotBite, InterruptedException {
    CheckpointKill.Strike last = last();
    return Await.seen(
        "Flink to report the outcome of checkpoint " + last.checkpoint(),
        limit,
        () ->
            CheckpointKill.status(flink, last.checkpoint())
                .value()
                .filter(status -> status.equals(FAILED) || status.equals(COMPLETED)));
  }

  /** Restarts it in the background, so that ClickHouse is not paused for that long. */
  private void kill(String resourceId) {
    Service victim = taskManagers.apply(resourceId);
    killed = Instant.now();
    victim.kill();
    restarts.add(CompletableFuture.runAsync(victim::restart));
  }

  @Override
  public Optional<Instant> struckAt() {
    return Optional.ofNullable(killed);
  }

  @Override
  public void heal() {
    clickHouse.resume();
    for (CompletableFuture<Void> restart : restarts) {
      try {
        restart.join(); // bounded by the start itself
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException known ? known : e;
      }
    }
  }

  @Override
  public String afterHealing() throws DidNotBite, InterruptedException {
    String last = became.isPresent() ? became.get() : ended(Await.LIMIT);
    if (!last.equals(FAILED)) {
      throw new DidNotBite("checkpoint " + last().checkpoint() + " completed nevertheless");
    }
    return "checkpoint " + last().checkpoint() + " failed";
  }

  @Override
  public boolean endsByItself() {
    return true;
  }
}
