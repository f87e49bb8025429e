package dev.hookline.facts.failure;

import dev.hookline.facts.deployment.Deployment;
import dev.hookline.facts.deployment.Rollout;
import dev.hookline.facts.deployment.Rollouts;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.facts.row.IncidentFact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the rollout that caused an incident. */
public final class Blame {
  private record Cause(Service service, Rollout rollout, String linkMethod) {}

  private final List<Rollouts> services;
  private final Duration window;
  private final Map<Rollouts, Map<String, Rollout>> byDeploymentId = new HashMap<>();
  private final Map<Rollout, List<Outage>> outages = new HashMap<>();

  /** Blames a rollout for incidents that open at most this long after it. */
  public Blame(List<Rollouts> services, Duration window) {
    this.services = services;
    this.window = window;
    for (Rollouts service : services) {
      Map<String, Rollout> byId = new HashMap<>();
      service.successes().forEach(one -> byId.putIfAbsent(one.deployment().id(), one.rollout()));
      byDeploymentId.put(service, byId);
    }
  }

  /** Records an incident with its rollout, if it has one, and returns its row. */
  public IncidentFact attach(String org, Outage outage) {
    List<Rollouts> suspects =
        services.stream().filter(one -> outage.suspects().include(one.service())).toList();
    List<String> names =
        suspects.stream().map(one -> one.service().name()).distinct().sorted().toList();
    Cause cause = causeOf(outage, suspects);
    String whyNot = outage.whyNot();
    if (whyNot == null) {
      whyNot = whyNot(outage, cause, names);
    }
    if (whyNot != null || cause == null) {
      return new IncidentFact(
          org,
          outage.source(),
          outage.id(),
          outage.key(),
          outage.title(),
          names,
          outage.openedAt(),
          outage.resolvedAt(),
          null,
          "",
          null,
          false,
          whyNot,
          outage.url(),
          outage.entityId(),
          names.size() == 1 ? names.get(0) : null);
    }
    outages.computeIfAbsent(cause.rollout(), unused -> new ArrayList<>()).add(outage);
    Deployment deployment = cause.rollout().first();
    return new IncidentFact(
        org,
        outage.source(),
        outage.id(),
        outage.key(),
        outage.title(),
        names,
        outage.openedAt(),
        outage.resolvedAt(),
        deployment.id(),
        deployment.source(),
        cause.linkMethod(),
        true,
        null,
        outage.url(),
        outage.entityId(),
        cause.service().name());
  }

  List<Outage> outagesOf(Rollout rollout) {
    return outages.getOrDefault(rollout, List.of());
  }

  /** Returns the rollout that it names, or else the last one before it, however old. */
  private @Nullable Cause causeOf(Outage outage, List<Rollouts> suspects) {
    Cause last = null;
    for (Rollouts suspect : suspects) {
      Rollout named = byDeploymentId.getOrDefault(suspect, Map.of()).get(outage.namedDeployment());
      if (named != null) {
        return new Cause(suspect.service(), named, "named");
      }
      int count = Timeline.countUntil(suspect.all(), Rollout::at, outage.openedAt());
      Rollout rollout = count == 0 ? null : suspect.all().get(count - 1);
      if (rollout != null && (last == null || rollout.at().isAfter(last.rollout().at()))) {
        last = new Cause(suspect.service(), rollout, "time");
      }
    }
    return last;
  }

  private @Nullable String whyNot(Outage outage, @Nullable Cause cause, List<String> services) {
    if (cause != null) {
      boolean isLate = cause.rollout().at().plus(window).isBefore(outage.openedAt());
      return isLate && cause.linkMethod().equals("time")
          ? "no deployment within the incident window"
          : null;
    }
    if (!services.isEmpty()) {
      return "no production deployment before it";
    }
    return outage.entityId().startsWith("issue:")
        ? "project has no service"
        : "no deployed service of this name";
  }
}
