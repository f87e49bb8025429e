package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.BreakableView;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.clients.flink.FlinkClient;
import java.util.Optional;

/** A materialized view throws for a while, after the table has accepted the rows. */
final class BreakView implements Worker {

  private static final String ITS_MESSAGE = "broken on purpose";

  private final FlinkClient flink;
  private final BreakableView view;

  BreakView(ChaosStack stack) {
    this(stack.flink(), new BreakableView(stack.sql()));
  }

  BreakView(FlinkClient flink, BreakableView view) {
    this.flink = flink;
    this.view = view;
  }

  @Override
  public String strike() throws DidNotBite, InterruptedException {
    Await.reply("the job to run", flink::runningJob);
    Optional<String> before = failure();
    view.breakIt();
    String failure =
        Await.seen(
            "the job to fail because of the view",
            () -> failure().filter(text -> !Optional.of(text).equals(before)));
    return "the job failed because of it: " + failure;
  }

  private Optional<String> failure() {
    return flink.latestFailure().value().filter(text -> text.contains(ITS_MESSAGE));
  }

  @Override
  public void heal() {
    view.fix();
  }
}
