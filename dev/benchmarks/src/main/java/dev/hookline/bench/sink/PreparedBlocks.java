package dev.hookline.bench.sink;

import dev.hookline.bench.rows.Blocks;
import dev.hookline.bench.rows.ExampleRows;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;

/** Blocks that are sealed before the measurement and kept in a file. */
final class PreparedBlocks implements AutoCloseable {

  private static final int BUFFER_BYTES = 1 << 20;

  private final DataInputStream in;
  private int remaining;

  /** Seals the rows {@code from} (inclusive) to {@code to} (exclusive), and overwrites the file. */
  PreparedBlocks(ExampleRows rows, long from, long to, Path file) throws IOException {
    Blocks blocks = new Blocks(LongStream.range(from, to).mapToObj(rows::row), BlockLimits.DEFAULT);
    try (var out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES))) {
      for (SealedBlock block = blocks.next(); block != null; block = blocks.next()) {
        out.writeUTF(block.token().toString());
        out.writeInt(block.rows());
        out.writeInt(block.frame().length);
        out.write(block.frame());
        remaining++;
      }
    }
    in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES));
  }

  boolean hasNext() {
    return remaining > 0;
  }

  /** Inserts the next block, and returns its number of rows. */
  int insertNext(BareInserter inserter, String table) throws IOException, InterruptedException {
    remaining--;
    String token = in.readUTF();
    int rows = in.readInt();
    byte[] frame = new byte[in.readInt()];
    in.readFully(frame);
    inserter.insert(table, token, frame);
    return rows;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
