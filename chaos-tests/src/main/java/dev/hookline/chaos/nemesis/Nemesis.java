package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.checker.DataLoss;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.Wait;
import dev.hookline.standalone.traffic.HistoryLog;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Injects faults into a stack, verifies that each took effect, and heals them. */
public final class Nemesis {

  /**
   * The timeout for healing a fault, which is long enough to start a component and wait for the
   * job.
   */
  private static final Duration HEAL_TIMEOUT = Duration.ofMinutes(7);

  /** The timeout for all steps of an injector together, each of which has a shorter one. */
  private static final Duration STEPS_TIMEOUT = Duration.ofMinutes(30);

  private final InjectorFactory injectors;
  private final HistoryLog history;

  /**
   * Creates a nemesis that records the start and the end of each fault in the history.
   *
   * @param losses called for each fault that destroyed data, once the recovery has ended
   */
  public Nemesis(ChaosStack stack, HistoryLog history, Consumer<DataLoss> losses) {
    this.injectors = new InjectorFactory(stack, history, losses);
    this.history = history;
  }

  /**
   * Injects faults concurrently, and returns their results when all are healed. An interrupt ends
   * the faults early; they are still healed.
   *
   * @param faults must not share a {@link Resource}
   */
  public List<FaultResult> run(List<Fault> faults) throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(faults.size());
    try {
      List<Future<FaultResult>> running =
          faults.stream().map(fault -> threads.submit(() -> run(fault))).toList();
      Duration longest = Collections.max(faults.stream().map(Fault::duration).toList());
      new Wait("the faults to be injected and healed", longest.plus(STEPS_TIMEOUT))
          .until(
              () ->
                  IntStream.range(0, faults.size())
                      .filter(i -> !running.get(i).isDone())
                      .mapToObj(i -> faults.get(i).kind().label() + " in progress")
                      .toList(),
              List::isEmpty);
      List<FaultResult> results = new ArrayList<>();
      for (Future<FaultResult> future : running) {
        results.add(future.get());
      }
      return results;
    } catch (ExecutionException e) {
      throw new IllegalStateException("a fault could not be healed", e.getCause());
    } finally {
      shutDown(threads);
    }
  }

  private static void shutDown(ExecutorService threads) throws InterruptedException {
    threads.shutdownNow();
    Wait wait = new Wait("the faults to be healed", HEAL_TIMEOUT);
    if (!wait.during(() -> threads.awaitTermination(HEAL_TIMEOUT.toSeconds(), TimeUnit.SECONDS))) {
      throw new IllegalStateException(wait.timeoutMessage());
    }
  }

  private FaultResult run(Fault fault) throws InterruptedException {
    FaultResult result = new Injection(fault).run();
    history.fault(
        Map.of(
            "fault", fault.kind().label(),
            "took_effect", result.tookEffect(),
            "evidence", result.evidence(),
            "injected", result.injectedAt().toEpochMilli(),
            "healed", result.healedAt().toEpochMilli()));
    return result;
  }

  private interface Phase {
    void run() throws FaultHadNoEffectException, IOException, InterruptedException;
  }

  /** Runs the phases of one fault, and collects their evidence and errors. */
  private final class Injection {

    private final Fault fault;
    private final Instant startedAt = Instant.now();
    private final List<String> evidence = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private FaultInjector injector;
    private Instant injectedAt = startedAt;
    private Instant healedAt = startedAt;
    private boolean injectorFailed;

    Injection(Fault fault) {
      this.fault = fault;
    }

    FaultResult run() throws InterruptedException {
      try {
        attempt("", this::inject);
      } finally {
        if (injector != null) {
          attempt("could not be healed: ", injector::heal);
          injectedAt = injector.injectedAt().orElse(injectedAt);
          healedAt = injector.healedAt().orElseGet(Instant::now);
        }
      }
      if (errors.isEmpty()) {
        attempt("", () -> evidence.add(injector.verifyAfterHeal()));
      }
      evidence.removeIf(String::isEmpty);
      evidence.addAll(0, errors);
      String text = String.join("; ", evidence);
      return new FaultResult(
          fault, errors.isEmpty(), text, startedAt, injectedAt, healedAt, injectorFailed);
    }

    private void inject() throws FaultHadNoEffectException, IOException, InterruptedException {
      history.fault(Map.of("fault", fault.kind().label(), "start", startedAt.toEpochMilli()));
      injector = injectors.create(fault);
      evidence.add(injector.inject());
      injectedAt = Instant.now();
      if (!(injector instanceof FaultInjector.OneShot)) {
        Thread.sleep(fault.duration().toMillis());
      }
      evidence.add(injector.verifyBeforeHeal());
    }

    private void attempt(String errorPrefix, Phase phase) throws InterruptedException {
      try {
        phase.run();
      } catch (FaultHadNoEffectException | IOException | RuntimeException e) {
        errors.add(errorPrefix + Objects.requireNonNullElse(e.getMessage(), e.toString()));
        injectorFailed |= e instanceof RuntimeException;
      }
    }
  }
}
