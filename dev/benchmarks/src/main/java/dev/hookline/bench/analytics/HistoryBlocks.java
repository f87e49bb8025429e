package dev.hookline.bench.analytics;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizeResult.Normalized;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.simulator.organisation.OrganisationHistory;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.sink.clickhouse.internal.block.BlockAssembler;
import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.row.BlockHeader;
import dev.hookline.sink.clickhouse.internal.row.RowBuffer;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * The history of an organisation with 500 people and 200 repositories, normalized and sealed in
 * blocks as the job does it.
 */
final class HistoryBlocks {

  /** The organisation of all events. */
  static final String ORG = "acme";

  /** When the history ends. A fixed time gives the same events in each run. */
  static final Instant END = Instant.parse("2026-03-01T00:00:00Z");

  /** How long it lasts. */
  static final Duration SPAN = Duration.ofDays(730);

  private static final int BLOCK_ROWS = 10_000;
  private static final int PEOPLE = 500;
  private static final int REPOSITORIES = 200;

  /** With 6 jobs in a build, 10 million events have about 150,000 pull requests. */
  private static final int JOBS_OF_BUILD = 6;

  private final Iterator<Webhook> webhooks;
  private final WebhookNormalizer normalizer =
      new WebhookNormalizer(new Lateness(Duration.ofDays(4)));
  private final RowEncoder<NormalizedEvent> encoder =
      new RowEncoder<>(EventRows.SCHEMA, EventRows::write);
  private final Function<Webhook, byte[]> bodies;
  private final BlockAssembler assembler;
  private long offset;
  private long bodyBytes;

  HistoryBlocks(long events, boolean fullBodies, int blockBytes) throws IOException {
    this.bodies = fullBodies ? new FullBodies()::of : Webhook::body;
    this.assembler =
        new BlockAssembler(
            BlockHeader.of(EventRows.SCHEMA),
            BlockLimits.of(BLOCK_ROWS, blockBytes),
            BlockToken.source(),
            Clock.systemUTC());
    this.webhooks =
        new OrganisationHistory(1, END)
            .span(SPAN)
            .size(PEOPLE, REPOSITORIES)
            .events(events, JOBS_OF_BUILD)
            .webhooks()
            .iterator();
  }

  /** The next blocks. An empty list is the end. */
  List<SealedBlock> next() {
    while (webhooks.hasNext()) {
      NormalizedEvent event = normalized(webhooks.next());
      RowBuffer row = encoder.encode(event);
      List<SealedBlock> sealed = assembler.add(EventRows.partition(event), row.array(), row.size());
      if (!sealed.isEmpty()) {
        return sealed;
      }
    }
    return assembler.sealAll();
  }

  /** The size of all bodies so far. */
  long bodyBytes() {
    return bodyBytes;
  }

  private NormalizedEvent normalized(Webhook webhook) {
    byte[] body = bodies.apply(webhook);
    bodyBytes += body.length;
    WebhookRecord record =
        new WebhookRecord(
            new EventIdentity(ORG, webhook.source(), webhook.deliveryId()),
            "1",
            webhook.deliveryId(),
            webhook.eventType(),
            ContentType.JSON,
            webhook.at().plusSeconds(1),
            ContentHash.of(body),
            body);
    return normalizer
        .normalize(record, 0, offset++)
        .match(
            Normalized::event,
            unreadable -> {
              throw new IllegalStateException(webhook.eventType() + ": " + unreadable);
            });
  }
}
