package dev.hookline.chaos.nemesis;

import dev.hookline.testsupport.proxy.FaultyProxy;
import java.time.Duration;

/**
 * Makes a proxy delay all its traffic. With a delay of zero, the proxy cuts all its connections
 * instead.
 */
final class NetworkInjector implements FaultInjector {

  private final FaultyProxy proxy;
  private final Duration delay;
  private long affectedBefore;

  NetworkInjector(FaultyProxy proxy, Duration delay) {
    this.proxy = proxy;
    this.delay = delay;
  }

  @Override
  public String inject() {
    affectedBefore = affected();
    if (delay.isZero()) {
      proxy.cut();
    } else {
      proxy.delay(delay);
    }
    return "";
  }

  @Override
  public String verifyBeforeHeal() throws FaultHadNoEffectException, InterruptedException {
    String effect =
        delay.isZero() ? "connections cut" : "packets delayed by " + delay.toMillis() + " ms";
    Await.until(effect, () -> affected() > affectedBefore);
    return (affected() - affectedBefore) + " " + effect;
  }

  private long affected() {
    return delay.isZero() ? proxy.connectionsCut() : proxy.chunksDelayed();
  }

  @Override
  public void heal() {
    proxy.pass();
  }
}
