package dev.hookline.reconciler;

import dev.hookline.reconciler.api.GitLabApi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the event log of one GitLab webhook, newest first, and finds its most recent gap, which is
 * a period whose events may be missing. GitLab disables a hook after four consecutive failures, and
 * neither sends nor logs events until the hook is enabled again.
 */
final class GitLabEventLog {
  /** The largest page size that GitLab accepts for this list. */
  private static final int PAGE_SIZE = 20;

  private static final int BATCH_SIZE = 100;
  private static final int MAX_ENTRIES = 20_000;
  private static final int FAILURES_UNTIL_DISABLED = 4;

  /** A gap in the log: events before {@code end} may be missing from it. */
  record Gap(Instant end, String reason) {}

  private final Iterator<GitLabDelivery> entries;
  private final Instant since;
  private int entriesRead;
  private int consecutiveFailures;

  /**
   * When the hook is known to have been enabled again. If the next (older) entries are failures
   * that disabled it, the gap ends at this time.
   */
  private Instant enabledAt;

  private @Nullable Gap gap;

  GitLabEventLog(GitLabApi api, GitLabHook hook, Instant since) {
    this.since = since;
    enabledAt = hook.disabledUntil();
    if (enabledAt.isAfter(since)) {
      gap = new Gap(enabledAt, "GitLab had disabled it");
    }
    entries =
        api.list(hook.path() + "/events", PAGE_SIZE)
            .map(GitLabDelivery::of)
            .takeWhile(this::visit)
            .iterator();
  }

  /**
   * Returns the next batch of deliveries, or an empty list at the end. Each batch goes further back
   * in time, but is itself sorted oldest first.
   */
  List<GitLabDelivery> nextBatch() {
    List<GitLabDelivery> batch = new ArrayList<>();
    while (batch.size() < BATCH_SIZE && entries.hasNext()) {
      batch.add(entries.next());
    }
    Collections.reverse(batch);
    return batch;
  }

  /** Returns the newest gap among the entries that were read. */
  Optional<Gap> gap() {
    return Optional.ofNullable(gap);
  }

  /**
   * Checks a log entry for a gap, and returns whether to read older entries. Reading stops at
   * {@link #since}, or after {@link #MAX_ENTRIES} entries. If no gap has been found yet, a run of
   * failures is followed further back, because it may have disabled the hook.
   */
  private boolean visit(GitLabDelivery delivery) {
    Instant at = delivery.deliveredAt();
    if (at.isBefore(since) && (consecutiveFailures == 0 || gap != null)) {
      return false;
    }
    if (++entriesRead > MAX_ENTRIES) {
      addGap(at.plusSeconds(1), "only its newest " + MAX_ENTRIES + " deliveries were compared");
      return false;
    }
    consecutiveFailures = delivery.failed() ? consecutiveFailures + 1 : 0;
    if (!delivery.failed() || at.isAfter(enabledAt)) {
      enabledAt = at;
    }
    if (consecutiveFailures == FAILURES_UNTIL_DISABLED) {
      addGap(enabledAt, "GitLab may have disabled it after four failures");
    }
    return true;
  }

  private void addGap(Instant end, String reason) {
    if (gap == null) {
      gap = new Gap(end, reason);
    }
  }
}
