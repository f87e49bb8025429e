package dev.hookline.worker;

import dev.hookline.outbox.LeasedMessage;
import dev.hookline.outbox.OutboxAdmin.Backlog;
import dev.hookline.worker.rule.RuleRunner;
import dev.hookline.worker.send.SendOutcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The outbox's metrics. Their names start with {@code hookline_outbox_}. */
final class OutboxMetrics {
  private static final String PREFIX = "hookline.outbox.";

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final MultiGauge pending = gauge("pending", "messages that wait or are being sent");
  private final MultiGauge failed = gauge("failed", "messages that are failed or held");
  private final MultiGauge oldest =
      gauge("oldest.pending.seconds", "age of the oldest pending message");
  private final MultiGauge rules = gauge("rule", "1 for the state that each rule is in");

  private MultiGauge gauge(String name, String description) {
    return MultiGauge.builder(PREFIX + name).description(description).register(registry);
  }

  BiConsumer<LeasedMessage, SendOutcome> attemptsOf(String destination) {
    Map<SendOutcome.Result, Counter> attempts = new EnumMap<>(SendOutcome.Result.class);
    for (SendOutcome.Result result : SendOutcome.Result.values()) {
      attempts.put(
          result,
          registry.counter(
              PREFIX + "attempts", "destination", destination, "result", result.toString()));
    }
    Timer delay =
        Timer.builder(PREFIX + "delay")
            .description("from the cause of a message to its confirmation")
            .tag("destination", destination)
            .serviceLevelObjectives(
                Stream.of(10, 60, 300, 3600).map(Duration::ofSeconds).toArray(Duration[]::new))
            .register(registry);
    return (message, outcome) -> {
      attempts.get(outcome.result()).increment();
      if (outcome.result() == SendOutcome.Result.CONFIRMED) {
        delay.record(
            Math.max(0, System.currentTimeMillis() - message.since().toEpochMilli()),
            TimeUnit.MILLISECONDS);
      }
    };
  }

  synchronized String scrape(List<Backlog> backlogs, List<RuleRunner.RuleStatus> statuses) {
    set(pending, backlogs, Backlog::pending);
    set(failed, backlogs, Backlog::failed);
    set(oldest, backlogs, Backlog::oldestPendingSeconds);
    rules.register(
        statuses.stream()
            .map(rule -> MultiGauge.Row.of(Tags.of("rule", rule.rule(), "state", rule.state()), 1))
            .toList(),
        true);
    return registry.scrape();
  }

  private static void set(
      MultiGauge gauge, List<Backlog> backlogs, Function<Backlog, Number> value) {
    gauge.register(
        backlogs.stream()
            .map(
                backlog ->
                    MultiGauge.Row.of(
                        Tags.of("destination", backlog.destination()), value.apply(backlog)))
            .toList(),
        true);
  }
}
