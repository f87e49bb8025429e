package dev.hookline.bench.rows;

import dev.hookline.jobs.rows.EventRows;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.sink.clickhouse.internal.block.BlockAssembler;
import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.row.BlockHeader;
import dev.hookline.sink.clickhouse.internal.row.RowBuffer;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns events into sealed insert blocks, using the sink's own code. */
public final class BlockSealer {

  private final Iterator<NormalizedEvent> events;
  private final BlockAssembler assembler;
  private final RowEncoder<NormalizedEvent> encoder =
      new RowEncoder<>(EventRows.SCHEMA, EventRows::write);
  private final Queue<SealedBlock> sealed = new ArrayDeque<>();

  /** Creates a sealer that consumes the events lazily, as blocks are requested. */
  public BlockSealer(Stream<NormalizedEvent> events, BlockLimits limits) {
    this.events = events.iterator();
    this.assembler =
        new BlockAssembler(
            BlockHeader.of(EventRows.SCHEMA), limits, BlockToken.source(), Clock.systemUTC());
  }

  /** Returns the next block, or null after the last one. */
  public @Nullable SealedBlock next() {
    while (sealed.isEmpty() && events.hasNext()) {
      NormalizedEvent event = events.next();
      RowBuffer row = encoder.encode(event);
      sealed.addAll(assembler.add(Shard.ONLY, EventRows.partition(event), row.array(), row.size()));
    }
    if (sealed.isEmpty()) {
      sealed.addAll(assembler.sealAll());
    }
    return sealed.poll();
  }
}
