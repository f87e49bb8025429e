package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.checker.WrongClock;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Jvm;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

/**
 * Sets a host's clock forward or back while its process runs, and resets the clock to heal the
 * fault.
 */
final class ClockInjector implements FaultInjector {

  private static final List<Duration> OFFSETS =
      List.of(
          Duration.ofMinutes(10), Duration.ofMinutes(-10), Duration.ofDays(2), Duration.ofDays(-2));

  /**
   * How far a process's clock may differ from the expected time, to allow for the time that reading
   * it takes. It is far below the smallest injected offset.
   */
  private static final Duration TOLERANCE = Duration.ofMinutes(2);

  private final ChaosStack stack;
  private final ProcessSelector selector;
  private final Duration offset;
  private ManagedService service;
  private Instant steppedAt;

  ClockInjector(ChaosStack stack, ProcessSelector selector, Fault fault) {
    this.stack = stack;
    this.selector = selector;
    this.offset = OFFSETS.get(fault.choose(OFFSETS.size()));
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    service = selector.select();
    steppedAt = Instant.now();
    stack.hosts().clock(service.name()).setOffset(offset);
    awaitOffset(offset);
    return "the clock of %s is off by %+d minutes".formatted(service.name(), offset.toMinutes());
  }

  private void awaitOffset(Duration expected)
      throws FaultHadNoEffectException, InterruptedException {
    Await.until(
        "the clock of " + service.name() + " to be off by " + expected.toMinutes() + " minutes",
        () ->
            Duration.between(Instant.now().plus(expected), readClock()).abs().compareTo(TOLERANCE)
                < 0);
  }

  /**
   * Returns the time as the process sees it, from {@code now()} for ClickHouse and from the header
   * of a thread dump for a JVM.
   */
  private Instant readClock() {
    if (service.equals(stack.clickHouse())) {
      String seconds = stack.sql().text("SELECT toUnixTimestamp(now())", "TSV");
      return Instant.ofEpochSecond(Long.parseLong(seconds.strip()));
    }
    String jcmd = Jvm.JAVA.resolveSibling("jcmd").toString();
    List<String> command = List.of(jcmd, Long.toString(service.pid()), "Thread.print");
    String dump = CommandOutput.of(stack.directory().root(), Await.TIMEOUT, command).text();
    String time =
        dump.lines().filter(line -> line.matches("[\\d-]{10} [\\d:]{8}")).findFirst().orElse(dump);
    return LocalDateTime.parse(time.replace(' ', 'T')).atZone(ZoneId.systemDefault()).toInstant();
  }

  @Override
  public void heal() {
    if (service == null) {
      return;
    }
    stack.hosts().clock(service.name()).setOffset(Duration.ZERO);
    for (int number = 1; number <= ChaosStack.GATEWAYS; number++) {
      if (service.equals(stack.gateway(number))) {
        stack.wrongClocks().add(new WrongClock(number, steppedAt, Instant.now(), offset));
      }
    }
  }

  @Override
  public String verifyAfterHeal() throws FaultHadNoEffectException, InterruptedException {
    awaitOffset(Duration.ZERO);
    return "";
  }
}
