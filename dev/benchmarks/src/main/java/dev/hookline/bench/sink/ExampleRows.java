package dev.hookline.bench.sink;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.cli.send.EventFactory;
import dev.hookline.cli.send.GitHubExample;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.standalone.traffic.GitHubExampleReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Generates rows of {@code normalized_events} from GitHub's public example payloads. Each row is a
 * distinct event, and is determined by its number alone.
 *
 * <p>The rows are 1 ms apart within one month, so nearly all of them fall into one partition, as in
 * production. Rows whose payload has no time fall into the partition of 1970.
 */
final class ExampleRows {

  /** The maximum number of rows. Rows are 1 ms apart, so this many still fit into one month. */
  static final long MAX_ROWS = 1_000_000_000;

  private static final Instant FIRST = Instant.parse("2026-03-01T00:00:00Z");
  private static final Duration DELAY = Duration.ofSeconds(1);

  /**
   * SplitMix64's constant, which scatters row numbers into ids. It is odd, so the multiplication
   * never maps two numbers to the same id.
   */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private final NormalizedEvent[] examples;

  private ExampleRows(List<NormalizedEvent> examples) {
    this.examples = examples.toArray(NormalizedEvent[]::new);
  }

  /**
   * Creates a generator from GitHub's example payloads, which it downloads if they are not cached.
   */
  static ExampleRows load() {
    EventIdentity identity = new EventIdentity("acme", "github", "example");
    List<NormalizedEvent> events = new ArrayList<>();
    for (GitHubExample example : GitHubExampleReader.readAll()) {
      byte[] body = example.json().getBytes(UTF_8);
      WebhookRecord record = EventFactory.record(identity, example.eventType(), body, FIRST);
      events.add(EventFactory.normalize(record, 0).orElseThrow());
    }
    return new ExampleRows(events);
  }

  /** Returns the row with this number, which must be below {@link #MAX_ROWS}. */
  NormalizedEvent row(long number) {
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
