package dev.hookline.testsupport.container;

import java.time.Duration;

/** The Docker engine, for {@link Availability}. */
interface ContainerEngine {

  boolean has(String image);

  /**
   * Pulls the image, without retries.
   *
   * @return whether it was pulled within the timeout
   * @throws RuntimeException if the engine cannot pull it
   */
  boolean pull(String image, Duration timeout) throws InterruptedException;
}
