package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.RetryBudget;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.row.CodecResolver;
import dev.hookline.sink.clickhouse.internal.row.PartitionExpression;
import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates that the server, the table and its views support the delivery mode. Without this check,
 * a wrong setting would go unnoticed until the next failure caused duplicates.
 */
final class TargetCheck {
  private static final Logger LOG = LoggerFactory.getLogger(TargetCheck.class);
  private static final int UNKNOWN_TABLE = 60;

  /**
   * The result of a successful check.
   *
   * @param storedSchema the sink's columns, with the table's type wherever that has the same binary
   *     format
   * @param derivedKey null if the user has declared the partition key
   */
  record Result(
      ServerInfo server,
      TableInfo table,
      TableSchema storedSchema,
      PartitionExpression.Key derivedKey,
      boolean materializedBlock) {}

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
   * Runs the check, and retries while the server is unavailable.
   *
   * @throws TargetValidationException with all validation errors
   * @throws IOException if the server rejects a query, or does not respond within the retry budget
   */
  Result run() throws IOException, InterruptedException {
    return retrying(server, target, retryPolicy, this::runOnce);
  }

  /** Queries that validate a table. */
  @FunctionalInterface
  interface Step<R> {
    R run() throws IOException, InterruptedException;
  }

  /**
   * Runs a step. After a query failure that may be temporary, backs off and tries again on the next
   * replica.
   */
  static <R> R retrying(
      ServerConnection server, TargetTable target, RetryPolicy retryPolicy, Step<R> step)
      throws IOException, InterruptedException {
    RetryBudget retries = new RetryBudget(retryPolicy);
    while (true) {
      try {
        return step.run();
      } catch (QueryFailedException e) {
        if (!e.kind().isRetried()) {
          throw new IOException(
              "table %s cannot be checked (%s, code %d): %s"
                  .formatted(target, e.kind(), e.code(), e.getMessage()),
              e);
        }
        LOG.warn("{} cannot be checked yet ({}): {}", target, e.kind(), e.getMessage());
        if (!retries.backOffIfAllowed()) {
          throw new IOException(
              "table %s could not be checked within a retryBudget of %d ms: %s"
                  .formatted(target, retryPolicy.budget().toMillis(), e.getMessage()),
              e);
        }
        server.switchReplica();
      }
    }
  }

  /**
   * Looks for the cause of a rejected block, such as a dropped column.
   *
   * @return the failure, with a {@link TargetValidationException} as cause if the check finds a
   *     problem
   */
  Failed explain(Failed rejected) throws InterruptedException {
    try {
      runOnce();
      // If a view's target table is missing, the server's error names the wrong view, so look for
      // the right one.
      Map<ViewInfo, String> orphans = inexactViews();
      orphans.keySet().removeIf(view -> view.target().exists());
      if (rejected.code() == UNKNOWN_TABLE && !orphans.isEmpty()) {
        throw new TargetValidationException(target.toString(), List.copyOf(orphans.values()));
      }
    } catch (TargetValidationException problem) {
      problem.initCause(rejected.cause());
      return new Failed(rejected.kind(), rejected.code(), problem);
    } catch (QueryFailedException e) {
      LOG.warn("{} cannot be checked after a rejected block: {}", target, e.getMessage());
    }
    return rejected;
  }

  /**
   * Returns the views outside {@code strictViews} that may count rows twice or miss them, each with
   * the reason.
   */
  Map<ViewInfo, String> inexactViews() throws QueryFailedException, InterruptedException {
    Map<ViewInfo, String> reasons = new LinkedHashMap<>();
    SystemTableReader systemTables = new SystemTableReader(server, target);
    TableInfo table = systemTables.table(new TableName(target.database(), target.table()));
    for (ViewInfo view : systemTables.dependentViews(table, found -> true)) {
      if (!view.name().isStrictFor(target)) {
        new ViewValidator(view, table, mode).warning().ifPresent(text -> reasons.put(view, text));
      }
    }
    return reasons;
  }

  private Result runOnce()
      throws TargetValidationException, QueryFailedException, InterruptedException {
    ServerInfo info = ServerInfo.read(server);
    SystemTableReader systemTables = new SystemTableReader(server, target);
    TableInfo table = systemTables.table(new TableName(target.database(), target.table()));
    boolean derived = target.partitionExpression() == null;
    String partitionKey =
        derived
            ? table.partitionKey()
            : systemTables.formatExpression(target.partitionExpression());
    List<String> problems = new ArrayList<>(info.problems());
    problems.addAll(new TableValidator(target, table, partitionKey, mode).problems());
    if (table.isMergeTree()) {
      replicationProblem(table, systemTables).ifPresent(problems::add);
      if (systemTables.hasRowPolicy()) {
        problems.add(
            "a row policy hides rows from the user, so the sink would miss a block and write it twice: exempt the user, for example with CREATE ROW POLICY sink ON %s USING 1 TO …"
                .formatted(table.name()));
      }
      List<ViewInfo> views =
          systemTables.dependentViews(table, found -> found.name().isStrictFor(target));
      for (ViewInfo view : views) {
        problems.addAll(new ViewValidator(view, table, mode).problems());
        if (table.isPlain()
            && mode == DeliveryMode.EXACTLY_ONCE
            && !ViewRepair.standsAlone(view, views)) {
          problems.add(
              "view %s feeds another view or shares its target, so the sink cannot complete it from a plain MergeTree: let each view read %s into a target of its own"
                  .formatted(view.name(), table.name()));
        }
      }
    }
    PartitionExpression.Key derivedKey = null;
    if (derived && problems.isEmpty()) {
      try {
        derivedKey = systemTables.partitionExpression().compile(partitionKey);
      } catch (IllegalArgumentException | DateTimeException e) {
        problems.add(
            "the sink cannot compute its partition key (%s): add partitionedBy(\"%s\", …). For Flink SQL, set 'sink.partition-column'"
                .formatted(e.getMessage(), partitionKey));
      }
    }
    if (!problems.isEmpty()) {
      throw new TargetValidationException(target.toString(), problems);
    }
    return new Result(
        info,
        table,
        new TableSchema(
            target.schema().columns().stream()
                .map(column -> inHeader(column, table.columns().get(column.name()).type()))
                .toList()),
        derivedKey,
        table.columns().get(TableSchema.INGEST_BLOCK).defaultKind().equals("MATERIALIZED"));
  }

  /**
   * Returns the column for the block header. If the table's type differs only by a wrapper such as
   * LowCardinality, it is used instead of the declared type, which avoids a conversion.
   */
  private static Column inHeader(Column written, String storedType) {
    return CodecResolver.valueType(storedType).equals(CodecResolver.valueType(written.type()))
        ? Column.of(written.name(), storedType)
        : written;
  }

  private Optional<String> replicationProblem(TableInfo table, SystemTableReader systemTables)
      throws QueryFailedException, InterruptedException {
    if (table.isReplicated() && !systemTables.maySyncReplica()) {
      return Optional.of(
          "a lagging replica would hide a block from the sink: GRANT SYSTEM SYNC REPLICA ON "
              + table.name());
    } else if (!table.isReplicated() && server.hasReplicas()) {
      return Optional.of(
          "endpoint lists several replicas, but its engine is %s: use a Replicated engine, or separate shards with semicolons"
              .formatted(table.engine()));
    }
    return Optional.empty();
  }
}
