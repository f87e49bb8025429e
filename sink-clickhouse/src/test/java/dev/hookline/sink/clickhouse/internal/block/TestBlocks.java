package dev.hookline.sink.clickhouse.internal.block;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.client.BlockStore;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome;
import dev.hookline.sink.clickhouse.internal.row.BlockHeader;
import dev.hookline.sink.clickhouse.internal.row.RowBuffer;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Creates sealed blocks, and inserts them without retries. */
public final class TestBlocks {
  private TestBlocks() {}

  /** Tries once to insert a block under its own token. */
  public static InsertOutcome insert(BlockStore table, SealedBlock block)
      throws InterruptedException {
    return table.insert(block, block.token().toString());
  }

  /** One block with all values. */
  public static <T> SealedBlock of(TableSchema schema, List<T> values, RowMapper<T> mapper) {
    RowEncoder<T> encoder = new RowEncoder<>(schema, mapper);
    BlockAssembler assembler =
        new BlockAssembler(
            BlockHeader.of(schema), BlockLimits.DEFAULT, BlockToken.source(), Clock.systemUTC());
    List<SealedBlock> sealed = new ArrayList<>();
    for (T value : values) {
      RowBuffer row = encoder.encode(value);
      sealed.addAll(assembler.add(Shard.ONLY, "", row.array(), row.size()));
    }
    sealed.addAll(assembler.sealAll());
    assertThat(sealed).as("blocks").hasSize(1);
    return sealed.get(0);
  }
}
