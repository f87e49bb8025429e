package dev.hookline.chaos.mutants;

import dev.hookline.jobs.rows.EncodedEvent;
import java.util.HashSet;
import java.util.Set;
import org.apache.flink.api.common.functions.OpenContext;
import org.apache.flink.streaming.api.functions.KeyedProcessFunction;
import org.apache.flink.util.Collector;

/**
 * A deliberately broken deduplication that keeps the seen events in a set on the heap, so that it
 * forgets them at a restart.
 */
final class DropDuplicatesInMemory
    extends KeyedProcessFunction<String, EncodedEvent, EncodedEvent> {
  private static final long serialVersionUID = 1L;

  private transient Set<String> seen;

  @Override
  public void open(OpenContext context) {
    seen = new HashSet<>();
  }

  @Override
  public void processElement(EncodedEvent event, Context context, Collector<EncodedEvent> out) {
    if (seen.add(event.identity())) {
      out.collect(event);
    }
  }
}
