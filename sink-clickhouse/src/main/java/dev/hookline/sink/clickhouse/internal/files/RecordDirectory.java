package dev.hookline.sink.clickhouse.internal.files;

import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.core.fs.FileStatus;
import org.apache.flink.core.fs.Path;

/**
 * The {@code commits} subdirectory, with the files of {@link ReceiptStore} and {@link RerunGuard}.
 * Each file name starts with a time in epoch milliseconds, which {@link #deleteOlderThan} uses to
 * find the expired files.
 *
 * @param root the block directory of the sink's table
 */
record RecordDirectory(Path root) {
  private static final Pattern NAME = Pattern.compile("(\\d{1,18})_.*");

  Path resolve(long millis, String name) {
    return new Path(root, "commits/" + millis + "_" + name);
  }

  List<Path> list() throws IOException {
    return AttemptDirectory.list(new Path(root, "commits")).stream()
        .map(FileStatus::getPath)
        .toList();
  }

  void deleteOlderThan(long millis) throws IOException {
    for (Path path : list()) {
      Matcher name = NAME.matcher(path.getName());
      if (name.matches() && Long.parseLong(name.group(1)) < millis) {
        path.getFileSystem().delete(path, true);
      }
    }
  }
}
