package dev.hookline.chaos.mutants;

import dev.hookline.jobs.rows.EncodedEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.util.IOUtils;

/**
 * A deliberately broken sink that buffers events in a list in front of the real at-least-once sink.
 * Each factory method selects one bug.
 */
final class MutantSink implements Sink<EncodedEvent> {

  private static final long serialVersionUID = 1L;
  private static final int MAX_ATTEMPTS = 3;

  private final Sink<EncodedEvent> delegate;

  /** The number of events at which the buffer is written, or 0 to write it at each checkpoint. */
  private final int bufferSize;

  private MutantSink(Sink<EncodedEvent> delegate, int bufferSize) {
    this.delegate = delegate;
    this.bufferSize = bufferSize;
  }

  /**
   * Returns a sink that does not flush at a checkpoint, so buffered events are neither in Flink's
   * state nor in the table.
   */
  static MutantSink withoutFlush(Sink<EncodedEvent> delegate, int bufferSize) {
    return new MutantSink(delegate, bufferSize);
  }

  /**
   * Returns a sink that retries a failed insert with a new block, and therefore with a new
   * deduplication token.
   */
  static MutantSink rebuildingBlocks(Sink<EncodedEvent> delegate) {
    return new MutantSink(delegate, 0);
  }

  @Override
  public SinkWriter<EncodedEvent> createWriter(WriterInitContext context) {
    List<EncodedEvent> events = new ArrayList<>();
    return new SinkWriter<>() {
      @Override
      public void write(EncodedEvent event, Context element)
          throws IOException, InterruptedException {
        events.add(event);
        if (events.size() == bufferSize) {
          insert();
        }
      }

      @Override
      public void flush(boolean endOfInput) throws IOException, InterruptedException {
        if (bufferSize == 0) {
          insert();
        }
      }

      private void insert() throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
          try {
            insertAsNewBlock();
            events.clear();
            return;
          } catch (IOException e) {
            if (attempt == MAX_ATTEMPTS) {
              throw e;
            }
          }
        }
      }

      private void insertAsNewBlock() throws IOException, InterruptedException {
        SinkWriter<EncodedEvent> writer = delegate.createWriter(context);
        try {
          for (EncodedEvent event : events) {
            writer.write(event, null);
          }
          writer.flush(false);
        } finally {
          IOUtils.closeQuietly(writer);
        }
      }

      @Override
      public void close() {
        // The list is lost here.
      }
    };
  }
}
