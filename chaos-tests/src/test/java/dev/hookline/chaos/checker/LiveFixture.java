package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.StatusSample.State;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A mutable history with samples of the status. Times are in seconds from its start. */
final class LiveFixture {

  private final Map<String, DeliverySpec> specs = new LinkedHashMap<>();
  private final List<Attempt> attempts = new ArrayList<>();
  private final List<StatusSample> samples = new ArrayList<>();

  static Instant at(int second) {
    return Instant.ofEpochMilli(Fixture.NOW).plusSeconds(second);
  }

  /** Adds an attempt that took a second, and ended at the given time. */
  LiveFixture response(String identity, Expectation expectation, int second, int status) {
    specs.put(identity, Fixture.spec(identity, expectation, 0, "", Map.of()));
    long end = at(second).toEpochMilli();
    attempts.add(
        new Attempt(identity, 1, 1, end - 1000, end, AttemptOutcome.of(status), status, ""));
    return this;
  }

  LiveFixture response(String identity, int second, int status) {
    return response(identity, Expectation.ROW, second, status);
  }

  /** Adds a green sample that took a second. */
  LiveFixture green(int second, int countedUntil, String... withoutRow) {
    Optional<Instant> until = Optional.of(at(countedUntil));
    samples.add(
        new StatusSample(at(second), at(second + 1), State.GREEN, "ok", until, Set.of(withoutRow)));
    return this;
  }

  LiveFixture sample(int second, State state) {
    samples.add(
        new StatusSample(at(second), at(second + 1), state, "", Optional.empty(), Set.of()));
    return this;
  }

  LiveObservations observations() {
    return new LiveObservations(SenderHistory.of(List.copyOf(specs.values()), attempts), samples);
  }
}
