package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Groups any number of rows in bounded memory, like a hash aggregation that spills to disk. Each
 * row is written to one of 128 temporary files, chosen by the hash of its group. If a file has more
 * groups than fit in memory, the excess is partitioned again. Not thread-safe.
 */
final class GroupedRows<R extends GroupedRows.Row> implements AutoCloseable {

  /** A row that can be written to a file. */
  interface Row {
    void write(DataOutput out) throws IOException;
  }

  /** Reads what {@link Row#write} has written. */
  interface RowReader<R> {
    R read(DataInput in) throws IOException;
  }

  private static final int FILE_BITS = 7;
  private static final int MAX_GROUPS = 100_000;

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

  private final RowReader<R> reader;
  private final int maxGroups;
  private final int level;
  private final Map<Integer, Bucket> buckets = new HashMap<>();

  GroupedRows(RowReader<R> reader) {
    this(reader, MAX_GROUPS, 0);
  }

  /**
   * Creates a grouping with a custom memory limit, or one for the overflow of another grouping.
   *
   * @param maxGroups the maximum number of groups in memory
   * @param level 0, or the nesting depth of an overflow grouping; each level chooses a row's file
   *     by different bits of the hash
   */
  GroupedRows(RowReader<R> reader, int maxGroups, int level) {
    this.reader = reader;
    this.maxGroups = maxGroups;
    this.level = level;
  }

  void add(String group, R row) {
    int hash = Integer.rotateLeft(group.hashCode() * 0x9E3779B9, level * FILE_BITS);
    int index = hash >>> (Integer.SIZE - FILE_BITS);
    try {
      Bucket bucket = buckets.get(index);
      if (bucket == null) {
        bucket = new Bucket();
        buckets.put(index, bucket);
      }
      writeText(bucket.out, group);
      row.write(bucket.out);
      bucket.rows++;
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /**
   * Folds the rows of each group in the order in which they were added, and passes each group's
   * final state to {@code result}.
   *
   * @param start creates the initial state of a group. The state must not grow with the number of
   *     rows
   */
  <S> void fold(Function<String, S> start, BiConsumer<S, R> step, Consumer<S> result) {
    for (Bucket bucket : buckets.values()) {
      try (GroupedRows<R> overflow = new GroupedRows<>(reader, maxGroups, level + 1)) {
        bucket.out.flush();
        DataInputStream in =
            new DataInputStream(
                new BufferedInputStream(Channels.newInputStream(bucket.file.position(0))));
        Map<String, S> groups = new HashMap<>();
        for (long i = 0; i < bucket.rows; i++) {
          String group = readText(in);
          if (groups.size() < maxGroups || groups.containsKey(group)) {
            step.accept(groups.computeIfAbsent(group, start), reader.read(in));
          } else {
            overflow.add(group, reader.read(in));
          }
        }
        groups.values().forEach(result);
        groups.clear();
        overflow.fold(start, step, result);
      } catch (IOException e) {
        throw failed(e);
      }
    }
  }

  /** Removes all rows, and frees their disk space. */
  @Override
  public void close() {
    try {
      for (Bucket bucket : buckets.values()) {
        bucket.file.close();
      }
      buckets.clear();
    } catch (IOException e) {
      throw failed(e);
    }
  }

  /** Writes a string of any length, which {@link DataOutput#writeUTF} cannot do. */
  static void writeText(DataOutput out, String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  static String readText(DataInput in) throws IOException {
    byte[] bytes = new byte[in.readInt()];
    in.readFully(bytes);
    return new String(bytes, UTF_8);
  }

  private static HooklineException failed(IOException cause) {
    return HooklineException.error(
        "the audit cannot use temporary files in %s; free space there, or set TMPDIR to another directory: %s"
            .formatted(System.getProperty("java.io.tmpdir"), cause),
        cause);
  }
}
