package dev.hookline.chaos.stack;

import java.nio.file.Path;

/**
 * The configuration of a {@link ChaosStack}. All paths are absolute.
 *
 * @param dist the built distribution, with {@code lib/} and {@code job/}
 * @param root the checkout, with {@code conf/}
 * @param directory holds data, logs and ports
 * @param brokers 1, behind a proxy, or 3, without a proxy
 * @param smallDisk whether ClickHouse's data is on a {@link SmallDisk}
 * @param hosts whether each process has its own simulated host, which needs 3 brokers
 */
public record StackPlan(
    Path dist, Path root, Path directory, int brokers, boolean smallDisk, boolean hosts) {

  /**
   * Returns the webhook secret of an organisation's source. It can be predictable, because no other
   * machine can reach the gateways.
   */
  public static String secret(String org, String source) {
    return "chaos-" + org + "-" + source;
  }
}
