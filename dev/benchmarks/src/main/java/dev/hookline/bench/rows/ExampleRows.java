package dev.hookline.bench.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.simulator.traffic.EventFactory;
import dev.hookline.simulator.traffic.GitHubExample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Rows of {@code normalized_events}, made from GitHub's published example bodies. Each row is a new
 * event, and depends on its number alone.
 *
 * <p>All rows are in one month, 1 ms apart. So as in production nearly all belong to one partition.
 * Those without a time in the payload belong to the partition of 1970.
 */
public final class ExampleRows {

  /** Rows that fit into the month. */
  public static final long MAX_ROWS = 1_000_000_000;

  private static final Instant FIRST = Instant.parse("2026-03-01T00:00:00Z");
  private static final Duration DELAY = Duration.ofSeconds(1);

  /** SplitMix64's constant. It is odd, so different numbers stay different. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private final NormalizedEvent[] examples;

  private ExampleRows(List<NormalizedEvent> examples) {
    this.examples = examples.toArray(NormalizedEvent[]::new);
  }

  /** Normalizes the examples, and downloads them first if they are not cached. */
  public static ExampleRows load() {
    EventIdentity identity = new EventIdentity("acme", "github", "example");
    List<NormalizedEvent> events = new ArrayList<>();
    for (GitHubExample example : GitHubExample.all()) {
      byte[] body = example.json().getBytes(UTF_8);
      WebhookRecord record = EventFactory.record(identity, example.eventType(), body, FIRST);
      events.add(EventFactory.normalize(record, 0).orElseThrow());
    }
    return new ExampleRows(events);
  }

  /** Returns the number of different bodies. They repeat in this order. */
  public int examples() {
    return examples.length;
  }

  /** Returns the row with a number below {@link #MAX_ROWS}. */
  public NormalizedEvent row(long number) {
    NormalizedEvent example = examples[(int) (number % examples.length)];
    String id = new UUID(number * SPREAD, number).toString();
    Instant time = FIRST.plusMillis(number);
    Instant receivedAt = time.plus(DELAY);
    boolean timed = example.time().source() == EventTimeSource.PAYLOAD;
    NormalizedEvent.Receipt receipt = example.receipt();
    return new NormalizedEvent(
        new EventIdentity(example.identity().org(), example.identity().source(), id),
        new NormalizedEvent.Receipt(
            receipt.eventType(),
            id,
            receipt.hookId(),
            receivedAt,
            receipt.contentHash(),
            /* topicId= */ "",
            0,
            number,
            /* retriesDiffer= */ false,
            /* batchPosition= */ 0),
        example.subject(),
        new NormalizedEvent.EventTime(
            timed ? time : Instant.EPOCH,
            timed ? time : receivedAt,
            example.time().source(),
            false),
        example.credit(),
        example.payload(),
        example.importKeys(),
        List.of());
  }
}
