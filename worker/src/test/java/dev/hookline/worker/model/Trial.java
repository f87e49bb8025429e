package dev.hookline.worker.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.audit.LossDetector;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Settings;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.backup.Backup;
import dev.hookline.maintenance.backup.BackupConfig;
import dev.hookline.maintenance.backup.BackupService;
import dev.hookline.maintenance.deletion.DeletionPreview;
import dev.hookline.maintenance.deletion.DeletionService;
import dev.hookline.maintenance.deletion.EventRetention;
import dev.hookline.maintenance.deletion.Selection;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.maintenance.erasure.Term;
import dev.hookline.maintenance.recovery.DatabaseRepair;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.schema.Deletion;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.Password;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import dev.hookline.worker.RetentionRuns;
import dev.hookline.worker.model.Step.Delete.Scope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Applies the steps of one sequence to ClickHouse and to the model. After an interruption, it
 * repeats {@code migrate} and {@code recover} as an operator must, and leaves the rest to later
 * steps.
 *
 * <p>Each delivery has a day of its own in 2024, so that its payload can expire. A retention of
 * events and a lift go by ClickHouse's clock, so after one of them the deliveries do too.
 */
final class Trial {
  private static final Instant FIRST_DAY = Instant.parse("2024-06-01T00:00:00Z");

  private static final String INSERT =
      """
      INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time, event_time_source, received_at, version, payload, payload_size, ingest_block)
      SELECT {org:String}, 'custom-shop', {type:String}, {id:String}, {time:DateTime64(3, 'UTC')} AS time, time, 'payload',
             {received:DateTime64(3, 'UTC')} AS received, 9223372036854775807 - toUnixTimestamp64Milli(received),
             {payload:String} AS body, length(body), generateUUIDv7()""";

  private static final String REJECT =
      """
      INSERT INTO rejected_events (topic, kafka_offset, reason, org, source, event_type, event_id, received_at)
      SELECT 'events', {offset:Int64}, 'conflict', {org:String}, 'custom-shop', {type:String}, {id:String}, now64(3)""";

  private final MigratedDatabase database;
  private final Path folder;
  private final Model model = new Model();
  private final CheckedWorker worker;
  private final Map<Backup, List<Model.Saved>> snapshots = new HashMap<>();
  private final Sweeper workersSweeper;
  private final Set<String> reached = new TreeSet<>();
  private int day;
  private int steps;

  /** See {@link Step.ChangeRetention}. */
  private int expiredMonth;

  /** Empties the database, and creates the tables. The folder must be new. */
  Trial(MigratedDatabase database, Path folder) throws IOException {
    this.database = database;
    this.folder = folder;
    worker = new CheckedWorker(database, model);
    database.clear();
    workersSweeper = sweeper(database.as(Password.WRITER));
    migrate(TableFiles.FIRST, 0);
  }

  /** Runs a step and the checks after it. */
  void run(Step step) throws IOException {
    if (++steps % 3 == 0) {
      worker.stop();
    }
    Step.Action action = step.action();
    int killAfter = step.killAfter();
    switch (action) {
      case Step.Send send -> send(send.orders());
      case Step.Resend resend -> send(List.of(resend.order()));
      case Step.Conflict conflict -> reject(conflict.order());
      case Step.ChangeFile change -> migrate(model.files().after(change.edit()), killAfter);
      case Step.Erase erase -> erase(erase, killAfter);
      case Step.Delete delete -> delete(delete, killAfter);
      case Step.Lift lift -> lift(lift.org());
      case Step.ChangeRetention change -> changeRetention(change.month(), killAfter);
      case Step.FinishDeletions _ -> {
        if (!model.hasOnlyLostEventsUpTo(expiredMonth)) {
          recordRetention(database.as(Password.WRITER));
          expireInModel();
        }
        finishDeletions();
      }
      case Step.Sweep _ ->
          afterSweep(asWriter(killAfter, writer -> sweeper(writer).sweepNew(line -> {})));
      case Step.Expire expire -> {
        int cutoff = day - expire.keptDays();
        asWriter(
            killAfter,
            writer -> RetentionRuns.expireBefore(start(cutoff), writer, sweeper(writer)));
        model.expireBefore(cutoff);
      }
      case Step.BackUp backUp -> {
        asWriter(killAfter, writer -> backups(writer).create(backUp.full()));
        listBackups().forEach(backup -> snapshots.putIfAbsent(backup, model.backUp()));
      }
      case Step.Recover recover -> recover(recover, killAfter);
      case Step.Damage damage -> damage(damage);
      case Step.RestartWorker _ -> {
        asWriter(
            killAfter,
            writer -> {
              new TableUpdater(writer, Runnable::run, Runnable::run).poll();
              new LossDetector(writer).checkAll();
            });
        worker.restart();
      }
    }
    worker.checkAfterStep(step.workerLags());
  }

