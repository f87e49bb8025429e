package dev.hookline.sink.clickhouse.internal.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.sink.clickhouse.internal.block.BlockFile;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.TableIdentity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.api.common.JobID;
import org.apache.flink.core.fs.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the block files of one writer, and deletes the files that earlier attempts have abandoned.
 *
 * <p>Each file has an <em>owner</em>, which is an id that the writer keeps in its state, so that a
 * restored writer inherits it. The files that an owner wrote after the restored checkpoint are
 * <em>abandoned</em>, because the job reads their rows again. Another job that starts from the same
 * state must leave them alone, so the directories are named after a hash of the owner, the job and
 * its tables.
 *
 * <p>Not thread-safe.
 */
public final class BlockFileWriter implements AutoCloseable {

  /**
   * How long to keep markers and receipts, which a restore may need, and the files of a failed
   * batch job, which an operator may need.
   */
  private static final Duration RETENTION = Duration.ofDays(90);

  private static final Logger LOG = LoggerFactory.getLogger(BlockFileWriter.class);

  /**
   * An attempt's directory is named after that hash, its start in epoch millis, and a random id.
   */
  private static final Pattern ATTEMPT = Pattern.compile("[0-9a-f-]{36}_(\\d+)_[0-9a-f]+");

  private final AttemptDirectory directory;
  private final List<TableIdentity> tables;
  private final long restoredCheckpoint;
  private final List<AttemptDirectory> newestAttempts = new ArrayList<>();
  private final List<AttemptDirectory> oldAttempts = new ArrayList<>();
  private final long expiredBeforeMillis = System.currentTimeMillis() - RETENTION.toMillis();
  private long lastBarrier;
  private long started;
  private long emitted;

  /**
   * Creates the writer, and deletes each owner's abandoned files. Those of an owner's newest
   * attempt are kept until {@link #emitted()}.
   *
   * @param root the block directory of the sink's table
   * @param owners at least one; new files belong to the first
   * @param restoredCheckpoint the id of the restored checkpoint; 0 for a start without state, and
   *     empty if the job takes no checkpoints
   * @param deletesExpired whether to delete expired files too; true for only one subtask of the
   *     sink
   */
  public BlockFileWriter(
      Path root,
      JobID job,
      List<TableIdentity> tables,
      List<String> owners,
      OptionalLong restoredCheckpoint,
      boolean deletesExpired)
      throws IOException {
    this.restoredCheckpoint = restoredCheckpoint.orElse(AttemptDirectory.NO_CHECKPOINTS);
    this.tables = tables;
    List<String> prefixes =
        owners.stream()
            .map(owner -> owner + job + TableIdentity.fingerprint(tables))
            .map(text -> UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString())
            .toList();
    this.lastBarrier = this.restoredCheckpoint;
    long random = UUID.randomUUID().getLeastSignificantBits();
    String name = "%s_%s_%x".formatted(prefixes.get(0), System.currentTimeMillis(), random);
    this.directory = new AttemptDirectory(new Path(root, name));
    List<AttemptDirectory> attempts =
        AttemptDirectory.list(root).stream()
            .map(status -> new AttemptDirectory(status.getPath()))
            .sorted(Comparator.comparing(AttemptDirectory::name).reversed())
            .toList();
    for (AttemptDirectory attempt : attempts) {
      if (deletesExpired && startedBefore(attempt, expiredBeforeMillis)) {
        oldAttempts.add(attempt);
      }
    }
    if (deletesExpired) {
      new RecordDirectory(root).deleteOlderThan(expiredBeforeMillis);
    }
    for (String prefix : prefixes) {
      List<AttemptDirectory> newestFirst =
          attempts.stream().filter(attempt -> attempt.name().startsWith(prefix)).toList();
      // Keep the newest attempt's files for now. If this task was paused during startup, they may
      // belong to the task that has replaced it.
      newestFirst.stream().findFirst().ifPresent(newestAttempts::add);
      deleteAbandoned(newestFirst.stream().skip(1).toList());
    }
  }

  private void deleteAbandoned(List<AttemptDirectory> attempts) throws IOException {
    for (AttemptDirectory attempt : attempts) {
      attempt.delete(entry -> !entry.isMarker() && entry.barrier() >= restoredCheckpoint);
    }
  }

  private static boolean startedBefore(AttemptDirectory attempt, long millis) {
    Matcher name = ATTEMPT.matcher(attempt.name());
    return name.matches() && Long.parseLong(name.group(1)) < millis;
  }

  /** Writes a block to a new file. */
  public BlockFile write(SealedBlock block) throws IOException {
    if (started == 0) {
      LOG.info("uncommitted blocks beyond maxUncommittedBytes go to {}", directory.path());
    }
    try {
      String table = tables.get(block.shard().index()).id();
      return BlockFile.of(
          block, directory.write(++started, lastBarrier, table, block.frame()).toString());
    } catch (IOException e) {
      throw new IOException(
          "%s cannot be written to %s: %s. Free space there, or set blocksDirectory"
              .formatted(block, directory.path(), e.getMessage()),
          e);
    }
  }

  /**
   * Records that all files so far have been handed to the committer, and deletes the remaining
   * abandoned files. That is safe now, because only the current attempt receives a barrier, so none
   * of the directories listed on startup can belong to a later attempt.
   */
  public void emitted() throws IOException {
    deleteAbandoned(newestAttempts);
    for (AttemptDirectory attempt : oldAttempts) {
      attempt.deleteOlderThan(expiredBeforeMillis);
    }
    newestAttempts.clear();
    oldAttempts.clear();
    emitted = started;
  }

  /** Records a checkpoint's barrier. */
  public void barrier(long checkpointId) {
    lastBarrier = checkpointId;
  }

  /** Deletes the files written since the last barrier, because no checkpoint refers to them. */
  @Override
  public void close() {
    try {
      if (started > emitted) {
        directory.delete(entry -> entry.number() > emitted);
      }
    } catch (IOException e) {
      LOG.warn("{} is left for the next attempt to clean up", directory.path(), e);
    }
  }
}
