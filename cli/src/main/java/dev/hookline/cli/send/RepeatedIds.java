package dev.hookline.cli.send;

import dev.hookline.contract.ContentHash;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Finds the rows of an export that share an id. It partitions the ids into temporary files, so that
 * only one partition is in memory at a time.
 */
final class RepeatedIds implements Closeable {

  private static final int MAX_PARTITIONS = 512;

  record Row(String id, long line, long contentHash) {}

  private record Partition(FileChannel file, DataOutputStream out) {}

  private final List<Partition> partitions = new ArrayList<>();

  /** Creates a partition for each mebibyte of the export. */
  RepeatedIds(long exportBytes) throws IOException {
    while (partitions.size() < Math.min(MAX_PARTITIONS, 1 + (exportBytes >> 20))) {
      FileChannel file =
          FileChannel.open(
              Files.createTempFile("hookline-ids", null),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
      var out = new BufferedOutputStream(Channels.newOutputStream(file));
      partitions.add(new Partition(file, new DataOutputStream(out)));
    }
  }

  void add(String id, long line, byte[] json) throws IOException {
    DataOutputStream out = partitions.get(Math.floorMod(id.hashCode(), partitions.size())).out();
    out.writeUTF(id);
    out.writeLong(line);
    out.writeLong(ByteBuffer.wrap(ContentHash.sha256().digest(json)).getLong());
  }

  /** Passes the first row of an id together with each later one. */
  void forEach(BiConsumer<Row, Row> repeats) throws IOException {
    for (Partition partition : partitions) {
      partition.out().flush();
      var bytes = new BufferedInputStream(Channels.newInputStream(partition.file().position(0)));
      Map<String, Row> firstRows = new HashMap<>();
      for (var in = new DataInputStream(bytes); in.available() > 0; ) {
        Row row = new Row(in.readUTF(), in.readLong(), in.readLong());
        Row first = firstRows.putIfAbsent(row.id(), row);
        if (first != null) {
          repeats.accept(first, row);
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (Partition partition : partitions) {
      partition.file().close();
    }
  }
}
