package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TargetRefusedException;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.Retries;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that server, table and views support the delivery mode. Without the check a wrong setting
 * would show only as duplicates after the next failure.
 */
final class TargetCheck {
  private static final Logger LOG = LoggerFactory.getLogger(TargetCheck.class);

  private final ServerConnection server;
  private final TargetTable target;
  private final DeliveryMode mode;
  private final RetryPolicy retryPolicy;

  TargetCheck(
      ServerConnection server, TargetTable target, DeliveryMode mode, RetryPolicy retryPolicy) {
    this.server = server;
    this.target = target;
    this.mode = mode;
    this.retryPolicy = retryPolicy;
  }

  /**
   * Runs the check, with retries while the server does not answer.
   *
   * @throws TargetRefusedException with everything that is wrong
   * @throws IOException if the server refuses a query, or does not answer within the retry budget
   */
  ServerInfo run() throws IOException, InterruptedException {
    Retries retries = new Retries(retryPolicy);
    while (true) {
      try {
        return runOnce();
      } catch (QueryFailedException e) {
        if (!e.kind().isRetried()) {
          throw new IOException(
              "table %s cannot be checked (%s, code %d): %s"
                  .formatted(target, e.kind(), e.code(), e.getMessage()),
              e);
        }
        LOG.warn("{} cannot be checked yet ({}): {}", target, e.kind(), e.getMessage());
        if (!retries.waitForNext()) {
          throw new IOException(
              "table %s could not be checked within a retryBudget of %d ms: %s"
                  .formatted(target, retryPolicy.budget().toMillis(), e.getMessage()),
              e);
        }
      }
    }
  }

  /**
   * Looks for the reason of a refused block, such as a column that was dropped.
   *
   * @return the failure, with a {@link TargetRefusedException} as cause if the check finds a
   *     problem
   */
  Failed explain(Failed refused) throws InterruptedException {
    try {
      runOnce();
    } catch (TargetRefusedException problem) {
      problem.initCause(refused.cause());
      return new Failed(refused.kind(), refused.code(), problem);
    } catch (QueryFailedException e) {
      LOG.warn("{} cannot be checked after a refused block: {}", target, e.getMessage());
    }
    return refused;
  }

  private ServerInfo runOnce()
      throws TargetRefusedException, QueryFailedException, InterruptedException {
    ServerInfo info = ServerInfo.read(server);
    SystemTables systemTables = new SystemTables(server);
    TableInfo table = systemTables.table(new TableName(target.database(), target.table()));
    String partitionKey = systemTables.spelled(target.partitionExpression());
    List<String> problems = new ArrayList<>(info.problems());
    problems.addAll(new TableRules(target, table, partitionKey, mode).problems());
    if (table.isMergeTree()) {
      for (ViewInfo view : systemTables.viewsBehind(table)) {
        problems.addAll(new ViewRules(view, table, mode).problems());
      }
    }
    if (!problems.isEmpty()) {
      throw new TargetRefusedException(target.toString(), problems);
    }
    return info;
  }
}
