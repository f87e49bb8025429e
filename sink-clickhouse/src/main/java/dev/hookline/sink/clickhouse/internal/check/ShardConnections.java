package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.block.TableIdentity;
import dev.hookline.sink.clickhouse.internal.client.BlockInserter;
import dev.hookline.sink.clickhouse.internal.client.FailureKind;
import dev.hookline.sink.clickhouse.internal.client.InsertAttempt;
import dev.hookline.sink.clickhouse.internal.client.InsertMetrics;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.RejectedBlockStore;
import dev.hookline.sink.clickhouse.internal.client.RetryBudget;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.client.VerifyingInserter;
import dev.hookline.sink.clickhouse.internal.row.PartitionExpression;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.SinkSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import dev.hookline.sink.clickhouse.internal.shard.ShardRouter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A task's connections to all shards of the target. An ordinary table has one shard. */
public final class ShardConnections implements InsertAttempt {

  private final SinkSettings settings;
  private final List<Shard> shards = new ArrayList<>();
  private final List<CheckedConnection> connections = new ArrayList<>();
  private ShardRouter router;

  private ShardConnections(SinkSettings settings) {
    this.settings = settings;
    for (ConnectionSettings shard : settings.shards()) {
      shards.add(new Shard(shards.size(), settings.shards().size(), shard.addresses()));
    }
  }

  /**
   * Connects to each shard and checks its table.
   *
   * @param unverifiedBeforeMillis see {@link VerifyingInserter}
   * @throws TargetValidationException if a table, a view or a server does not support the sink
   * @throws IOException if a shard does not respond within the retry budget
   */
  public static ShardConnections open(SinkSettings settings, long unverifiedBeforeMillis)
      throws IOException, InterruptedException {
    ShardConnections opened = new ShardConnections(settings);
    boolean passed = false;
    try {
      opened.connect(unverifiedBeforeMillis);
      passed = true;
      return opened;
    } finally {
      if (!passed) {
        opened.close();
      }
    }
  }

  private void connect(long unverifiedBeforeMillis) throws IOException, InterruptedException {
    ClusterCheck cluster = ClusterCheck.run(settings, shards);
    router = cluster.router();
    for (Shard shard : shards) {
      try {

        connections.add(
            CheckedConnection.open(settings, shard, cluster.local(), unverifiedBeforeMillis));
      } catch (TargetValidationException e) {
        throw shards.size() == 1
            ? e
            : new TargetValidationException(
                cluster.local() + " on " + shard.addresses(), e.problems());
      }
      cluster.validate(shard, connections.get(shard.index()), connections.get(0));
    }
  }

  /**
   * Connects to each shard, and returns a message for each view outside {@code strictViews} that
   * may count rows twice or miss them.
   */
  public static List<String> inexactViews(SinkSettings settings)
      throws IOException, InterruptedException {
    Set<String> messages = new LinkedHashSet<>();
    for (ConnectionSettings shard : settings.shards()) {
      try (ServerConnection server = new ServerConnection(shard, settings.target())) {
        TargetTable local =
            DistributedTable.read(server, settings.target())
                .map(DistributedTable::local)
                .orElse(settings.target());
        TargetCheck check =
            new TargetCheck(server, local, settings.deliveryMode(), settings.retries());
        messages.addAll(check.inexactViews().values());
      } catch (QueryFailedException e) {
        throw new IOException("the views of " + settings.target() + " cannot be checked", e);
      }
    }
    return List.copyOf(messages);
  }

  /**
   * Returns the columns for a block's header. They use the table's type wherever it has the same
   * binary format as the declared type.
   */
  public TableSchema storedSchema() {
    return connections.get(0).result().storedSchema();
  }

  /** Returns the partition key derived from the table; null if the user has declared one. */
  public PartitionExpression.Key derivedKey() {
    return connections.get(0).result().derivedKey();
  }

  /** Returns the identity of each shard's table, in the order of the shards. */
  public List<TableIdentity> identities() {
    return connections.stream().map(CheckedConnection::identity).toList();
  }

  /** Chooses the shard of each row. */
  public ShardRouter router() {
    return router;
  }

  /** Returns an inserter that retries failed attempts, and takes ownership of these connections. */
  public BlockInserter inserter(InsertMetrics metrics) {
    return new BlockInserter(
        this,
        settings.target(),
        () -> new RetryBudget(settings.retries()),
        new RejectedBlockStore(settings.rejectedBlocksDirectory(), settings.target()),
        metrics);
  }

  @Override
  public InsertOutcome insert(SealedBlock block) throws InterruptedException {
    Optional<Shard> shard = block.shard().findIn(shards);
    if (shard.isEmpty()) {
      String problem =
          "it belongs to shard %d of %d (%s), which endpoint no longer lists. A restore may change the URLs or the number of shards, but not both."
              .formatted(
                  block.shard().index() + 1, block.shard().count(), block.shard().addresses());
      return new Failed(FailureKind.MISCONFIGURED, 0, new IOException(problem));
    }
    return connections.get(shard.get().index()).insert(block);
  }

  @Override
  public void close() {
    connections.forEach(CheckedConnection::close);
  }
}
