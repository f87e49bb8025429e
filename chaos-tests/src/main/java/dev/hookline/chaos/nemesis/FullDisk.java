package dev.hookline.chaos.nemesis;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.testsupport.proxy.AnswerWatch;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Fills ClickHouse's disk until ClickHouse has refused an insert of the job for lack of space.
 * Inserts into a probe table show whether the disk is full and whether it has space again.
 */
final class FullDisk implements Worker {

  /** NOT_ENOUGH_SPACE, in the head of an answer. */
  private static final String NO_ROOM = "X-ClickHouse-Exception-Code: 243\r\n";

  /**
   * Matches every insert of the job. A refused insert of hours delays the checkpoint, and events
   * are inserted only after the checkpoint has completed.
   */
  private static final String INSERT = "INSERT";

  private final LongSupplier fill;
  private final Runnable empty;
  private final ClickHouseClient sql;
  private final FaultyProxy proxy;
  private AnswerWatch refused;

  /**
   * @param fill fills all free space and returns the number of bytes
   * @param empty frees the space again
   * @param sql ClickHouse past the proxy
   * @param proxy the proxy for the job's inserts
   */
  FullDisk(LongSupplier fill, Runnable empty, ClickHouseClient sql, FaultyProxy proxy) {
    this.fill = fill;
    this.empty = empty;
    this.sql = sql;
    this.proxy = proxy;
  }

  @Override
  public String strike() throws DidNotBite, InterruptedException {
    sql.text(
        "CREATE TABLE IF NOT EXISTS chaos_probe (n UInt64) ENGINE = MergeTree ORDER BY n", "TSV");
    long taken = fill.getAsLong();
    refused = proxy.watch(INSERT, NO_ROOM);
    String refusal =
        Await.seen("ClickHouse to refuse an insert", () -> Optional.ofNullable(refusal()));
    return taken + " bytes were filled, and ClickHouse refuses an insert: " + refusal;
  }

  private String refusal() {
    try {
      sql.text("INSERT INTO chaos_probe SELECT number FROM numbers(100000)", "TSV");
      return null;
    } catch (HooklineException e) {
      return e.getMessage().lines().findFirst().orElse("no message");
    }
  }

  /** The job inserts after each checkpoint, and until then the disk stays full. */
  @Override
  public String beforeHealing() throws DidNotBite, InterruptedException {
    Await.until("an insert of the job to be refused for lack of space", () -> refused.seen() > 0);
    return "inserts by the job that were refused for lack of space: " + refused.seen();
  }

  @Override
  public void heal() throws InterruptedException {
    if (refused != null) {
      refused.close();
    }
    empty.run();
    try {
      Await.until("ClickHouse to accept an insert again", () -> refusal() == null);
    } catch (DidNotBite e) {
      throw new IllegalStateException("the disk has space again: " + e.getMessage(), e);
    }
  }
}