  /** Returns what has happened around deletions, which depends on more than the steps' names. */
  Set<String> reached() {
    return reached;
  }

  private void note(boolean hasHappened, String what) {
    if (hasHappened) {
      reached.add(what);
    }
  }

  private void send(List<Order> orders) {
    for (Order order : orders) {
      if (model.isForgotten(order)) {
        continue;
      }
      note(model.isDeleted(order), "redelivery");
      database
          .as(Password.JOB)
          .execute(
              Sql.of(INSERT)
                  .bind("org", order.org())
                  .bind("type", order.type())
                  .bind("id", order.id())
                  .bind("time", order.time())
                  .bind("received", model.isRecent(day) ? now() : start(day))
                  .bind("payload", order.payload()));
      model.send(order, day);
    }
    day++;
    worker.noteDelivery();
  }

  private void reject(Order order) {
    if (model.isLive(order)) {
      database
          .as(Password.JOB)
          .execute(
              Sql.of(REJECT)
                  .bind("offset", steps)
                  .bind("org", order.org())
                  .bind("type", order.otherType())
                  .bind("id", order.id()));
      model.reject(order, steps);
    }
  }

  private void migrate(TableFiles files, int killAfter) throws IOException {
    Path tables = folder.resolve("tables");
    files.writeTo(tables);
    Consumer<ClickHouseClient> migration =
        client -> {
          List<String> lines = new ArrayList<>();
          assertThat(new UserTableMigrator(client, lines::add).apply(tables, ""))
              .as("the result of migrate")
              .withFailMessage("is wrong after %s", lines)
              .isEqualTo(files.canComputeTotals());
        };
    if (!runAs(Password.MIGRATION, killAfter, migration)) {
      worker.checkDuringMigration(files);
      runAs(Password.MIGRATION, 0, migration);
    }
    model.change(files);
  }

  private void erase(Step.Erase erase, int killAfter) {
    List<Term> terms = List.of(new Term(erase.value(), false, "given"));
    if (model.lostEvents() == 0
        && model.orders().stream().anyMatch(order -> order.id().contains(erase.value()))) {
      assertThat(
              sweeper(database.as(Password.WRITER))
                  .erasures()
                  .preview(terms, line -> {})
                  .remainders()
                  .examples())
          .as("what the erasure lists as remaining")
          .anyMatch(example -> example.contains(":" + erase.value()));
    }
    boolean hasFinished =
        asWriter(
            killAfter,
            writer -> {
              Sweeper sweeper = sweeper(writer);
              sweeper.erasures().add(terms);
              if (erase.byWorker()) {
                sweeper.sweepNew(line -> {});
              } else {
                sweeper.sweep(line -> {});
              }
            });
    if (!hasFinished) {
      asWriter(
          0, writer -> sweeper(writer).erasures().add(terms)); // it may have died even before that
    }
    model.addErasure(erase.value());
    afterSweep(hasFinished);
  }

  private void afterSweep(boolean hasFinished) {
    model.sweep(hasFinished);
    if (hasFinished) {
      worker.checkAfterFinishedSweep();
      note(model.hasLateEvent(true), "old event after retention");
      note(model.hasLateEvent(false), "old event after lift");
    }
  }

  private void lift(String org) {
    DeletionService deletions = sweeper(database.as(Password.WRITER)).deletions();
    deletions.standingCutOffs().stream()
        .filter(cutOff -> cutOff.org().equals(org))
        .forEach(deletions::lift);
    model.beginPresent(day);
    model.lift(org, day);
  }

