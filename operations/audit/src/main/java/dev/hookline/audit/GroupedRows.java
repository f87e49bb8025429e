package dev.hookline.audit;

import dev.hookline.clients.HooklineException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Groups more rows than fit into memory. A hash of the group chooses one of 256 temporary files,
 * and only the groups of one file are in memory at a time. Not thread-safe.
 */
final class GroupedRows implements AutoCloseable {

  /** Where a row comes from. */
  enum Side {
    /** From a table of objects. */
    STORED,
    /** From an event that the audit covers. */
    AUDITED,
    /** From a later event. Its objects need not be stored yet. */
    LATER,
    /** An event whose payload could not be read. */
    UNREAD
  }

  /**
   * A row of a group.
   *
   * @param label the event's identity if rows are grouped by object; the object's table and key if
   *     rows are grouped by event
   */
  record Row(Side side, String label, long version, long checksum) {}

  private static final int FILE_BITS = 8;
  private static final List<Side> SIDES = List.of(Side.values());

  private static final class Bucket {
    final FileChannel file;
    final DataOutputStream out;
    long rows;

    Bucket() throws IOException {
      // On Unix this unlinks the file at once, so a killed audit leaves nothing behind.
      file =
          FileChannel.open(
              Files.createTempFile("hookline-audit", null),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
      out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
    }
  }

  private final Map<Integer, Bucket> buckets = new TreeMap<>();

  void add(String group, Row row) {
    int index = (group.hashCode() * 0x9E3779B9) >>> (Integer.SIZE - FILE_BITS);
    try {
      Bucket bucket = buckets.get(index);
      if (bucket == null) {
        bucket = new Bucket();
        buckets.put(index, bucket);
      }
      bucket.out.writeUTF(group);
      bucket.out.writeByte(SIDES.indexOf(row.side));
      bucket.out.writeUTF(row.label);
      bucket.out.writeLong(row.version);
      bucket.out.writeLong(row.checksum);
      bucket.rows++;
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Folds the rows of each group in the order in which they were added, and passes the result. */
  <S> void fold(Supplier<S> start, BiConsumer<S, Row> step, BiConsumer<String, S> result) {
    try {
      for (Bucket bucket : buckets.values()) {
        bucket.out.flush();
        DataInputStream in =
            new DataInputStream(
                new BufferedInputStream(Channels.newInputStream(bucket.file.position(0))));
        Map<String, S> groups = new HashMap<>();
        for (long i = 0; i < bucket.rows; i++) {
          S state = groups.computeIfAbsent(in.readUTF(), group -> start.get());
          step.accept(
              state, new Row(SIDES.get(in.readByte()), in.readUTF(), in.readLong(), in.readLong()));
        }
        groups.forEach(result);
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  @Override
  public void close() {
    try {
      for (Bucket bucket : buckets.values()) {
        bucket.file.close();
      }
    } catch (IOException e) {
      throw failed(e);
    }
  }

  private static HooklineException failed(IOException cause) {
    return HooklineException.error(
        "cannot use temporary files in %s; free space there, or use --since: %s"
            .formatted(System.getProperty("java.io.tmpdir"), cause),
        cause);
  }
}
