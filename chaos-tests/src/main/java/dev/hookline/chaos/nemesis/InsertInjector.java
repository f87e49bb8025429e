package dev.hookline.chaos.nemesis;

import dev.hookline.jobs.rows.EventRows;
import dev.hookline.jobs.rows.HourRows;
import dev.hookline.jobs.rows.RejectRows;
import dev.hookline.testsupport.proxy.FaultyProxy;
import dev.hookline.testsupport.proxy.OneShotFault;
import java.util.List;

/** Cuts one insert of the job in the middle of its body, or drops the response to it. */
final class InsertInjector implements FaultInjector.OneShot {

  /**
   * The tables whose inserts may be hit. {@code normalized_events} is the only one with an
   * exactly-once guarantee, so it is listed twice to be chosen more often.
   */
  private static final List<String> TABLES =
      List.of(EventRows.TABLE, EventRows.TABLE, HourRows.TABLE, RejectRows.TABLE);

  private static final int MIN_CUT_BYTES = 40;

  private final FaultyProxy proxy;
  private final Fault fault;
  private OneShotFault armed;

  InsertInjector(FaultyProxy proxy, Fault fault) {
    this.proxy = proxy;
    this.fault = fault;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    String table = TABLES.get(fault.choose(TABLES.size()));
    // The cut must lie inside the smallest possible block of the table.
    int bytes = MIN_CUT_BYTES + fault.choose(table.equals(EventRows.TABLE) ? 400 : 100);
    boolean cut = fault.kind() == PipelineFault.CUT_INSERT;
    armed = cut ? proxy.cutBodyAfter(table, bytes) : proxy.dropResponse(table);
    Await.until("an insert into " + table, armed::wasApplied);
    return cut
        ? "an insert into " + table + " was cut after " + bytes + " bytes of its body"
        : "the 200 response to an insert into " + table + " was dropped";
  }

  /**
   * Cancels the fault if it has not been applied yet, because it would otherwise hit an insert of a
   * later step.
   */
  @Override
  public void heal() {
    if (armed != null) {
      armed.disarm();
    }
  }
}