  /** If the worker dies, the next one completes the records, and sweeps in a later step. */
  private void changeRetention(int month, int killAfter) {
    if (model.hasOnlyLostEventsUpTo(month)) {
      return;
    }
    note(month < expiredMonth, month == 0 ? "retention removed" : "retention raised");
    expiredMonth = month;
    boolean hasFinished =
        asWriter(
            killAfter,
            writer -> {
              recordRetention(writer);
              sweeper(writer).sweepIfChanged(FeedPosition.read(writer));
            });
    if (!hasFinished) {
      asWriter(0, this::recordRetention);
    }
    expireInModel();
    afterSweep(hasFinished);
  }

  private void recordRetention(ClickHouseClient writer) {
    Instant cutOff = FIRST_DAY.atZone(ZoneOffset.UTC).withMonth(expiredMonth + 1).toInstant();
    EventRetention retention =
        expiredMonth == 0
            ? EventRetention.NONE
            : EventRetention.of(Optional.of(Duration.between(cutOff, FIRST_DAY)), Map.of());
    RetentionRuns.expireEvents(retention, FIRST_DAY, writer, sweeper(writer));
  }

  private void expireInModel() {
    note(!model.orgsToExpire(expiredMonth).isEmpty(), "retention");
    if (expiredMonth > 0) {
      model.beginPresent(day);
      model.expireEvents(expiredMonth, day);
    }
  }

  /** An operator repeats a command that has died before its record, and otherwise leaves it. */
  private void delete(Step.Delete delete, int killAfter) {
    note(model.hasConflictFor(delete), "conflict");
    boolean hasEvent = model.hasEventFor(delete) || model.hasConflictFor(delete);
    AtomicBoolean isRecorded = new AtomicBoolean();
    Consumer<ClickHouseClient> command =
        writer -> {
          isRecorded.set(record(delete, hasEvent, sweeper(writer).deletions()));
          sweeper(writer).sweepNew(line -> {});
        };
    boolean hasFinished = asWriter(killAfter, command);
    note(hasEvent, delete.scope().name());
    note(hasEvent && isRecorded.get() && !hasFinished, "kill");
    if (!hasFinished && !isRecorded.get()) {
      hasFinished = asWriter(0, command);
    }
    if (isRecorded.get()) {
      model.delete(delete, day);
    }
    afterSweep(hasFinished);
  }

  /** Returns false if it has recorded nothing, because the events have already gone. */
  private boolean record(Step.Delete delete, boolean hasEvent, DeletionService deletions) {
    Order order = delete.order();
    Scope scope = delete.scope();
    if (!hasEvent) {
      return false;
    }
    // The model does not always know whether a payload is left.
    String person =
        "JSONExtractString(payload, 'email') = '%s' AND event_id IN %s"
            .formatted(order.person().email, Literals.of(model.idsWithPayload()));
    DeletionPreview preview =
        deletions.preview(
            new Selection(
                order.org(),
                Optional.of("shop").filter(any -> scope == Scope.SOURCE),
                Optional.of(order.otherType()).filter(any -> scope == Scope.OTHER_TYPE),
                scope == Scope.ID ? List.of(order.id()) : List.of(),
                Optional.of(delete.cutOff()).filter(any -> scope == Scope.CUT_OFF),
                Optional.of(person).filter(any -> scope == Scope.PERSON)),
            () -> {});
    assertThat(preview.isEmpty()).as("whether the preview is empty").isFalse();
    boolean needsDate = preview.draft().kind() == Deletion.Kind.ALL && !model.isRecent(day);
    deletions.delete(needsDate ? onToday(preview) : preview);
    return true;
  }

  /** Dates a deletion by the sequence's calendar, in which the next deliveries come after it. */
  private DeletionPreview onToday(DeletionPreview preview) {
    Deletion old = preview.draft();
    Deletion draft =
        new Deletion(
            old.id(),
            old.kind(),
            old.org(),
            old.source(),
            start(day),
            old.events(),
            old.neededUntil(),
            old.receivedBefore());
    return new DeletionPreview(
        draft, preview.events(), 0, preview.tables(), List.of(), List.of(), 0, 0, List.of());
  }

