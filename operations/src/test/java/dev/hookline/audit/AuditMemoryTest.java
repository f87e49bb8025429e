package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Jvm;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares many records in a JVM whose heap has about 40 bytes for each. */
@Tag("bulk")
class AuditMemoryTest {
  private static final int RECORDS = 400_000;
  private static final byte[] BODY = "{}".getBytes(UTF_8);
  private static final String HASH = ContentHash.of(BODY);

  @TempDir private Path directory;

  @Test
  void theMemoryDoesNotGrowWithTheRecordsAndAKillLeavesNoFile() {
    long each = RECORDS / 4;
    EventFindings expected =
        new EventFindings(3 * each + 1, each, 0, 2 * each, each + 1, each, 0, 0, 0, 0);
    assertThat(compare("unlimited").text()).endsWith(expected.toString());
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aFailedWriteNamesTheDirectoryAndTheWayOut() {
    assertThat(compare("16").text())
        .contains("cannot use temporary files in " + directory, "set TMPDIR");
    assertThat(directory).isEmptyDirectory();
  }

  private CommandOutput compare(String maxFileBlocks) {
    return CommandOutput.of(
        directory,
        Duration.ofMinutes(5),
        List.of(
            "sh",
            "-c",
            "ulimit -f " + maxFileBlocks + "; exec \"$0\" \"$@\"",
            Jvm.JAVA.toString(),
            "-Xmx16m",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-Djava.io.tmpdir=" + directory,
            "-cp",
            ownClassesFirst(),
            Child.class.getName()));
  }

  /**
   * Returns the class path with our own classes first, because every jar that the JVM has to search
   * keeps its index in the heap.
   */
  private static String ownClassesFirst() {
    return Stream.of(System.getProperty("java.class.path").split(":", -1))
        .sorted(Comparator.comparing(entry -> !entry.contains("/target/")))
        .collect(Collectors.joining(":"));
  }

  /**
   * The child JVM. A quarter of its records are stored, a quarter are rejected, a quarter are lost
   * while an invented row exists, and a quarter are redeliveries of one event.
   */
  public static final class Child {
    private Child() {}

    public static void main(String[] arguments) {
      OffsetRanges offsets = new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, RECORDS)));
      AuditComparison comparison = new AuditComparison(offsets);
      for (int offset = 0; offset < RECORDS; offset++) {
        comparison.record(0, offset, record(offset % 4 == 3 ? "redelivered" : "e" + offset));
      }
      for (int offset = 0; offset < RECORDS; offset += 4) {
        comparison.row(row("e" + offset, offset));
        comparison.physicalRow(row("e" + offset, offset));
        comparison.reject(0, offset + 1, "acme:github:e" + (offset + 1), "unreadable_payload");
        comparison.row(row("invented", offset + 2));
      }
      System.out.println(comparison.findings());
      // Exit with open files, as if the process were killed.
      new AuditComparison(offsets).record(0, 0, record("open"));
      Runtime.getRuntime().halt(0);
    }

    private static WebhookRecord record(String id) {
      EventIdentity identity = new EventIdentity("acme", "github", id);
      return new WebhookRecord(
          identity, "", "", "push", ContentType.JSON, Instant.EPOCH, HASH, BODY);
    }

    private static EventRow row(String id, long offset) {
      return new EventRow("acme", "github", id, 0, offset, HASH, false, HASH);
    }
  }
}
