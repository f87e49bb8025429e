package dev.hookline.chaos.stack;

import java.nio.file.Path;

/**
 * What a stack is made of.
 *
 * @param dist the built distribution: {@code lib/}, {@code job/}
 * @param root the checkout: holds {@code conf/}
 * @param folder where it keeps data, logs and its ports
 * @param brokers 1, which is reached through a proxy, or 3, which are reached directly
 * @param smallDisk whether ClickHouse's folder is a small file system of its own, which a fault can
 *     fill; needs the right to mount
 */
public record StackPlan(Path dist, Path root, Path folder, int brokers, boolean smallDisk) {

  /**
   * Makes the paths absolute.
   *
   * @throws IllegalArgumentException for another number of brokers
   */
  public StackPlan {
    if (brokers != 1 && brokers != 3) {
      throw new IllegalArgumentException("brokers must be 1 or 3; got " + brokers);
    }
    dist = dist.toAbsolutePath();
    root = root.toAbsolutePath();
    folder = folder.toAbsolutePath();
  }

  /**
   * Where the job saves a block that ClickHouse refuses, which may be the only copy. The folder is
   * missing while there is no such block.
   */
  public Path rejectedBlocks() {
    return folder.resolve("rejected-blocks");
  }

  /** The secret with which deliveries of a hook are signed; good on loopback only. */
  public static String secret(String org, String source) {
    return "chaos-" + org + "-" + source;
  }
}