  private void finishDeletions() {
    note(!model.beingDeleted().isEmpty(), "worker");
    workersSweeper.sweepIfChanged(FeedPosition.read(database.as(Password.WRITER)));
    afterSweep(true);
  }

  private void recover(Step.Recover recover, int killAfter) {
    Optional<Backup> backup =
        listBackups().stream()
            .sorted(Comparator.comparing(Backup::name).reversed())
            .skip(recover.age())
            .findFirst();
    Consumer<ClickHouseClient> recovery =
        writer -> {
          DatabaseRepair repair = new DatabaseRepair(writer, sweeper(writer), line -> {});
          repair.begin();
          backup.ifPresent(found -> backups(writer).restore(found, line -> {}));
          repair.repairEventTables();
          repair.updateUserTables(recover.acceptsLoss(), line -> {});
          if (recover.acceptsLoss()) {
            new LossDetector(writer).accept();
          }
          new LossDetector(writer).checkAll();
          repair.finish();
        };
    if (!asWriter(killAfter, recovery)) {
      model.restoreDeleted();
      worker.checkDuringRecovery();
      asWriter(0, recovery);
    }
    List<Model.Saved> saved = backup.map(snapshots::get).orElse(List.of());
    note(saved.stream().anyMatch(old -> old.isStored() && model.isDeleted(old.order())), "restore");
    model.recover(saved, recover.acceptsLoss());
  }

  /** It names no single part, because the rows in a part depend on the timing of merges. */
  private void damage(Step.Damage damage) {
    // Otherwise it would depend on the moment of a kill whether an event is lost or deleted.
    if (!model.beingDeleted().isEmpty()) {
      finishDeletions();
    }
    String statement =
        damage.wholeMonth()
            ? "ALTER TABLE ${table} DETACH PARTITION ID {partition:String}"
            : "ALTER TABLE ${table} DELETE WHERE event_id = {id:String} SETTINGS mutations_sync = 2";
    database
        .as(Password.WRITER)
        .execute(
            Sql.of(statement)
                .with("table", damage.typedTable() ? "typed_orders" : "normalized_events")
                .bind("partition", damage.order().partition())
                .bind("id", damage.order().id()));
    model.damage(damage);
    if (damage.typedTable()) {
      worker
          .restart(); // ClickHouse sets a part aside at its start, and then the worker starts over
    }
  }

  private boolean asWriter(int killAfter, Consumer<ClickHouseClient> task) {
    return runAs(Password.WRITER, killAfter, task);
  }

  /**
   * Runs a task, and returns whether it has finished.
   *
   * @param killAfter how many of its statements reach ClickHouse; 0 for all
   */
  private boolean runAs(Password user, int killAfter, Consumer<ClickHouseClient> task) {
    if (killAfter == 0) {
      task.accept(database.as(user));
      return true;
    }
    AtomicInteger statements = new AtomicInteger();
    try (ClickHouseProxy proxy = new ClickHouseProxy(database.url().toString())) {
      proxy.beforeRequest(
          statement -> {
            if (statements.incrementAndGet() > killAfter) {
              throw new IllegalStateException("the process is dead");
            }
          });
      task.accept(database.as(user, proxy.address()));
    } catch (HooklineException | AssertionError e) {
      if (statements.get() <= killAfter) {
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return statements.get() <= killAfter;
  }

  /** Without an outbox, the service has nothing to close. */
  private Sweeper sweeper(ClickHouseClient writer) {
    return new Sweeper(
        writer,
        new ErasureConfig(Optional.of(folder.resolve("erasures")), Optional.empty()),
        OutboxConfig.NONE);
  }

  private List<Backup> listBackups() {
    return backups(database.as(Password.WRITER)).list();
  }

  private BackupService backups(ClickHouseClient writer) {
    String location = database.server().backupLocation() + "/" + folder.getFileName();
    return new BackupService(writer, Settings.of(BackupConfig.class, Map.of("to", location)));
  }

  private Instant now() {
    return database.as(Password.WRITER).one(Sql.of("SELECT now64(3)"), Instant.class);
  }

  private static Instant start(int day) {
    return FIRST_DAY.plus(Duration.ofDays(day));
  }
}
