package dev.hookline.factstore;

import dev.hookline.contract.ContentHash;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.WorkflowJobFact;
import dev.hookline.model.ObjectType;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encodes facts in RowBinary and hashes their key and content. The buffers are reused, so the
 * accessors describe the fact that was last passed to {@link #encode}. Not thread-safe.
 */
final class FactEncoder {

  /**
   * An unsynchronized byte buffer. Taking a lock for each value would cost more than writing it.
   */
  private static final class Buffer extends ByteArrayOutputStream {
    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    public void write(int value) {
      makeRoom(1);
      buf[count++] = (byte) value;
    }

    @Override
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    public void write(byte[] bytes, int offset, int length) {
      makeRoom(length);
      System.arraycopy(bytes, offset, buf, count, length);
      count += length;
    }

    long hash(MessageDigest digest) {
      digest.update(buf, 0, count);
      return ByteBuffer.wrap(digest.digest()).getLong();
    }

    private void makeRoom(int length) {
      buf = count + length <= buf.length ? buf : Arrays.copyOf(buf, 2 * (count + length));
    }
  }

  private static final long QUARTER_SECONDS = Duration.ofDays(91).toSeconds();

  private final Buffer key = new Buffer();
  private final Buffer content = new Buffer();
  private final MessageDigest sha256 = ContentHash.sha256();
  private @Nullable Instant sortTime;

  void encode(FactTable table, Fact fact) {
    key.reset();
    content.reset();
    sortTime = fact instanceof WorkflowJobFact job ? firstTime(job) : null;
    ObjectType.visitValues(
        fact,
        (column, value) -> {
          table.write(column, value, content);
          if (table.key().contains(column.name())) {
            table.write(column, value, key);
          }
        });
  }

  byte[] content() {
    return content.toByteArray();
  }

  /**
   * Returns the first 64 bits of the SHA-256 of the fact's key. For a workflow job, the top byte is
   * the job's time in units of 91 days, so that {@code fact_workflow_jobs} is roughly sorted by
   * time. Stored row ids are derived from this value, so the algorithm must not change.
   */
  long keyHash() {
    long hash = key.hash(sha256);
    return sortTime == null
        ? hash
        : (sortTime.getEpochSecond() / QUARTER_SECONDS) << 56 | hash >>> 8;
  }

  /**
   * Returns the job's start time, or its end time if the start is unknown. Preferring the start
   * keeps the row id stable when the job ends.
   */
  private static @Nullable Instant firstTime(WorkflowJobFact job) {
    return job.startedAt() != null ? job.startedAt() : job.finishedAt();
  }

  long contentHash() {
    return content.hash(sha256);
  }
}
