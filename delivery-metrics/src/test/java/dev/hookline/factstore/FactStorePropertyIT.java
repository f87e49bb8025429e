package dev.hookline.factstore;

import static java.util.concurrent.CompletableFuture.runAsync;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.Bodies;
import dev.hookline.simulator.acme.OrganisationHistory;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends a random history to one store, in random order and in small steps. After each step, the
 * stored facts must equal a computation from scratch.
 *
 * <p>A seed takes about 45 CPU seconds, so only one runs by default, and two in the thorough tests.
 * Odd seeds use a small heap, from which seed 1 evicts scopes. Even seeds include the step with
 * many ids, which needs a large heap. After changing the store, run it with {@code -Dseeds=20}.
 */
class FactStorePropertyIT extends FactStoreFixture {

  /** What happens in a step in addition to the insert of new objects. */
  private enum Step {
    PLAIN,
    CATALOG,
    INVALID_CATALOG,
    MERGE,
    MANY_IDS,
    FAILED_INSERT,
    SECOND_STORE,
    THREADS
  }

  private static final int PLAIN_STEPS = 5;
  private static final long LARGE_HEAP = 1 << 30;

  /** A heap budget that holds any one scope, but not all together. Seed 1 would use 120 KiB. */
  private static final long SMALL_HEAP = 90 << 10;

  private final Set<String> seenSteps = ConcurrentHashMap.newKeySet();
  private final AtomicInteger insertsUntilFailure = new AtomicInteger();
  private final List<ModelObject> unsent = new ArrayList<>();
  private final List<ModelObject> sent = new ArrayList<>();
  private Random random;
  private RandomChanges changes;

  static LongStream seeds() {
    long first = Long.getLong("firstSeed", 0);
    return LongStream.range(
        first, first + Long.getLong("seeds", Boolean.getBoolean("hookline.thorough") ? 2 : 1));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theStoredFactsEqualAComputationFromNothingAfterEachStep(long seed) {
    random = new Random(seed);
    changes = new RandomChanges(random);
    boolean hasSmallHeap = seed % 2 == 1;
    FactStore.Limits limits =
        new FactStore.Limits(hasSmallHeap ? SMALL_HEAP : LARGE_HEAP, 0, Duration.ofDays(1));
    store = new FactStore(writer, limits, this::beforeStep);
    simulatedWebhooks(seed).forEach(webhook -> unsent.addAll(objectsOf(webhook)));
    Collections.shuffle(unsent, random);
    catalog(changes.catalog());
    send(unsent.size() / 2, 150);
    assertThat(store.catchUp()).as("seed %d", seed).isEmpty();

    List<Step> plan = new ArrayList<>(List.of(Step.values()));
    plan.addAll(Collections.nCopies(PLAIN_STEPS - 1, Step.PLAIN));
    plan.removeIf(step -> hasSmallHeap && step == Step.MANY_IDS);
    Collections.shuffle(plan, random);
    for (int i = 0; i < plan.size(); i++) {
      take(plan.get(i));

      String description = "seed %d, after %s".formatted(seed, plan.subList(0, i + 1));
      assertThat(store.catchUp()).as(description).isEmpty();
      assertThat(FactStore.differences(writer)).as(description).isEmpty();
      assertThat(isConsistent()).as(description).isTrue();
    }
    assertThat(run("SELECT scope FROM fact_scopes FINAL WHERE state <> 'written'"))
        .as("seed %d", seed)
        .isEmpty();
    assertThat(seenSteps)
        .as("seed %d", seed)
        .contains("part of delivery/", "part of ci/", "part of issues/");
  }

  private void take(Step step) {
    switch (step) {
      case PLAIN -> send();
      case CATALOG -> {
        catalog(changes.catalog());
        send();
      }
      case INVALID_CATALOG -> {
        catalog(RandomChanges.INVALID_CATALOG);
        send();
        assertThat(store.catchUp()).isNotEmpty();
        catalog(changes.catalog());
      }
      case MERGE -> {
        send();
        Stream.of("workflow_runs", "issues", "fact_workflow_runs", "fact_issues")
            .forEach(table -> run("OPTIMIZE TABLE %s FINAL".formatted(table)));
      }
      case MANY_IDS -> {
        send();
        run(
            """
            INSERT INTO workflow_jobs (org, source, repo_id, run_id, attempt, id, completed_at)
            SELECT 'acme', 'github', 1, 2000 - number, 1, 9000 + number, now() FROM numbers(2000)""");
      }
      case FAILED_INSERT -> failAnInsert();
      case SECOND_STORE -> {
        send();
        together(store::catchUp, new FactStore(writer)::catchUp, this::send);
      }
      case THREADS -> {
        send();
        together(
            store::update,
            () -> List.of(1, 2, 3).forEach(round -> store.updateLarge()),
            () -> store.differences(store.smallScopes().stream().limit(3).toList()),
            this::send);
      }
    }
  }

  /**
   * Makes an insert fail, either in the long-lived store or in a second store that is then
   * discarded.
   */
  private void failAnInsert() {
    send();
    insertsUntilFailure.set(1 + random.nextInt(4));
    try {
      (random.nextBoolean() ? store : store(this::beforeStep)).catchUp();
    } catch (IllegalStateException e) {
      assertThat(e).hasMessage("killed");
    }
    insertsUntilFailure.set(0);
  }

  private void beforeStep(String step) {
    seenSteps.add(step);
    if (step.equals("insert") && insertsUntilFailure.decrementAndGet() == 0) {
      throw new IllegalStateException("killed");
    }
  }

  private void send() {
    send(random.nextInt(6), 1 + random.nextInt(16));
  }

  /** Inserts the next simulated objects and some random ones, and repeats one object. */
  private void send(int simulatedObjects, int randomObjects) {
    List<ModelObject> next = unsent.subList(0, Math.min(simulatedObjects, unsent.size()));
    List<ModelObject> objects = new ArrayList<>(next);
    next.clear();
    Stream.generate(changes::object).limit(randomObjects).forEach(objects::add);
    sent.addAll(objects);
    objects.add(sent.get(random.nextInt(sent.size())));
    insert(objects.toArray(ModelObject[]::new));
  }

  private static Stream<Webhook> simulatedWebhooks(long seed) {
    return new OrganisationHistory(seed, TIME)
        .span(Duration.ofDays(10))
        .size(6, 2)
        .events(150, 1)
        .webhooks();
  }

  private static List<ModelObject> objectsOf(Webhook webhook) {
    EventIdentity identity = new EventIdentity("acme", webhook.source(), webhook.deliveryId());
    return Bodies.normalize(identity, webhook.eventType(), webhook.body(), webhook.at()).objects();
  }

  private static void together(Runnable... actions) {
    List<CompletableFuture<Void>> running =
        Stream.of(actions)
            .map(action -> runAsync(action, task -> new Thread(task).start()))
            .toList();
    CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new)).join();
  }
}
