package dev.hookline.facts.failure;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Correction;
import dev.hookline.facts.deployment.Deployment;
import dev.hookline.facts.deployment.NameTimeline;
import dev.hookline.facts.deployment.Rollout;
import dev.hookline.facts.deployment.RolloutHistory;
import dev.hookline.facts.graph.Timeline;
import dev.hookline.facts.row.IncidentFact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Attributes each incident to the rollout that caused it. A correction in the catalog takes
 * precedence. Otherwise the cause is the deployment that the incident names, or else the last
 * rollout of the incident's services before it began, provided that the rollout lies within the
 * catalog's incident window. If an alert and a page for the same services overlap, they report one
 * outage, so the later one takes the earlier one's cause and does not count.
 */
public final class IncidentAttributor {

  /**
   * An incident's cause, or why it has none.
   *
   * @param correction the reason given by the catalog correction that set or removed the cause;
   *     null if no correction did
   */
  private record Verdict(
      @Nullable Cause cause, @Nullable String whyNot, @Nullable String correction) {

    static Verdict withoutCause(String whyNot) {
      return new Verdict(null, whyNot, null);
    }

    static Verdict withoutCause(Correction correction) {
      return new Verdict(null, correction.whyNot(), correction.why());
    }
  }

  /** An alert or a page, which one from the other source may repeat. */
  private record Outage(String source, Instant end, Verdict verdict) {}

  private static final String SAME_OUTAGE = "same outage";
  private static final String EXTERNAL = "external";

  private final List<RolloutHistory> allRollouts;
  private final NameTimeline timeline;
  private final Catalog.Incidents rules;
  private final CorrectionLookup corrections;
  private final Map<RolloutHistory, Map<String, Rollout>> byDeploymentId = new HashMap<>();
  private final Map<Rollout, List<IncidentCandidate>> incidentsByRollout = new HashMap<>();
  private final Map<Rollout, Long> countsByRollout = new HashMap<>();
  private final Map<List<RolloutHistory>, List<Outage>> outagesByServices = new HashMap<>();

  /** Creates an attributor for the rollouts of all services in a scope. */
  public IncidentAttributor(
      List<RolloutHistory> allRollouts,
      NameTimeline timeline,
      Catalog.Incidents rules,
      CorrectionLookup corrections) {
    this.timeline = timeline;
    this.allRollouts = allRollouts;
    this.rules = rules;
    this.corrections = corrections;
  }

  /**
   * Finds the rollout that caused an incident, if any, and returns the incident's fact row. The
   * cause is remembered for evaluating that rollout's outcome. Pass them in order of {@link
   * #startOf}.
   */
  public IncidentFact attach(String org, IncidentCandidate reported) {
    Correction correction = corrections.of(reported);
    IncidentCandidate incident = correction == null ? reported : reported.withTimesOf(correction);
    List<RolloutHistory> suspects = rolloutsOf(incident.suspects(), incident.openedAt());
    List<String> suspectNames =
        suspects.stream().map(suspect -> suspect.service().name()).distinct().sorted().toList();
    Verdict verdict = judge(incident, suspects, correction);
    if (mayShareOutage(incident, suspects, verdict.cause())) {
      List<Outage> outages = outagesByServices.computeIfAbsent(suspects, _ -> new ArrayList<>());
      outages.removeIf(outage -> outage.end().isBefore(incident.openedAt()));
      verdict = joinOutage(outages, incident, verdict);
    }
    Cause cause = verdict.cause();
    String service = suspectNames.size() == 1 ? suspectNames.get(0) : null;
    if (cause != null) {
      incidentsByRollout
          .computeIfAbsent(cause.rollout(), unused -> new ArrayList<>())
          .add(incident);
      countsByRollout.merge(cause.rollout(), verdict.whyNot() == null ? 1L : 0L, Long::sum);
      service = cause.service().name();
    }
    return new IncidentFact(
        org,
        incident.ids(),
        incident.title(),
        suspectNames,
        service,
        incident.openedAt(),
        incident.resolvedAt(),
        cause == null ? IncidentFact.CausedBy.NONE : columnsOf(cause),
        verdict.whyNot() == null,
        verdict.whyNot(),
        correction != null && correction.keepsCause() ? correction.why() : verdict.correction());
  }

  /** Returns when an incident began, which a correction may have changed. */
  public Instant startOf(IncidentCandidate reported) {
    Correction correction = corrections.of(reported);
    return (correction == null ? reported : reported.withTimesOf(correction)).openedAt();
  }

  /** An incident that a correction moves to another service may be in another scope. */
  private boolean mayShareOutage(
      IncidentCandidate incident, List<RolloutHistory> suspects, @Nullable Cause cause) {
    return List.of("alertmanager", "pagerduty").contains(incident.ids().source())
        && incident.whyNot() == null
        && suspects.stream()
            .anyMatch(one -> cause == null || one.service().equals(cause.service()));
  }

  /** Adds an incident to the ongoing outages of its services, and returns its final verdict. */
  private Verdict joinOutage(List<Outage> outages, IncidentCandidate incident, Verdict own) {
    String source = incident.ids().source();
    Instant start = incident.openedAt();
    Instant next = nextRollout(incident.suspects(), start);
    // An incident that is left open must not hide the failures of the rollouts of later days.
    Instant end =
        Timeline.min(
            Objects.requireNonNullElse(
                incident.reworkUntil(), AlertIncident.assumedEnd(start, next)),
            Timeline.max(next, start.plus(Duration.ofDays(1))));
    boolean isByCatalog = own.correction() != null || EXTERNAL.equals(own.whyNot());
    Verdict verdict =
        outages.stream()
            .filter(other -> !isByCatalog && !other.source().equals(source))
            .filter(other -> start.isBefore(other.end()))
            .findFirst()
            .map(first -> new Verdict(first.verdict().cause(), SAME_OUTAGE, null))
            .orElse(own);
    outages.add(new Outage(source, end, verdict));
    return verdict;
  }

