package dev.hookline.maintenance.deletion;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.MutationRunner;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.NearestName;
import dev.hookline.maintenance.ErasureDirectory;
import dev.hookline.maintenance.table.RefreshJournal;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.standardwebhooks.StandardWebhooksProvider;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.Deletion;
import dev.hookline.schema.Deletion.Kind;
import dev.hookline.tables.TableErasure;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Previews, records and applies deletions. Get it from the {@code ErasureService}, whose sweeps
 * apply them again. Not thread-safe, but several processes may use their own at once.
 */
public final class DeletionService {
  /** A pass leaves the events that arrive meanwhile. The worker deletes any still later ones. */
  private static final int MAX_PASSES = 3;

  private final ClickHouseClient writer;
  private final DeletionStore store;
  private final DeletionLister lister;
  private final TableErasure userTables;

  /** The deletions of the last sweep, and a position up to which it left nothing to do. */
  private Set<UUID> sweptIds = Set.of();

  private FeedPosition sweptUntil = FeedPosition.START;
  private boolean hadRefreshes;

  /** Takes {@code erasure.directory}, without which the records are kept only in ClickHouse. */
  public DeletionService(
      ClickHouseClient writer, Optional<Path> directory, TableErasure userTables) {
    this.writer = writer.withTimeout(MutationRunner.TIMEOUT);
    this.store = new DeletionStore(this.writer, new ErasureDirectory(directory));
    this.lister = new DeletionLister(this.writer, store);
    this.userTables = userTables;
  }

  /**
   * Evaluates a selection, once. Afterwards call {@link #delete} or {@link #discard}.
   *
   * @throws HooklineException if the selection is invalid
   */
  public DeletionPreview preview(Selection given) {
    synchronize();
    Selection selection = given.resolve(writer);
    Instant now = now();
    if (selection.kind() == Kind.BEFORE && selection.cutOff().orElseThrow().isAfter(now)) {
      throw HooklineException.error(
          "nothing was deleted, because --before must not be after today (UTC), or it would also delete the events that are yet to come; to delete all events, leave it out");
    }
    Deletion draft = draft(selection, now);
    DeletionPreview preview = DeletionPreview.read(writer, selection, draft);
    for (DeletionPreview.Events events : preview.events()) {
      if (draft.kind() == Kind.CHOSEN
          && !CustomSources.isCustom(events.source())
          && !events.source().equals(StandardWebhooksProvider.NAME)) {
        discard(preview);
        throw HooklineException.error(
            "nothing was deleted, because the selection has single events of %s, whose objects and metrics would then be wrong. Narrow it with --source, or delete that source as a whole or --before a day"
                .formatted(events.source()));
      }
    }
    if (preview.isEmpty() && selection.type().isPresent()) {
      List<String> known = selection.knownTypes(writer);
      String type = selection.type().get();
      Optional<String> meant = NearestName.ofTypo(type, known).filter(any -> !known.contains(type));
      if (meant.isPresent()) {
        throw HooklineException.error(
            "nothing was deleted, because no event has the type '%s'; did you mean %s?"
                .formatted(type, meant.get()));
      }
    }
    return preview;
  }

  private Deletion draft(Selection selection, Instant now) {
    try {
      return lister.draft(
          selection.kind(),
          selection.org(),
          selection.source().orElse(""),
          selection.cutOff().orElse(now),
          selection.hashes(writer));
    } catch (ClickHouseException e) {
      if (selection.where().isEmpty() || ClickHouseException.isTransient(e)) {
        throw e;
      }
      throw HooklineException.error(
          "nothing was deleted, because --where must be a condition on the columns of v_events_with_payloads. "
              + e.getMessage(),
          e);
    }
  }

  /** Removes what a preview has stored. */
  public void discard(DeletionPreview preview) {
    store.unlist(preview.draft().events() == 0 ? List.of() : List.of(preview.draft().id()));
  }

  /** Records the previewed deletion for good. The next {@link #sweep} of any process applies it. */
  public void delete(DeletionPreview preview) {
    if (store.count(preview.draft().id()) < preview.draft().events()) {
      throw HooklineException.error("nothing was deleted, because the preview has expired");
    }
    store.add(preview.draft());
  }

  /** Records that a source's events before a time are deleted, unless that is known. */
  public void cutOff(String org, String source, Instant time) {
    Instant last = time.minusMillis(1);
    if (!synchronize().of(Kind.BEFORE).hasRuleFor(org, source, () -> last, last)) {
      store.add(lister.draft(Kind.BEFORE, org, source, time, Selection.NO_HASHES));
    }
  }

  /** Copies missing records between the directory and ClickHouse, and returns all. */
  public DeletedRows synchronize() {
    return store.synchronize();
  }

  /** Removes the rows of all deletions from every table. Without any, it costs one query. */
  public void sweep(Consumer<String> progress) {
    sweptUntil = FeedPosition.START;
    sweepNew(progress);
  }

  /** Sweeps what the feed shows as new since the last call, and otherwise sends no query. */
  public void sweepIfChanged(FeedPosition position) {
    if (hadRefreshes
        || position.hasChanged(
            sweptUntil, sweptIds.isEmpty() ? Set.of("deletions") : DeletionSweep.tables(position))
        || !sweptIds.containsAll(store.files())) {
      sweepNew(step -> {});
      sweptUntil = sweptIds.isEmpty() ? position : sweptUntil;
    }
  }

  private void sweepNew(Consumer<String> progress) {
    DeletedRows deleted = synchronize();
    FeedPosition swept = idsOf(deleted).equals(sweptIds) ? sweptUntil : FeedPosition.START;
    sweptUntil = FeedPosition.START;
    sweptIds = idsOf(deleted);
    if (deleted.isEmpty()) {
      return;
    }
    if (swept.equals(FeedPosition.START)) {
      store.repairLists(deleted);
    }
    RefreshJournal journal = new RefreshJournal(writer, userTables, "deletions");
    journal.load();
    DeletionSweep pass;
    int passes = 0;
    do {
      pass = new DeletionSweep(writer, lister, journal, deleted, swept, progress);
      pass.run();
      deleted = pass.deleted();
      swept = pass.position();
    } while (pass.hasChangedRows() && pass.failures().isEmpty() && ++passes < MAX_PASSES);
    progress.accept("refreshing the users' tables");
    journal.refreshIfDue();
    hadRefreshes = journal.hasEntries();
    if (!pass.failures().isEmpty()) {
      throw HooklineException.error(
          "the deletion is complete except in these tables; remove the cause, and run the command again or let the worker finish: "
              + String.join("; ", pass.failures()));
    }
    sweptIds = idsOf(deleted);
    sweptUntil = swept;
  }

  private static Set<UUID> idsOf(DeletedRows deleted) {
    return deleted.deletions().stream().map(Deletion::id).collect(Collectors.toSet());
  }

  private Instant now() {
    return writer.one(Sql.of("SELECT now64(3)"), Instant.class);
  }
}
