package dev.hookline.chaos.run;

import dev.hookline.chaos.checker.Measurements;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.standalone.servers.ManagedService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import redis.clients.jedis.Jedis;

/** Measures checkpoint size, Redis keys and memory, and defines their limits. */
final class ResourceUsage {

  private static final long MIB = 1 << 20;

  /** For metadata, offsets and rows in flight. ResourceUsageTest has the measured sizes. */
  private static final long CHECKPOINT_BASE_BYTES = 4 * MIB;

  /** An event normally takes 90 bytes, and up to 210 between a rescaling and its compaction. */
  private static final long CHECKPOINT_BYTES_PER_EVENT = 512;

  /** A heap of 512 MiB plus the JVM's overhead. */
  private static final long MAX_GATEWAY_BYTES = 900 * MIB;

  private static final long MAX_FLINK_BYTES = 1_200 * MIB;

  private ResourceUsage() {}

  /** Measures a stack that has caught up. Each event may have one key in Redis and one in Flink. */
  static Measurements measure(
      ChaosStack stack,
      CheckpointMonitor checkpoints,
      long events,
      Duration drain,
      Duration drainTimeout)
      throws IOException {
    Map<String, Long> sizes = new HashMap<>();
    Map<String, Long> limits = new HashMap<>();
    limits.put("checkpoint_bytes", maxCheckpointBytes(events));
    checkpoints.latestStateBytes().ifPresent(bytes -> sizes.put("checkpoint_bytes", bytes));
    limits.put("redis_keys", events);
    sizes.put("redis_keys", stack.queryRedis(Jedis::dbSize));
    for (ManagedService service : stack.services()) {
      boolean gateway = service.name().startsWith("gateway");
      if (gateway || service.name().startsWith("flink-")) {
        String name = "resident_bytes_" + service.name();
        limits.put(name, gateway ? MAX_GATEWAY_BYTES : MAX_FLINK_BYTES);
        sizes.put(name, residentBytes(service.pid()));
      }
    }
    return new Measurements(drain.toMillis() / 1000.0, drainTimeout.toSeconds(), sizes, limits);
  }

  static long maxCheckpointBytes(long events) {
    return CHECKPOINT_BASE_BYTES + events * CHECKPOINT_BYTES_PER_EVENT;
  }

  private static long residentBytes(long pid) throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
      if (line.startsWith("VmRSS:")) {
        return Long.parseLong(line.replaceAll("\\D", "")) * 1024;
      }
    }
    throw new IOException("process " + pid + " has no VmRSS");
  }
}
