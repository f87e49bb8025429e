package dev.hookline.sink.clickhouse.internal.files;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.flink.core.fs.FSDataOutputStream;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.FileSystem;
import org.apache.flink.core.fs.FileSystem.WriteMode;
import org.apache.flink.core.fs.Path;

/**
 * The directory with the block files of one attempt of one writer. Blocks are numbered in the order
 * in which they are committed.
 *
 * <p>For example, {@code 7_41_c0ffee.rowbinary.lz4} is block 7, written after the barrier of
 * checkpoint 41 for the table with the id c0ffee. The empty marker file {@code 7.committed} records
 * that all blocks up to 7 are in their tables. It replaces their files, and is kept for the
 * checkpoints and savepoints that still refer to them.
 */
record AttemptDirectory(Path path) {

  /** Used in place of a checkpoint id in a job that takes no checkpoints. */
  static final long NO_CHECKPOINTS = -1;

  private static final int MAX_LISTINGS = 10;
  private static final Pattern BLOCK =
      Pattern.compile("(\\d+)_(-?\\d+)_?([0-9a-f]*)\\.rowbinary\\.lz4");
  private static final Pattern MARKER = Pattern.compile("(\\d+)\\.committed");

  /**
   * A block's file, or a marker.
   *
   * @param barrier the last checkpoint before the block; {@link #NO_CHECKPOINTS} for a marker
   * @param table the id of the block's table; empty for a marker, and for a file of 0.5.0
   */
  record Entry(Path path, long number, long barrier, String table, boolean isMarker) {

    /** Returns empty for a file that the sink has not written. */
    static Optional<Entry> of(Path path) {
      Matcher block = BLOCK.matcher(path.getName());
      Matcher marker = MARKER.matcher(path.getName());
      if (block.matches()) {
        return Optional.of(
            new Entry(
                path,
                Long.parseLong(block.group(1)),
                Long.parseLong(block.group(2)),
                block.group(3),
                false));
      }
      return marker.matches()
          ? Optional.of(new Entry(path, Long.parseLong(marker.group(1)), NO_CHECKPOINTS, "", true))
          : Optional.empty();
    }
  }

  String name() {
    return path.getName();
  }

  /** Writes a block's frame durably, and returns its file. */
  Path write(long number, long barrier, String table, byte[] frame) throws IOException {
    Path file = new Path(path, number + "_" + barrier + "_" + table + ".rowbinary.lz4");
    create(file, frame);
    return file;
  }

  /** Replaces the block files and markers up to this block number with a single marker. */
  void markCommitted(long number) throws IOException {
    if (!isCommitted(number)) {
      create(marker(number), new byte[0]);
    }
    delete(entry -> entry.isMarker() ? entry.number() < number : entry.number() <= number);
  }

  boolean isCommitted(long number) throws IOException {
    return entries().stream().anyMatch(entry -> entry.isMarker() && entry.number() >= number);
  }

  private Path marker(long number) {
    return new Path(path, number + ".committed");
  }

  /**
   * Deletes the markers, and the blocks of jobs without checkpoints, that were last modified before
   * the given epoch millis. Other blocks stay, because a checkpoint may refer to them.
   */
  void deleteOlderThan(long millis) throws IOException {
    Set<Path> old =
        list(path).stream()
            .filter(file -> file.getModificationTime() < millis)
            .map(FileStatus::getPath)
            .collect(Collectors.toSet());
    delete(entry -> old.contains(entry.path()) && entry.barrier() == NO_CHECKPOINTS);
  }

  /** Deletes files, and then the directory if it is empty. */
  void delete(Predicate<Entry> unused) throws IOException {
    FileSystem fileSystem = path.getFileSystem();
    Map<Boolean, List<Entry>> entries =
        entries().stream().collect(Collectors.partitioningBy(unused));
    for (Entry entry : entries.get(true)) {
      fileSystem.delete(entry.path(), false);
    }
    if (entries.get(false).isEmpty() && list(path).isEmpty()) {
      fileSystem.delete(path, false);
    }
  }

  private List<Entry> entries() throws IOException {
    return list(path).stream().flatMap(file -> Entry.of(file.getPath()).stream()).toList();
  }

  /**
   * Lists a directory, and returns an empty list if it does not exist, which file systems report in
   * different ways.
   */
  static List<FileStatus> list(Path directory) throws IOException {
    FileSystem fileSystem = directory.getFileSystem();
    for (int attempt = 1; ; attempt++) {
      try {
        FileStatus[] files = fileSystem.listStatus(directory);
        return files == null ? List.of() : List.of(files);
      } catch (FileNotFoundException e) {
        // The local file system also throws this if another task deletes one of the files.
        if (!fileSystem.exists(directory)) {
          return List.of();
        } else if (attempt == MAX_LISTINGS) {
          throw e;
        }
      }
    }
  }

  /** Writes a file durably. */
  static void create(Path file, byte[] content) throws IOException {
    try (FSDataOutputStream out = file.getFileSystem().create(file, WriteMode.OVERWRITE)) {
      out.write(content);
      out.sync();
    }
  }
}
