package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.block.TableIdentity;
import dev.hookline.sink.clickhouse.internal.client.FailureKind;
import dev.hookline.sink.clickhouse.internal.client.InsertAttempt;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.client.VerifyingInserter;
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
  private final IdentityCheck identityCheck;
  private final VerifyingInserter verifyingInserter;

  private CheckedConnection(
      ServerConnection server,
      TargetCheck check,
      TargetCheck.Result result,
      IdentityCheck identityCheck,
      VerifyingInserter verifyingInserter) {
    this.identityCheck = identityCheck;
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
      SinkSettings settings, Shard shard, TargetTable target, long unverifiedBeforeMillis)
      throws IOException, InterruptedException {
    ServerConnection server = new ServerConnection(settings.shards().get(shard.index()), target);
    boolean passed = false;
    try {
      TargetCheck check =
          new TargetCheck(server, target, settings.deliveryMode(), settings.retries());
      TargetCheck.Result result = check.run();
      server.sendDeduplicateInsert(result.server().hasSetting(ReservedSettings.DEDUPLICATE_INSERT));
      server.materializedBlock(result.materializedBlock());
      IdentityCheck identityCheck =
          TargetCheck.retrying(
              server, target, settings.retries(), () -> new IdentityCheck(server, target, shard));
      identityCheck.validateOtherReplicas();
      passed = true;
      return new CheckedConnection(
          server,
          check,
          result,
          identityCheck,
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

  TableIdentity identity() {
    return identityCheck.identity();
  }

  @Override
  public InsertOutcome insert(SealedBlock block) throws InterruptedException {
    InsertOutcome outcome = insertIntoCurrentReplica(block);
    if (outcome instanceof Failed failed) {
      if (!failed.kind().isRetried()) {
        return check.explain(failed);
      }
      server.switchReplica();
    }
    return outcome;
  }

  private InsertOutcome insertIntoCurrentReplica(SealedBlock block) throws InterruptedException {
    try {
      identityCheck.validateCurrentReplica();
      return verifyingInserter.insert(block);
    } catch (QueryFailedException e) {
      return new Failed(e.kind(), e.code(), e);
    } catch (TargetValidationException e) {
      return new Failed(FailureKind.MISCONFIGURED, 0, e);
    }
  }

  @Override
  public void close() {
    server.close();
  }
}
