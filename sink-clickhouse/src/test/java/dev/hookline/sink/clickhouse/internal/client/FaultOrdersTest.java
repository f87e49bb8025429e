package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import dev.hookline.sink.clickhouse.internal.client.ServerModel.Fault;
import dev.hookline.testsupport.junit.Thorough;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the real {@link VerifyingInserter} through every order of up to four faults. With the real
 * {@code CommitLog}, it also runs every order of the steps in the life of a job.
 */
@Tag("bulk")
class FaultOrdersTest {

  private static final int MAX_FAULTS = Integer.getInteger("hookline.faults", 4);
  private static final int MAX_ATTEMPTS = 50;
  private static final long SEALED_AT = 1000;
  private static final SealedBlock BLOCK =
      new SealedBlock(
          BlockToken.source().get(), Shard.ONLY, SEALED_AT, 1, 1, new byte[32], new byte[1]);

  private static final Set<Fault> OF_ONE_SERVER =
      EnumSet.range(Fault.RESPONSE_LOST, Fault.TASK_RESTART);

  /** Keeper stores a token together with its part, and survives a power cut. */
  private static final Set<Fault> OF_REPLICAS =
      EnumSet.of(
          Fault.RESPONSE_LOST,
          Fault.REQUEST_DELAYED,
          Fault.KILLED_AFTER_TOKEN_OF_VIEW,
          Fault.WINDOW_OVERRUN,
          Fault.TASK_RESTART,
          Fault.REPLICA_LAGS,
          Fault.SYNC_FAILS);

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true", "false, true"})
  @Thorough(except = {1, 3})
  void noBlockIsLostAndAPlainTableGetsItOnce(boolean plain, boolean replicated) throws Exception {
    long histories =
        explore(
            table(plain, replicated),
            replicated ? OF_REPLICAS : OF_ONE_SERVER,
            server -> {
              boolean doubled = plain && server.copies > 1 && !server.hadLateInsertAndLostToken();
              if (server.copies == 0 || !server.inView || doubled) {
                fail(
                    "%d copies, in the view: %s, after %s",
                    server.copies, server.inView, server.trace);
              }
            });

    assertThat(histories).isGreaterThan(10_000);
  }

  @Test
  void aLaggingReplicaNeverCausesASecondCopy() throws Exception {
    Set<Fault> faults = EnumSet.copyOf(OF_REPLICAS);
    faults.remove(Fault.WINDOW_OVERRUN);

    explore(
        table(false, true),
        faults,
        server -> assertThat(server.copies).as("%s", server.trace).isOne());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBlockThatMissedItsQuorumIsWrittenAgain(boolean plain) throws Exception {
    // With a quorum, the README requires a window that outlasts each stop.
    Set<Fault> faults = EnumSet.copyOf(OF_REPLICAS);
    faults.remove(Fault.WINDOW_OVERRUN);
    faults.add(Fault.QUORUM_LOST);

    explore(
        new TableState(plain, true, true, false),
        faults,
        server ->
            assertThat(server.copies)
                .as("%s", server.trace)
                .isBetween(1, plain && !server.hadLateInsertAndLostToken() ? 1 : MAX_FAULTS));
  }

  @Test
  void aPlainTableDependsOnTheTokenOfADelayedInsert() throws Exception {
    List<List<String>> doubled = new ArrayList<>();

    explore(
        table(true, false),
        EnumSet.of(Fault.REQUEST_DELAYED, Fault.POWER_CUT),
        server -> {
          if (server.copies > 1) {
            doubled.add(server.trace);
          }
        });

    assertThat(doubled)
        .contains(
            List.of(
                "insert", "REQUEST_DELAYED", "finds 0", "lands", "POWER_CUT", "insert", "finds 2"));
  }

  @ParameterizedTest
  @CsvSource({
    "true, FILE",
    "false, FILE",
    "true, MEMORY",
    "false, MEMORY",
    "true, NO_DIRECTORY",
    "false, NO_DIRECTORY"
  })
  @Thorough(except = {1, 4})
  void noLifeOfAJobLosesDoublesOrBlocksRows(
      boolean plain, JobLife.Storage storage, @TempDir Path directory) throws Exception {
    // Four steps without a fault of the server, and two steps with one.
    for (int faults : List.of(0, 1)) {
      long histories =
          search(
              choices -> {
                ServerModel production =
                    new ServerModel(table(plain, false), OF_ONE_SERVER, faults, choices);
                new JobLife(production, plain, storage, directory).run(4 - 2 * faults, choices);
              });
      assertThat(histories).isGreaterThan(200);
    }
  }

  private static TableState table(boolean plain, boolean replicated) {
    return new TableState(plain, replicated, false, false);
  }

  /** Uses a new thread, because under JUnit's deep stack most time would go into stack traces. */
  private static long explore(TableState table, Set<Fault> faults, Consumer<ServerModel> check)
      throws Exception {
    FutureTask<Long> histories =
        new FutureTask<>(
            () ->
                search(
                    choices -> {
                      ServerModel server = new ServerModel(table, faults, MAX_FAULTS, choices);
                      commit(server);
                      check.accept(server);
                    }));
    new Thread(histories).start();
    return histories.get();
  }

  /** Searches depth first: each history repeats the previous one up to its last choice of "no". */
  private static long search(ThrowingConsumer<BooleanSupplier> history) {
    long histories = 0;
    for (List<Boolean> prefix = List.of(); ; ) {
      Iterator<Boolean> replayed = prefix.iterator();
      List<Boolean> made = new ArrayList<>();
      BooleanSupplier choices =
          () -> {
            boolean choice = replayed.hasNext() && replayed.next();
            made.add(choice);
            return choice;
          };
      history.accept(choices);
      histories++;
      int last = made.lastIndexOf(false);
      if (last < 0) {
        return histories;
      }
      made.set(last, true);
      prefix = made.subList(0, last + 1);
    }
  }

  static void insert(ServerModel server, SealedBlock block, long unverifiedBefore)
      throws InterruptedException {
    VerifyingInserter inserter =
        new VerifyingInserter(server, server, DeliveryMode.EXACTLY_ONCE, unverifiedBefore);
    for (int attempt = 0; !(inserter.insert(block) instanceof Written); attempt++) {
      if (attempt == MAX_ATTEMPTS) {
        fail("no end after %s", server.trace);
      }
    }
  }

  private static void commit(ServerModel server) throws InterruptedException {
    for (long unverifiedBefore = 0; ; unverifiedBefore = SEALED_AT + 1) {
      try {
        insert(server, BLOCK, unverifiedBefore);
        server.finish();
        return;
      } catch (ServerModel.TaskRestart e) {
        server.mayLag();
      }
    }
  }
}
