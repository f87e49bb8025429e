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
 * Buffers events in a list in front of the product's at-least-once sink, with one of two bugs.
 *
 * @param bufferSize the list is written at this size; 0 writes it at each checkpoint
 */
record MutantSink(Sink<EncodedEvent> delegate, int bufferSize) implements Sink<EncodedEvent> {

  private static final int MAX_ATTEMPTS = 3;

  /** Events that are in the list at a checkpoint are neither in the state nor in the table. */
  static MutantSink withoutFlush(Sink<EncodedEvent> delegate, int bufferSize) {
    return new MutantSink(delegate, bufferSize);
  }

  /** A failed insert is retried with a new block, which has a new token. */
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
