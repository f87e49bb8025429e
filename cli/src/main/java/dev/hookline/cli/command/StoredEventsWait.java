package dev.hookline.cli.command;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.Connections;
import dev.hookline.reconciler.AcceptedEventsWait;

/**
 * Waits until the job has stored all accepted events, and shows the progress in the terminal. See
 * {@link AcceptedEventsWait}.
 */
public final class StoredEventsWait {

  private StoredEventsWait() {}

  /**
   * Waits up to five minutes until the Flink job has stored the events that are in Kafka. Fails
   * after that time, or at once if events are still waiting in the outbox.
   */
  public static void run(Installation installation, Terminal terminal) throws InterruptedException {
    try (Progress progress = terminal.progress("job")) {
      Connections connections = installation.connections();
      AcceptedEventsWait.of(
              installation.outbox(), connections.kafka(), connections.flink(), progress)
          .await();
    }
  }
}
