package dev.hookline.standalone.servers;

import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/**
 * A separate process that reserves a port and then waits to be killed by the test. Usage: FILE
 * PORT.
 */
final class PortClaimer {
  private PortClaimer() {}

  public static void main(String[] args) throws InterruptedException {
    boolean claimed = new PortReservations(Path.of(args[0])).claim(Integer.parseInt(args[1]));
    System.out.println(claimed ? "claimed" : "refused");
    new CountDownLatch(1).await();
  }
}
