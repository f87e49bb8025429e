package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertAttempt;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.client.VerifyingInserter;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.ReservedSettings;
import dev.hookline.sink.clickhouse.internal.settings.SinkSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;

/**
 * A task's connection to the table on one shard, after that table has passed the {@link
 * TargetCheck}. If the server rejects a block, the check runs again to find the cause.
 */
final class CheckedConnection implements InsertAttempt {
  private final ServerConnection server;
  private final TargetCheck check;
  private final TargetCheck.Result result;
  private final VerifyingInserter verifyingInserter;

  private CheckedConnection(
      ServerConnection server,
      TargetCheck check,
      TargetCheck.Result result,
      VerifyingInserter verifyingInserter) {
    this.server = server;
    this.check = check;
    this.result = result;
    this.verifyingInserter = verifyingInserter;
  }

  /**
   * Connects and runs the check.
   *
   * @param unverifiedBeforeMillis see {@link VerifyingInserter}
   * @throws TargetValidationException if the table, a view or the server does not support the sink
   * @throws IOException if the server does not respond within the retry budget
   */
  static CheckedConnection open(
      SinkSettings settings,
      ConnectionSettings replicas,
      TargetTable target,
      long unverifiedBeforeMillis)
      throws IOException, InterruptedException {
    ServerConnection server = new ServerConnection(replicas, target);
    boolean passed = false;
    try {
      TargetCheck check =
          new TargetCheck(server, target, settings.deliveryMode(), settings.retries());
      TargetCheck.Result result = check.run();
      server.sendDeduplicateInsert(result.server().hasSetting(ReservedSettings.DEDUPLICATE_INSERT));
      server.materializedBlock(result.materializedBlock());
      passed = true;
      return new CheckedConnection(
          server,
          check,
          result,
          new VerifyingInserter(
              server,
              new ViewRepair(server, target),
              settings.deliveryMode(),
              unverifiedBeforeMillis));
    } finally {
      if (!passed) {
        server.close();
      }
    }
  }

  ServerConnection server() {
    return server;
  }

  TargetCheck.Result result() {
    return result;
  }

  @Override
  public InsertOutcome insert(SealedBlock block) throws InterruptedException {
    InsertOutcome outcome = verifyingInserter.insert(block);
    if (outcome instanceof Failed failed) {
      if (!failed.kind().isRetried()) {
        return check.explain(failed);
      }
      server.switchReplica();
    }
    return outcome;
  }

  @Override
  public void close() {
    server.close();
  }
}
