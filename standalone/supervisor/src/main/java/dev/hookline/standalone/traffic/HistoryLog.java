package dev.hookline.standalone.traffic;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Records a sender's deliveries and attempts, both in memory and in a JSON Lines file. Each line is
 * flushed before the call returns. Thread-safe.
 */
public final class HistoryLog implements AutoCloseable {

  private static final String KIND = "kind";

  private final ObjectMapper mapper = new ObjectMapper();
  private final Path file;
  private final Writer lines;
  private final Map<String, DeliverySpec> specs = new LinkedHashMap<>();
  private final List<Attempt> attempts = new ArrayList<>();

  /** The number of attempts in flight, by start time in epoch millis. */
  private final NavigableMap<Long, Integer> inFlight = new TreeMap<>();

  /** Starts an empty history and overwrites the file. */
  public HistoryLog(Path file) {
    this.file = file;
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      this.lines = Files.newBufferedWriter(file);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the history " + file, e);
    }
  }

  /**
   * Records a delivery before its first attempt. Does nothing if a delivery with the same identity
   * is already recorded.
   */
  public synchronized void spec(DeliverySpec spec) {
    if (specs.putIfAbsent(spec.identity(), spec) == null) {
      write("intent", mapper.valueToTree(spec));
    }
  }

  /**
   * Marks the start of an attempt, which counts as in flight until {@link #attemptEnded} is called.
   *
   * @return the start time in epoch millis
   */
  synchronized long attemptStarts() {
    long now = System.currentTimeMillis();
    inFlight.merge(now, 1, Integer::sum);
    return now;
  }

  /** Stops counting an attempt as in flight. Call it after the outcome was recorded. */
  synchronized void attemptEnded(long startMillis) {
    inFlight.computeIfPresent(startMillis, (start, count) -> count == 1 ? null : count - 1);
  }

  /** Returns whether the outcomes of all attempts that started by this time have been recorded. */
  public synchronized boolean isCompleteUpTo(Instant timestamp) {
    return inFlight.isEmpty() || inFlight.firstKey() > timestamp.toEpochMilli();
  }

  public synchronized void attempt(Attempt attempt) {
    attempts.add(attempt);
    write("attempt", mapper.valueToTree(attempt));
  }

  /** Writes an injected fault to the file, in time order with the attempts. */
  public synchronized void fault(Map<String, ?> fields) {
    write("fault", mapper.valueToTree(fields));
  }

  public synchronized SenderHistory history() {
    return SenderHistory.of(List.copyOf(specs.values()), attempts);
  }

  private void write(String kind, ObjectNode fields) {
    ObjectNode line = JsonNodeFactory.instance.objectNode().put(KIND, kind);
    line.setAll(fields);
    try {
      lines.write(mapper.writeValueAsString(line) + "\n");
      lines.flush();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the history " + file, e);
    }
  }

  @Override
  public synchronized void close() {
    try {
      lines.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the history " + file, e);
    }
  }
}