  /**
   * Returns when any of the suspected services next rolled out after the given time, or {@link
   * Instant#MAX}.
   */
  public Instant nextRollout(Suspects suspects, Instant time) {
    Instant next = Instant.MAX;
    for (RolloutHistory rollouts : rolloutsOf(suspects, time)) {
      int index = Timeline.countUntil(rollouts.all(), Rollout::at, time);
      if (index < rollouts.all().size()) {
        next = Timeline.min(next, rollouts.all().get(index).at());
      }
    }
    return next;
  }

  private List<RolloutHistory> rolloutsOf(Suspects suspects, Instant time) {
    if (suspects.reusedName().isEmpty()) {
      return allRollouts.stream().filter(rollouts -> suspects.include(rollouts.service())).toList();
    }
    String key = lastDeployedAs(suspects.reusedName(), time);
    return allRollouts.stream()
        .filter(rollouts -> rollouts.service().repositoryKey().equals(key))
        .toList();
  }

  /**
   * Returns the key of the repository that was last rolled out under a reused name. Its code stays
   * live until its successor is deployed.
   */
  private String lastDeployedAs(String name, Instant time) {
    String found = timeline.holderAt(name, time);
    Instant latest = Instant.MIN;
    for (RolloutHistory rollouts : allRollouts) {
      String key = rollouts.service().repositoryKey();
      int count = Timeline.countUntil(rollouts.all(), Rollout::at, time);
      Instant at = count == 0 ? Instant.MIN : rollouts.all().get(count - 1).at();
      if (at.isAfter(latest) && timeline.covers(name, key, at)) {
        found = key;
        latest = at;
      }
    }
    return found;
  }

  List<IncidentCandidate> incidentsOf(Rollout rollout) {
    return incidentsByRollout.getOrDefault(rollout, List.of());
  }

  /** Returns the number of a rollout's incidents, without those that repeat an outage. */
  long countOf(Rollout rollout) {
    return countsByRollout.getOrDefault(rollout, 0L);
  }

  private Verdict judge(
      IncidentCandidate incident, List<RolloutHistory> suspects, @Nullable Correction correction) {
    Verdict verdict =
        correction == null || correction.keepsCause()
            ? byRules(incident, suspects)
            : byCorrection(correction);
    Cause cause = verdict.cause();
    Correction clearing = cause == null ? null : corrections.clearing(cause.rollout());
    return clearing == null ? verdict : Verdict.withoutCause(clearing);
  }

  private Verdict byCorrection(Correction correction) {
    Cause cause = corrections.causeIn(correction);
    return cause == null
        ? Verdict.withoutCause(correction)
        : new Verdict(cause, null, correction.why());
  }

  private Verdict byRules(IncidentCandidate incident, List<RolloutHistory> suspects) {
    if (incident.whyNot() != null) {
      return Verdict.withoutCause(incident.whyNot());
    }
    if (rules.external().matchesAny(incident.words())) {
      return Verdict.withoutCause(EXTERNAL);
    }
    if (suspects.isEmpty() && incident.suspects().isAmbiguous()) {
      return Verdict.withoutCause("name fits several services");
    }
    if (suspects.isEmpty()) {
      return Verdict.withoutCause(
          incident.isIssue() ? "project has no service" : "no deployed service of this name");
    }
    Cause cause = namedOrLastRollout(incident, suspects);
    if (cause == null) {
      return Verdict.withoutCause("no production deployment before it");
    }
    boolean isLate = cause.rollout().at().plus(rules.window()).isBefore(incident.openedAt());
    return isLate && cause.linkMethod().equals(Cause.BY_TIME)
        ? Verdict.withoutCause("no deployment within the incident window")
        : new Verdict(cause, null, null);
  }

  /**
   * Returns the rollout that the incident names as its cause, or else the last rollout before the
   * incident, however long ago that was. Returns null if there is neither.
   */
  private @Nullable Cause namedOrLastRollout(
      IncidentCandidate incident, List<RolloutHistory> suspects) {
    Cause last = null;
    for (RolloutHistory suspect : suspects) {
      Rollout named = rolloutWithId(suspect, incident.namedDeployment());
      if (named != null) {
        return new Cause(suspect.service(), named, Cause.BY_NAME);
      }
      int count = Timeline.countUntil(suspect.all(), Rollout::at, incident.openedAt());
      Rollout rollout = count == 0 ? null : suspect.all().get(count - 1);
      if (rollout != null && (last == null || rollout.at().isAfter(last.rollout().at()))) {
        last = new Cause(suspect.service(), rollout, Cause.BY_TIME);
      }
    }
    return last;
  }

  private @Nullable Rollout rolloutWithId(RolloutHistory rollouts, String id) {
    if (id.isEmpty()) {
      return null;
    }
    Map<String, Rollout> byId = byDeploymentId.computeIfAbsent(rollouts, unused -> new HashMap<>());
    if (byId.isEmpty()) {
      rollouts
          .successes()
          .forEach(success -> byId.putIfAbsent(success.deployment().id(), success.rollout()));
    }
    return byId.get(id);
  }

  private static IncidentFact.CausedBy columnsOf(Cause cause) {
    Deployment deployment = cause.rollout().first();
    return new IncidentFact.CausedBy(
        deployment.id(),
        deployment.source(),
        cause.service().keyOf(deployment),
        cause.linkMethod());
  }
}
