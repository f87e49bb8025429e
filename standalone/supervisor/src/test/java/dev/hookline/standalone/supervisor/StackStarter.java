package dev.hookline.standalone.supervisor;

import dev.hookline.standalone.servers.ServerType;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * A separate process that starts Kafka and Redis and then waits to be killed by the test. Usage:
 * DATA DIST.
 */
final class StackStarter {
  private StackStarter() {}

  public static void main(String[] args) throws InterruptedException {
    ServerGroup.builder(Path.of(args[0]), Path.of(args[1]))
        .servers(List.of(ServerType.KAFKA, ServerType.REDIS))
        .start();
    System.out.println("started");
    new CountDownLatch(1).await();
  }
}
