package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.SmallDisk;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.testsupport.proxy.ResponseCounter;
import java.util.Optional;

/**
 * Fills ClickHouse's disk, and keeps it full at least until one of the job's inserts has been
 * rejected. Inserts into a probe table show when the disk is full and when it has space again.
 */
final class FullDiskInjector implements FaultInjector {

  private static final String NOT_ENOUGH_SPACE = "X-ClickHouse-Exception-Code: 243\r\n";

  private final ChaosStack stack;
  private final SmallDisk disk;
  private ResponseCounter rejectedInserts;

  FullDiskInjector(ChaosStack stack) {
    this.stack = stack;
    this.disk = stack.smallDisk();
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    execute("CREATE TABLE IF NOT EXISTS chaos_probe (n UInt64) ENGINE = MergeTree ORDER BY n");
    long filled = disk.fill();
    // Any table counts: a rejected insert of hourly activity already blocks the checkpoint.
    rejectedInserts = stack.proxy("clickhouse").watch("INSERT", NOT_ENOUGH_SPACE);
    String error = Await.value("ClickHouse to reject an insert", this::probeError);
    return "filled " + filled + " bytes, and ClickHouse rejects inserts: " + error;
  }

  private Optional<String> probeError() {
    try {
      execute("INSERT INTO chaos_probe SELECT number FROM numbers(100000)");
      return Optional.empty();
    } catch (HooklineException e) {
      return Optional.of(e.getMessage().lines().findFirst().orElse("no message"));
    }
  }

  private void execute(String statement) {
    stack.sql().execute(Sql.of(statement));
  }

  @Override
  public String verifyBeforeHeal() throws FaultHadNoEffectException, InterruptedException {
    Await.until("ClickHouse to reject an insert of the job", () -> rejectedInserts.seen() > 0);
    return rejectedInserts.seen() + " inserts of the job were rejected for lack of space";
  }

  @Override
  public void heal() throws InterruptedException {
    if (rejectedInserts != null) {
      rejectedInserts.close();
    }
    disk.empty();
    try {
      Await.until("ClickHouse to accept an insert again", () -> probeError().isEmpty());
    } catch (FaultHadNoEffectException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }
}
