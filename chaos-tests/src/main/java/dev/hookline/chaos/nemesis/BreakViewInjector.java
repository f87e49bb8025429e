package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.BreakableView;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.JobFailure;
import java.util.Optional;

/** Makes a materialized view throw after its source table has stored the rows. */
final class BreakViewInjector implements FaultInjector {

  private final FlinkClient flink;
  private final BreakableView view;

  BreakViewInjector(FlinkClient flink, BreakableView view) {
    this.flink = flink;
    this.view = view;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    Await.reply("the job to run", flink::runningJob);
    Optional<String> previousFailure = failure();
    view.startFailing();
    String failure =
        Await.value(
            "the job to fail because of the view",
            () -> failure().filter(text -> !Optional.of(text).equals(previousFailure)));
    return "the job failed because of the view: " + failure;
  }

  private Optional<String> failure() {
    return flink
        .latestFailure()
        .value()
        .map(JobFailure::cause)
        .filter(text -> text.contains(BreakableView.ERROR));
  }

  @Override
  public void heal() {
    view.stopFailing();
  }
}
