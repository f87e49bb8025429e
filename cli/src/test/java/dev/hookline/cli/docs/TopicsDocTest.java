package dev.hookline.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.Topics;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Checks that the topic settings in docs/install/kafka.md match those in the code. */
class TopicsDocTest {

  @Test
  void thePageHasTheTopicsOfTheContract() throws IOException {
    assertThat(Files.readString(Checkout.root().resolve("docs/install/kafka.md")))
        .contains(
            "| | `" + Topics.WEBHOOK_EVENTS + "` | `" + Topics.WEBHOOK_EVENTS_DLQ + "` |\n",
            "| partitions | %1$d | %1$d |\n".formatted(Topics.DEFAULT_PARTITIONS),
            "| `retention.ms` | -1 (unlimited) | " + Topics.RETENTION_MS + " (",
            "| `delete.retention.ms` | " + Topics.RETENTION_MS + " (",
            "| `segment.ms` | " + Topics.SEGMENT_MS + " (",
            "| `message.timestamp.before.max.ms` | " + Topics.TIMESTAMP_BEFORE_MAX_MS + " (",
            "| `max.message.bytes` | " + Topics.MAX_RECORD_BYTES + " (28 MiB)");
  }
}
