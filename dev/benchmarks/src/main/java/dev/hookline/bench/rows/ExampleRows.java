package dev.hookline.bench.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizeResult.Normalized;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.simulator.examples.GitHubExamples;
import dev.hookline.standalone.servers.npm.NpmPackage;
import java.io.IOException;
import java.io.UncheckedIOException;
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

  /**
   * Normalizes the examples, and downloads them first if they are not in the cache folder.
   *
   * @throws UncheckedIOException when they cannot be read
   */
  public static ExampleRows load() {
    WebhookNormalizer normalizer = new WebhookNormalizer(new Lateness(Duration.ofDays(4)));
    List<NormalizedEvent> events = new ArrayList<>();
    try {
      for (GitHubExamples.Example example :
          GitHubExamples.read(NpmPackage.OCTOKIT_WEBHOOKS_EXAMPLES.fetch())) {
        events.add(normalized(normalizer, example.eventType(), example.body()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read GitHub's examples", e);
    }
    return new ExampleRows(events);
  }

  /** The number of different bodies. They repeat in this order. */
  public int examples() {
    return examples.length;
  }

  /**
   * Makes a row.
   *
   * @param number below {@link #MAX_ROWS}
   */
  public NormalizedEvent row(long number) {
    NormalizedEvent example = examples[(int) (number % examples.length)];
    String id = new UUID(number * SPREAD, number).toString();
    Instant time = FIRST.plusMillis(number);
    Instant receivedAt = time.plus(DELAY);
    boolean timed = example.time().source() == EventTimeSource.PAYLOAD;
    NormalizedEvent.Receipt came = example.receipt();
    return new NormalizedEvent(
        new EventIdentity(example.identity().org(), example.identity().source(), id),
        new NormalizedEvent.Receipt(
            came.eventType(), id, came.hookId(), receivedAt, came.contentHash(), 0, number),
        example.subject(),
        new NormalizedEvent.EventTime(
            timed ? time : Instant.EPOCH,
            timed ? time : receivedAt,
            example.time().source(),
            false),
        example.credit(),
        example.payload());
  }

  private static NormalizedEvent normalized(
      WebhookNormalizer normalizer, String eventType, JsonNode body) {
    byte[] bytes = body.toString().getBytes(UTF_8);
    WebhookRecord record =
        new WebhookRecord(
            new EventIdentity("acme", "github", "example"),
            "1",
            "example",
            eventType,
            ContentType.JSON,
            FIRST,
            ContentHash.of(bytes),
            bytes);
    return normalizer
        .normalize(record, 0, 0)
        .match(
            Normalized::event,
            unreadable -> {
              throw new IllegalStateException("example of " + eventType + ": " + unreadable);
            });
  }
}
