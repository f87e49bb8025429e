package dev.hookline.tables.aggregate;

import static dev.hookline.tables.aggregate.AggregateSql.ALL_ROWS;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.UUID;

/**
 * Computes an aggregate in a staging table, and replaces all stored rows at once. Before that, it
 * aborts the builds that began earlier, because they may have read values that are erased by now.
 * Not thread-safe.
 */
final class AggregateBuild implements AutoCloseable {

  enum Result {
    UNFINISHED,
    SWAPPED_IN,
    ABORTED
  }

  private final ClickHouseClient client;
  private final AggregateStore store;
  private final String table;
  private final String staging;
  private final List<String> earlierBuilds;
  private final Queue<Runnable> steps = new ArrayDeque<>();

  AggregateBuild(ClickHouseClient client, AggregateStore store, String table) {
    this.client = client;
    this.store = store;
    this.table = table;
    this.staging =
        table + AggregateCatalog.BUILD_SUFFIX + UUID.randomUUID().toString().substring(24);
    this.earlierBuilds = store.builds();
    Replicas.createLocalTable(client, staging, table);
    steps.add(this::plan);
  }

  /** Takes at least one step, and starts no further step after the given time. */
  Result advance(Duration time) {
    long deadline = System.nanoTime() + time.toNanos();
    do {
      if (!store.unlessDropped(staging, steps.remove())) {
        return Result.ABORTED;
      }
    } while (!steps.isEmpty() && System.nanoTime() - deadline < 0);
    return steps.isEmpty() ? Result.SWAPPED_IN : Result.UNFINISHED;
  }

  private void plan() {
    store.plan(ALL_ROWS).forEach(chunk -> steps.add(() -> store.insert(staging, chunk, ALL_ROWS)));
    steps.add(this::swap);
  }

  private void swap() {
    client.execute(Sql.of("INSERT INTO %s (org) SELECT '#%<s'".formatted(staging)));
    earlierBuilds.forEach(store::drop);
    // An insert that began before this build may have erased values too.
    Replicas.awaitRunningInserts(client, List.of(table));
    client.execute(
        Sql.of(
            "ALTER TABLE %s REPLACE PARTITION tuple() FROM %s SETTINGS max_partition_size_to_drop = 0"
                .formatted(table, staging)));
  }

  @Override
  public void close() {
    store.drop(staging);
  }
}
