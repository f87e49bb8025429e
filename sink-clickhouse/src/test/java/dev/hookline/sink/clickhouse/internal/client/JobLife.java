package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.internal.block.PendingBlock;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.block.TableIdentity;
import dev.hookline.sink.clickhouse.internal.files.BlockFileWriter;
import dev.hookline.sink.clickhouse.internal.files.CommitLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.flink.api.common.JobID;
import org.apache.flink.core.fs.Path;
import org.apache.flink.util.FileUtils;

/** One life of a job after a savepoint with one block, on real files and two models of a server. */
final class JobLife {
  enum Storage {
    FILE,
    MEMORY,
    NO_DIRECTORY
  }

  /** STOP and KILL commit the block first. Each job but the first is a restore of the savepoint. */
  private enum Step {
    STOP,
    KILL,
    SECOND_JOB,
    JOB_ON_STAGING,
    MERGE,
    POWER_CUT
  }

  /** Two with the block's token, and one with a new token. */
  private static final int MAX_INSERTS_WITHOUT_FAULTS = 3;

  private static final Shard SHARD = new Shard(0, 1, "http://clickhouse:8123");

  private final ServerModel production;
  private final ServerModel staging;
  private final boolean plain;
  private final Optional<Path> root;
  private final PendingBlock block;
  private final List<Step> steps = new ArrayList<>();
  private boolean isFirstJobRunning = true;
  private int restartsAtLastProof = -1;

  JobLife(ServerModel production, boolean plain, Storage storage, java.nio.file.Path directory)
      throws IOException {
    FileUtils.cleanDirectory(directory.toFile());
    this.production = production;
    this.plain = plain;
    staging = new ServerModel(new TableState(plain, false, false, false), Set.of(), 0, () -> false);
    root = Optional.of(new Path(directory.toUri())).filter(any -> storage != Storage.NO_DIRECTORY);
    SealedBlock row = ServerConnectionTest.block(1);
    SealedBlock sealed =
        new SealedBlock(row.token(), SHARD, 1, 1, row.rawBytes(), row.checksum(), row.frame());
    block =
        storage == Storage.FILE
            ? new BlockFileWriter(
                    root.orElseThrow(),
                    new JobID(),
                    identity(production),
                    List.of("owner"),
                    OptionalLong.of(0),
                    false)
                .write(sealed)
            : sealed;
  }

  void run(int length, BooleanSupplier choices) throws Exception {
    for (int i = 0; i < length; i++) {
      take(
          Stream.of(Step.values())
              .skip(1)
              .filter(any -> choices.getAsBoolean())
              .findFirst()
              .orElse(Step.STOP));
    }
    take(Step.STOP);
  }

  private void take(Step step) throws Exception {
    steps.add(step);
    switch (step) {
      case STOP, KILL -> {
        commitToProduction(!isFirstJobRunning, step == Step.STOP);
        isFirstJobRunning = false;
      }
      case SECOND_JOB -> commitToProduction(true, true);
      case JOB_ON_STAGING -> commitToStaging();
      case MERGE -> production.merge();
      case POWER_CUT -> production.cutPower();
    }
  }

  private void commitToProduction(boolean isRestore, boolean endsCleanly) throws Exception {
    int inserts = production.inserts;
    int restarts = production.restarts;
    boolean isProven = isRestore && root.isPresent() && restartsAtLastProof == restarts;
    commit(production, isRestore, endsCleanly);
    if (endsCleanly) {
      restartsAtLastProof = restarts;
    }
    if (isProven || !production.hadFault()) {
      assertThat(production.inserts - inserts)
          .as(this::history)
          .isLessThanOrEqualTo(isProven ? 0 : MAX_INSERTS_WITHOUT_FAULTS);
    }
    assertHasBlock(production);
  }

  private void commitToStaging() throws InterruptedException {
    try {
      commit(staging, true, true);
      assertHasBlock(staging);
    } catch (IOException e) {
      assertThat(e).as(this::history).hasMessageContaining("another table or server");
      assertThat(production.copies).as(this::history).isPositive();
    }
  }

  private void commit(ServerModel server, boolean isRestore, boolean endsCleanly)
      throws IOException, InterruptedException {
    CommitLog log = new CommitLog(root, isRestore ? OptionalLong.of(1) : OptionalLong.empty());
    log.connected(identity(server));
    log.begin(List.of(block));
    try {
      log.commit(block, rows -> FaultOrdersTest.insert(server, rows, isRestore ? 2 : 0));
      server.finish();
    } catch (ServerModel.TaskRestart e) {
      commit(server, true, endsCleanly);
      return;
    }
    if (endsCleanly) {
      log.end(List.of(block));
      log.flush();
    }
  }

  /**
   * The first job relies on the token, because it cannot know that a second job has sent its block.
   */
  private void assertHasBlock(ServerModel server) {
    boolean hadTwoWriters =
        steps.stream()
            .takeWhile(step -> step != Step.STOP && step != Step.KILL)
            .anyMatch(Step.SECOND_JOB::equals);
    boolean mayRepeat =
        !plain || server.hadLateInsertAndLostToken() || (hadTwoWriters && server.hasLostTokens());
    assertThat(server.copies).as(this::history).isBetween(1, mayRepeat ? Integer.MAX_VALUE : 1);
    assertThat(server.inView).as(this::history).isTrue();
  }

  /**
   * Both servers have one URL, as in two namespaces of Kubernetes. Their clocks count the restarts.
   */
  private List<TableIdentity> identity(ServerModel server) {
    return List.of(
        new TableIdentity(
            SHARD, server == production ? "a" : "b", "", server.restarts, () -> server.restarts));
  }

  private String history() {
    return steps + ", " + production.trace;
  }
}
