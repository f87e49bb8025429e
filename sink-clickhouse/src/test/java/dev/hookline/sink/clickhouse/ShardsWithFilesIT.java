package dev.hookline.sink.clickhouse;

import dev.hookline.testsupport.junit.Thorough;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/**
 * Every crash point again. For these classes, {@link ServerAndProxy} makes plain MergeTree tables
 * on two shards, whose sinks keep every block in a file. The faults hit the first shard.
 */
@Tag("bulk")
@Thorough
class ShardsWithFilesIT {

  @Nested
  class Tasks extends ExactlyOnceIT {}

  @Nested
  class Jobs extends ExactlyOnceJobIT {}

  @Nested
  class Servers extends ServerFaultsIT {}

  @Nested
  class Views extends ViewFaultsIT {}
}
