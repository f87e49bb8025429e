package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.jobs.dedup.DropDuplicates;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.runtime.state.IncrementalRemoteKeyedStateHandle;
import org.apache.flink.runtime.state.storage.FileSystemCheckpointStorage;
import org.apache.flink.state.rocksdb.EmbeddedRocksDBStateBackend;
import org.apache.flink.streaming.api.operators.KeyedProcessOperator;
import org.apache.flink.streaming.util.KeyedOneInputStreamOperatorTestHarness;
import org.apache.flink.util.OutputTag;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the job's settings for RocksDB, earlier checkpoints do not make a later one larger. */
@Tag("bulk")
class CheckpointGrowthTest {
  private KeyedOneInputStreamOperatorTestHarness<String, EncodedEvent, EncodedEvent> harness;
  private long checkpointId;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    Configuration settings = WebhookAnalyticsMain.flinkSettings();

    DropDuplicates function =
        new DropDuplicates(
            () -> Duration.ofDays(15),
            new OutputTag<>("rejects", TypeInformation.of(Reject.class)));
    harness =
        new KeyedOneInputStreamOperatorTestHarness<>(
            new KeyedProcessOperator<>(function), EncodedEvent::identity, Types.STRING, 128, 1, 0);
    harness.setStateBackend(
        new EmbeddedRocksDBStateBackend(true).configure(settings, getClass().getClassLoader()));
    harness.setCheckpointStorage(new FileSystemCheckpointStorage(directory.toUri()));
    harness.open();
  }

  @AfterEach
  void stop() throws Exception {
    harness.close();
  }

  @Test
  void theManifestStaysSmall() throws Exception {
    for (int i = 0; i < 250; i++) {
      checkpointAfter(3);
    }

    assertThat(checkpointAfter(0).getPrivateState())
        .filteredOn(file -> file.getLocalPath().startsWith("MANIFEST"))
        .singleElement()
        .satisfies(manifest -> assertThat(manifest.getStateSize()).isLessThan(40_000));
  }

  @Test
  void oneEventInEachCheckpointLeavesFewSstFilesAndLosesNoIdentity() throws Exception {
    for (int i = 0; i < 100; i++) {
      checkpointAfter(1);
    }

    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(checkpointAfter(0).getSharedState().size()).isLessThan(20));
    for (EncodedEvent event : harness.extractOutputValues()) {
      harness.processElement(event, 0);
    }
    assertThat(harness.extractOutputValues()).hasSize(100);
  }

  @Test
  void expiredIdentitiesLeaveTheDisk() throws Exception {
    List<Long> bytes = new ArrayList<>();
    for (int hour = 0; hour < 75 * 24; hour += 6) {
      harness.setStateTtlProcessingTime(Duration.ofHours(hour).toMillis());
      bytes.add(
          checkpointAfter(200).getSharedState().stream()
              .mapToLong(file -> file.getStateSize())
              .sum());
      harness.getOutput().clear();
    }

    assertThat(Collections.max(bytes))
        .as("the largest size in 75 days, beside that after 15")
        .isLessThan(3 * bytes.get(15 * 4));
  }

  private IncrementalRemoteKeyedStateHandle checkpointAfter(int events) throws Exception {
    checkpointId++;
    for (int i = 0; i < events; i++) {
      harness.processElement(TestEvent.event(checkpointId + "-" + i).encoded(), 0);
    }
    var state = harness.snapshot(checkpointId, 0).getManagedKeyedState();
    harness.notifyOfCompletedCheckpoint(checkpointId);
    return (IncrementalRemoteKeyedStateHandle) state.iterator().next();
  }
}
