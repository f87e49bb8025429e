package dev.hookline.chaos.tables;

import dev.hookline.chaos.checker.StatusSample;
import dev.hookline.chaos.checker.StatusSample.State;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.standalone.traffic.SenderHistory;
import dev.hookline.status.Completeness;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads Hookline's status report and, if it is green, looks for accepted events that have no row in
 * ClickHouse.
 */
public final class StatusSampler {

  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(20);

  /**
   * Selects the identities of all stored events and rejects. It reads the tables instead of the
   * views, because FINAL is slow while merges are blocked.
   */
  private static final String STORED =
      """
      SELECT concat(org, ':', source, ':', event_id) FROM normalized_events
      UNION ALL SELECT concat(org, ':', source, ':', event_id) FROM rejected_events""";

  /** Reads the overall status that the web page shows. */
  public interface StatusSource {
    Completeness read() throws IOException;
  }

  private final StatusSource status;
  private final ClickHouseClient clickHouse;
  private final Supplier<SenderHistory> history;

  /** Creates a sampler. The client must be that of ClickHouse's writer user. */
  public StatusSampler(
      StatusSource status, ClickHouseClient clickHouse, Supplier<SenderHistory> history) {
    this.status = status;
    this.clickHouse = clickHouse.withTimeout(QUERY_TIMEOUT);
    this.history = history;
  }

  /**
   * Takes a sample, whose state is {@code UNKNOWN} if a server does not respond.
   *
   * @param clock the senders' clock, because a server's clock may be wrong
   */
  public StatusSample sample(Clock clock) {
    Instant start = clock.instant();
    try {
      Completeness answer = status.read();
      if (answer.level() != Completeness.Level.GOOD) {
        String text = answer.title() + ". " + answer.reason();
        return new StatusSample(
            start, clock.instant(), State.NOT_GREEN, text, Optional.empty(), Set.of());
      }
      Set<String> withoutRow = withoutRow();
      Optional<Instant> until = Optional.ofNullable(answer.until()).map(Instant::parse);
      return new StatusSample(
          start, clock.instant(), State.GREEN, answer.title(), until, withoutRow);
    } catch (IOException | HooklineException e) {
      return new StatusSample(
          start, clock.instant(), State.UNKNOWN, e.toString(), Optional.empty(), Set.of());
    }
  }

  private Set<String> withoutRow() {
    Set<String> identities = new HashSet<>(history.get().acknowledged());
    clickHouse.text(STORED, "TSVRaw").lines().forEach(identities::remove);
    return Set.copyOf(identities);
  }
}
