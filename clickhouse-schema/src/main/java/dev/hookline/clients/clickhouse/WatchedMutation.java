package dev.hookline.clients.clickhouse;

import dev.hookline.clients.HooklineException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a ClickHouse mutation, and stops waiting for it if it stalls. A mutation can stall after an
 * insert has failed to reach {@code insert_quorum}: a replica then waits forever for that insert's
 * part, and reports no error.
 */
public final class WatchedMutation {
  private static final String MERGES =
      "SELECT result_part_name FROM system.merges WHERE database = currentDatabase() AND table = {table:String}";

  private static final String PENDING_PARTS =
      """
      SELECT DISTINCT arrayJoin(parts_to_do_names) FROM system.mutations
      WHERE database = currentDatabase() AND table = {table:String} AND NOT is_done LIMIT 3""";

  private WatchedMutation() {}

  /**
   * Runs a synchronous mutation of {@code table}, and gives up waiting if the server stays idle,
   * which means that it neither merges nor mutates the table.
   *
   * @param maxIdle by how much the server's idle time may exceed its working time. The working time
   *     is credited because another replica may need longer for the same work.
   * @throws HooklineException if {@code maxIdle} is reached; the mutation is not cancelled
   */
  public static void run(ClickHouseClient writer, String table, Sql mutation, Duration maxIdle) {
    FutureTask<Void> statement = new FutureTask<>(() -> writer.execute(mutation), null);
    Thread thread = new Thread(statement, "mutation");
    thread.setDaemon(true);
    thread.start();
    long secondsLeft = maxIdle.toSeconds();
    while (!endsWithinASecond(statement)) {
      boolean isWorking = !writer.strings(Sql.of(MERGES).bind("table", table)).isEmpty();
      secondsLeft += isWorking ? 1 : -1;
      if (secondsLeft <= 0) {
        throw stalled(writer, table, maxIdle);
      }
    }
  }

  private static boolean endsWithinASecond(Future<Void> statement) {
    try {
      statement.get(1, TimeUnit.SECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw HooklineException.error("interrupted while waiting for a mutation", e);
    }
  }

  private static HooklineException stalled(
      ClickHouseClient writer, String table, Duration maxIdle) {
    String name = writer.database() + "." + table;
    String parts = String.join(", ", writer.strings(Sql.of(PENDING_PARTS).bind("table", table)));
    String cause = parts.isEmpty() ? "another replica" : "the parts " + parts;
    return HooklineException.error(
        ("a mutation of %s has waited %d s for %s; see system.mutations. If an insert has missed its"
                + " quorum, run SYSTEM RESTART REPLICA %s on each replica. Then run the command again")
            .formatted(name, maxIdle.toSeconds(), cause, name));
  }
}
