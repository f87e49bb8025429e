package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.Settings;
import dev.hookline.jobs.bootstrap.ClickHouseReader;
import dev.hookline.jobs.objects.ObjectSink;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EncodedEvent.ObjectRow;
import dev.hookline.jobs.rows.EventEncoder;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.NormalizeResult.Normalized;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.WebhookNormalizer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.api.connector.sink2.SinkWriter;
import org.apache.flink.streaming.runtime.operators.sink.SinkWriterOperatorFactory;
import org.apache.flink.streaming.util.OneInputStreamOperatorTestHarness;
import org.junit.jupiter.api.Test;

class ObjectSinkTest {

  static final List<NormalizedEvent> EVENTS =
      Mutants.seeds().stream()
          .map(seed -> new WebhookNormalizer(TestEvent.LATENESS).normalize(seed, 0, 0))
          .map(result -> ((Normalized) result).event())
          .toList();

  private final List<EncodedEvent> events =
      EVENTS.stream().map(new EventEncoder(/* hourlyActivity= */ true)::encode).toList();
  private final List<ObjectRow> flushed = new CopyOnWriteArrayList<>();

  @Test
  void flushesEveryObjectBeforeTheBarrier() throws Exception {
    writeAndCheckpoint("");

    assertThat(flushed)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(
            events.stream().flatMap(event -> event.objects().stream()).toList());
  }

  @Test
  void failsTheCheckpointIfOneTableFails() {
    assertThatThrownBy(() -> writeAndCheckpoint("commits")).hasMessage("commits is down");
  }

  private void writeAndCheckpoint(String failingTable) throws Exception {
    Map<String, Sink<byte[]>> tables = new HashMap<>();
    ObjectTypes.all()
        .forEach(type -> tables.put(type.table(), context -> writer(type.table(), failingTable)));
    var server = Settings.of(JobConfig.ClickHouse.class, Map.of("url", "http://127.0.0.1:1"));
    ClickHouseReader nowhere = new ClickHouseReader(server, Duration.ofSeconds(1));
    var harness =
        new OneInputStreamOperatorTestHarness<>(
            new SinkWriterOperatorFactory<>(new ObjectSink(tables, List.of(), nowhere)));
    try {
      harness.open();
      for (EncodedEvent event : events) {
        harness.processElement(event, 0);
      }
      harness.prepareSnapshotPreBarrier(1);
    } finally {
      harness.close();
    }
  }

  private SinkWriter<byte[]> writer(String table, String failingTable) {
    List<ObjectRow> buffered = new ArrayList<>();
    return new SinkWriter<>() {
      @Override
      public void write(byte[] row, Context context) {
        buffered.add(new ObjectRow(table, row));
      }

      @Override
      public void flush(boolean endOfInput) throws IOException {
        if (table.equals(failingTable)) {
          throw new IOException(table + " is down");
        }
        flushed.addAll(buffered);
        buffered.clear();
      }

      @Override
      public void close() {}
    };
  }
}
