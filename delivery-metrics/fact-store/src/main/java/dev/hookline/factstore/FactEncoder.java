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

/** Encodes one fact after the other in RowBinary, and hashes it. Not thread-safe. */
final class FactEncoder {

  /** Takes no lock for each value, which would cost more than the value. */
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
   * Returns the first 64 bits of the key's SHA-256. For a job, the top byte is its quarter, by
   * which {@code fact_workflow_jobs} is sorted. Stored row ids depend on it.
   */
  long keyHash() {
    long hash = key.hash(sha256);
    return sortTime == null
        ? hash
        : (sortTime.getEpochSecond() / QUARTER_SECONDS) << 56 | hash >>> 8;
  }

  /** Prefers the start, so that a job keeps its row id when it ends. */
  private static @Nullable Instant firstTime(WorkflowJobFact job) {
    return job.startedAt() != null ? job.startedAt() : job.finishedAt();
  }

  long contentHash() {
    return content.hash(sha256);
  }
}
