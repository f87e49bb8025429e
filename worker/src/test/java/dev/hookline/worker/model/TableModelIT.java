package dev.hookline.worker.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.MigratedDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Looks for faults between features, by running random sequences of {@link Step}s against
 * ClickHouse and a {@link Model}. A table that is reported complete must equal the model, an intact
 * table must be reported complete, and after a finished erasure or deletion its data must be in no
 * table.
 */
class TableModelIT {
  /** The first sequence combines all features but deletions, and the last two delete. */
  private static final List<Long> FIXED_SEEDS =
      Boolean.getBoolean("hookline.thorough")
          ? List.of(3396L, 3397L, 5699L, 9152L)
          : List.of(5699L, 9152L);

  private static final long SECONDS = Long.getLong("model.seconds", 3600);
  private static final long SHRINK_SECONDS = Long.getLong("model.shrinkSeconds", 30);

  /** By default, every machine runs the same steps. */
  private static final boolean IS_FIXED =
      Long.getLong("model.seed") == null && Long.getLong("model.seconds") == null;

  /** The steps up to the one that failed. */
  private record Failure(List<Step> steps, Throwable cause) {}

  @TempDir Path home;
  @TempDir Path trials;
  private final Set<String> reached = new TreeSet<>();
  private long deadline;

  @Test
  @Timeout(24 * 3600) // The properties limit the time.
  void theTablesFollowTheModel() throws IOException {
    MigratedDatabase database = MigratedDatabase.withRealGrants(home, /* sync= */ false);
    try {
      allow(SECONDS);
      for (Iterator<Long> seeds = seeds(); seeds.hasNext() && hasTime(); ) {
        long seed = seeds.next();
        System.out.println("-Dmodel.seed=" + seed);
        Optional<Failure> failure = run(database, StepGenerator.sequence(seed));
        if (failure.isPresent()) {
          allow(SHRINK_SECONDS);
          Failure shrunk = shrink(database, failure.get());
          String steps =
              shrunk.steps().stream().map(Step::toString).collect(Collectors.joining("\n  "));
          AssertionError error =
              new AssertionError(
                  "-Dmodel.seed=%d fails at step %d. Shrunk to:%n  %s%n%s"
                      .formatted(seed, failure.get().steps().size(), steps, shrunk.cause()),
                  shrunk.cause());
          error.addSuppressed(failure.get().cause());
          throw error;
        }
      }
    } finally {
      database.server().close();
    }
    if (IS_FIXED) {
      assertThat(reached)
          .as("what the fixed seeds do with deletions")
          .contains("kill", "worker", "redelivery", "restore", "conflict")
          .contains("retention", "retention raised", "retention removed")
          .contains("old event after retention", "old event after lift")
          .containsAll(Stream.of(Step.Delete.Scope.values()).map(Enum::name).toList());
    }
  }

  /** A given seed runs alone, unless there is a time to fill with the next ones. */
  private static Iterator<Long> seeds() {
    return IS_FIXED
        ? FIXED_SEEDS.iterator()
        : Stream.iterate(Long.getLong("model.seed", FIXED_SEEDS.get(0)), seed -> seed + 1)
            .limit(Long.getLong("model.seconds") == null ? 1 : Long.MAX_VALUE)
            .iterator();
  }

  /** Starts no step after the deadline. */
  private Optional<Failure> run(MigratedDatabase database, List<Step> steps) throws IOException {
    Trial trial = new Trial(database, Files.createTempDirectory(trials, "trial"));
    for (int i = 0; i < steps.size() && hasTime(); i++) {
      long start = System.nanoTime();
      try {
        trial.run(steps.get(i));
      } catch (AssertionError | RuntimeException e) {
        return Optional.of(new Failure(steps.subList(0, i + 1), e));
      } finally {
        System.out.printf(
            "%3d. %s (%d ms)%n", i + 1, steps.get(i), (System.nanoTime() - start) / 1_000_000);
      }
    }
    reached.addAll(trial.reached());
    return Optional.empty();
  }

  /** Shrinks a failing sequence greedily, until it is minimal or the deadline has passed. */
  private Failure shrink(MigratedDatabase database, Failure failure) throws IOException {
    for (List<Step> simpler : simplify(failure.steps())) {
      Optional<Failure> smaller = hasTime() ? run(database, simpler) : Optional.empty();
      if (smaller.isPresent()) {
        return shrink(database, smaller.get());
      }
    }
    return failure;
  }

  /** Leaves out ever shorter runs of steps, and then single interruptions and events. */
  private static List<List<Step>> simplify(List<Step> steps) {
    List<List<Step>> simpler = new ArrayList<>();
    for (int length = Math.max(1, steps.size() - 2); length > 0; length /= 2) {
      for (int end = steps.size() - 1; end >= length; end -= length) {
        simpler.add(replace(steps, end - length, end));
      }
    }
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      if (step.killAfter() > 0 || step.workerLags()) {
        simpler.add(replace(steps, i, i + 1, new Step(step.action(), 0, false)));
      }
      if (step.action() instanceof Step.Send send && send.orders().size() > 1) {
        for (Order order : send.orders()) {
          simpler.add(
              replace(
                  steps, i, i + 1, new Step(new Step.Send(List.of(order)), 0, step.workerLags())));
        }
      }
    }
    return simpler;
  }

  private static List<Step> replace(List<Step> steps, int from, int to, Step... others) {
    return Stream.of(steps.subList(0, from), List.of(others), steps.subList(to, steps.size()))
        .flatMap(List::stream)
        .toList();
  }

  private void allow(long seconds) {
    deadline = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
  }

  private boolean hasTime() {
    return System.nanoTime() - deadline < 0;
  }
}
