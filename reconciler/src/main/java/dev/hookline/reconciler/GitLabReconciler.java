package dev.hookline.reconciler;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.provider.gitlab.GitLabProvider;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.reconciler.api.GitLabApi;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the deliveries of a GitLab group's hooks that never arrived, and sends their logged bodies
 * to the gateway. An instance is for one run. It does not ask GitLab to resend, because GitLab
 * resends only five deliveries a minute, and a resent push would get the wrong time.
 */
public final class GitLabReconciler {
  /** How far a run overlaps the previous run, to allow for entries that are logged out of order. */
  private static final Duration OVERLAP = Duration.ofMinutes(5);

  /** The longest expected delay between an event and the start of its delivery. */
  private static final Duration DELIVERY_DELAY = Duration.ofSeconds(30);

  private final GitLabApi api;
  private final String org;
  private final ClickHouseClient writer;
  private final Predicate<OutgoingDelivery> gateway;
  private final List<String> problems = new ArrayList<>();
  private final Set<String> sent = new HashSet<>();
  private long compared;

  /**
   * Prepares one run.
   *
   * @param gateway sends a delivery and waits for the response; returns false if the gateway
   *     refuses the body
   */
  public GitLabReconciler(
      GitLabApi api, String org, ClickHouseClient writer, Predicate<OutgoingDelivery> gateway) {
    this.api = api;
    this.org = org;
    this.writer = writer;
    this.gateway = gateway;
  }

  /**
   * Finds missed deliveries and sends them.
   *
   * @param projects projects whose hooks are checked in addition to the group's. If the list is
   *     empty and the group has no hook, its subgroups and projects are searched
   * @param job waits for events in flight before the comparison, because a delivery that timed out
   *     for GitLab may still be in Kafka
   */
  public ReconcileResult run(List<String> projects, CatchUp.Wait job) throws InterruptedException {
    ping();
    Instant until = api.now().minus(GitHubDelivery.GRACE);
    job.await();
    List<GitLabHook> hooks = GitLabHook.find(api, org, projects, problems::add);
    for (GitLabHook hook : hooks) {
      try {
        reconcile(hook, until);
      } catch (ApiException e) {
        String advice = e.status() == 404 ? "; reconcile needs GitLab 17.3 or later" : "";
        problems.add("hook " + hook.name() + ": " + e.getMessage() + advice);
        if (!e.isPermanent()) {
          ping();
        }
      }
    }
    boolean areAllHooks =
        projects.isEmpty() || hooks.stream().anyMatch(hook -> hook.path().startsWith("/groups/"));
    if (areAllHooks && problems.isEmpty()) {
      ReconciledGaps.close(
          writer,
          org,
          GitLabProvider.NAME,
          hooks.stream()
              .collect(
                  Collectors.toMap(
                      GitLabHook::name, GitLabHook::createdAt, (first, same) -> first)));
    }
    return new ReconcileResult(compared, sent.size(), problems);
  }

  /**
   * Sends the missed deliveries up to the cutoff. Call it before an import, so that the import
   * finds these events stored and skips them. Otherwise the import and a concurrent reconciler
   * could both send an event, under different ids.
   *
   * @param cutoff the import leaves out events from this time on
   * @throws ApiException if a hook's log cannot be read now, but may be later
   */
  public void runBeforeImport(Instant cutoff, CatchUp.Wait job) throws InterruptedException {
    job.await();
    for (GitLabHook hook : GitLabHook.find(api, org, List.of(), problems::add)) {
      GitHubHook.catchPermanentError(
          problems::add, () -> reconcile(hook, cutoff.plus(DELIVERY_DELAY)));
    }
  }

  /** Sends a cheap request, which updates {@link GitLabApi#now} and throws if GitLab is down. */
  private void ping() {
    api.get(api.group() + "?with_projects=false");
  }

  private void reconcile(GitLabHook hook, Instant until) {
    HookStateStore state = new HookStateStore(writer, org, GitLabProvider.NAME, hook.name());
    Instant keptFrom = api.now().minus(api.deliveryRetention());
    Optional<HookStateStore.Check> lastCheck = state.resume(keptFrom, problems::add);
    // A check is written after its deliveries were sent, so earlier entries are not needed again.
    Instant since = lastCheck.map(HookStateStore.Check::until).orElse(keptFrom).minus(OVERLAP);
    GitLabEventLog events = new GitLabEventLog(api, hook, since);
    for (var batch = events.nextBatch(); !batch.isEmpty(); batch = events.nextBatch()) {
      batch.removeIf(delivery -> delivery.deliveredAt().isAfter(until));
      if (!batch.isEmpty()) {
        recover(state, batch);
      }
    }
    reportUnrecovered(state, keptFrom);
    if (hook.disabled()) {
      problems.add(
          "GitLab has disabled %s; send a test request in its settings. After 7 days, backfill the gap (docs/connect/gaps.md#missed-deliveries)"
              .formatted(hook.path()));
      return;
    }
    Instant from =
        lastCheck
            .map(HookStateStore.Check::from)
            .orElse(Collections.max(List.of(keptFrom, hook.createdAt())));
    Optional<GitLabEventLog.Gap> gap = events.gap();
    if (gap.isPresent() && gap.get().end().getEpochSecond() > from.getEpochSecond()) {
      from = gap.get().end().truncatedTo(ChronoUnit.SECONDS);
      problems.add(
          "hook %s may lack events before %s, because %s; 7 days after that time, backfill the gap (docs/connect/gaps.md#missed-deliveries)"
              .formatted(hook.name(), from, gap.get().reason()));
    }
    // GitLab may not have logged the newest deliveries yet.
    Instant checkedUntil = Collections.min(List.of(until, api.now().minus(GitHubDelivery.GRACE)));
    if (from.isBefore(checkedUntil)) {
      state.addCheck(from, checkedUntil, keptFrom);
    }
  }

  private void recover(HookStateStore state, List<GitLabDelivery> batch) {
    compared += batch.size();
    List<GitLabDelivery> missing = new GitLabArrivalChecker(writer, org).missing(batch);
    // A delivery that an earlier run could not send may have been resent by hand, with another id.
    Set<String> arrived = new HashSet<>(state.missingSince(Instant.EPOCH));
    missing.forEach(delivery -> arrived.remove(delivery.eventId()));
    state.add(
        "arrived", batch.stream().filter(entry -> arrived.contains(entry.eventId())).toList());
    state.add("found", missing);
    for (GitLabDelivery delivery : missing) {
      if (!delivery.acknowledged()
          && !delivery.eventType().isEmpty()
          && !sent.contains(delivery.eventId())
          && gateway.test(delivery.recovered(org))) {
        sent.add(delivery.eventId());
      }
    }
    state.add(
        "redelivered", missing.stream().filter(entry -> sent.contains(entry.eventId())).toList());
  }

  private void reportUnrecovered(HookStateStore state, Instant keptFrom) {
    long count = state.missingSince(keptFrom).stream().filter(id -> !sent.contains(id)).count();
    if (count > 0) {
      problems.add(
          ("hook %s: %s deliveries are too large, have a custom template, or got a 2xx but are not stored;"
                  + " see v_missed_deliveries, and run 'hookline audit'")
              .formatted(state.hook(), count));
    }
  }
}
