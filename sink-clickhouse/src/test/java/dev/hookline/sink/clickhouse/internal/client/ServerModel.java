package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A model of a table with one view, for one block. At each step it asks whether a fault happens.
 * The view is keyed by the block, so only a missing copy matters there.
 */
final class ServerModel implements BlockStore, DependentViews {

  enum Fault {
    RESPONSE_LOST,
    REQUEST_DELAYED,
    KILLED_AFTER_TOKEN,
    WRITE_FAILED_AFTER_TOKEN,
    KILLED_AFTER_TOKEN_OF_VIEW,
    POWER_CUT,
    WINDOW_OVERRUN,
    TASK_RESTART,
    REPLICA_LAGS,
    SYNC_FAILS,
    QUORUM_LOST
  }

  /** Ends an attempt of the task. The checkpoint still has the block. */
  static final class TaskRestart extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TaskRestart() {
      super(null, null, false, false);
    }
  }

  private static final Failed UNKNOWN =
      new Failed(FailureKind.OUTCOME_UNKNOWN, 0, new IOException());
  private static final Failed NO_SPACE = new Failed(FailureKind.RETRYABLE, 243, new IOException());

  final List<String> trace = new ArrayList<>();
  int copies;
  boolean inView;
  int inserts;
  int restarts;

  private final TableState table;
  private final Set<Fault> faults;
  private final BooleanSupplier choices;
  private final Set<String> tokens = new HashSet<>();
  private final Set<String> viewTokens = new HashSet<>();
  private final Set<String> withoutQuorum = new HashSet<>();
  private final List<String> delayed = new ArrayList<>();
  private int faultsLeft;
  private int mergedCopies;
  private boolean restarted;
  private boolean lagging;
  private boolean hadFault;
  private boolean landedLate;
  private boolean forgotTokens;

  ServerModel(TableState table, Set<Fault> faults, int maxFaults, BooleanSupplier choices) {
    this.table = table;
    this.faults = faults;
    this.faultsLeft = maxFaults;
    this.choices = choices;
  }

  /** The README states that a plain table must not meet both. */
  boolean hadLateInsertAndLostToken() {
    return landedLate && forgotTokens;
  }

  boolean hasLostTokens() {
    return forgotTokens;
  }

  boolean hadFault() {
    return hadFault;
  }

  private boolean happens(Fault fault) {
    if (faultsLeft == 0 || !faults.contains(fault) || !choices.getAsBoolean()) {
      return false;
    }
    faultsLeft--;
    hadFault = true;
    return trace.add(fault.name());
  }

  /** Everything that may happen between two requests. */
  private void meanwhile() {
    for (String token : List.copyOf(delayed)) {
      if (choices.getAsBoolean()) {
        trace.add("lands");
        delayed.remove(token);
        land(token);
        landedLate = true;
      }
    }
    if (!tokens.isEmpty() && happens(Fault.POWER_CUT)) {
      cutPower();
    }
    // No request is delayed for as long as a whole window lasts.
    if (!tokens.isEmpty() && delayed.isEmpty() && happens(Fault.WINDOW_OVERRUN)) {
      forgetTokens();
    }
    if (happens(Fault.TASK_RESTART)) {
      throw new TaskRestart();
    }
  }

  /** The task may still restart before its next checkpoint, and delayed requests arrive. */
  void finish() {
    meanwhile();
    landedLate |= !delayed.isEmpty();
    delayed.forEach(this::land);
    delayed.clear();
  }

  /** Newer rows replace all rows of the block, unless the table is plain. */
  void merge() {
    mergedCopies = table.plain() ? 0 : copies;
  }

  void cutPower() {
    kill();
    forgetTokens();
  }

  private void land(String token) {
    copies += tokens.add(token) ? 1 : 0;
    inView |= viewTokens.add(token);
  }

  private void kill() {
    delayed.clear();
    restarted = true;
    restarts++;
  }

  private void forgetTokens() {
    tokens.clear();
    viewTokens.clear();
    forgotTokens = true;
  }

  @Override
  public InsertOutcome insert(SealedBlock block, String token) {
    meanwhile();
    inserts++;
    trace.add("insert" + token.substring(block.token().toString().length()));
    if (withoutQuorum.remove(token)) {
      // A duplicate waits for the quorum, and reports success when the server gives the part up.
      tokens.remove(token);
      forgotTokens = true;
      return new Written();
    } else if (!tokens.contains(token) && happens(Fault.QUORUM_LOST)) {
      tokens.add(token);
      withoutQuorum.add(token);
      return unanswered();
    } else if (happens(Fault.REQUEST_DELAYED)) {
      delayed.add(token);
      return unanswered();
    } else if (!tokens.contains(token) && happens(Fault.KILLED_AFTER_TOKEN)) {
      tokens.add(token);
      kill();
      return unanswered();
    } else if (!tokens.contains(token) && happens(Fault.WRITE_FAILED_AFTER_TOKEN)) {
      tokens.add(token);
      return NO_SPACE;
    } else if (!viewTokens.contains(token) && happens(Fault.KILLED_AFTER_TOKEN_OF_VIEW)) {
      viewTokens.add(token);
      land(token);
      kill();
      return unanswered();
    }
    land(token);
    return happens(Fault.RESPONSE_LOST) ? unanswered() : new Written();
  }

  /** After a failure, the task may switch to a replica that lags until it is synced. */
  private Failed unanswered() {
    mayLag();
    return UNKNOWN;
  }

  void mayLag() {
    lagging |= happens(Fault.REPLICA_LAGS);
  }

  @Override
  public void syncReplica() throws QueryFailedException {
    meanwhile();
    if (happens(Fault.SYNC_FAILS)) {
      throw new QueryFailedException(UNKNOWN);
    }
    lagging = false;
  }

  @Override
  public boolean contains(SealedBlock block) {
    return findRecent(block).rows() > 0;
  }

  @Override
  public BlockFinder.Found findRecent(SealedBlock block) {
    meanwhile();
    int visible = lagging ? 0 : copies - mergedCopies;
    trace.add("finds " + visible);
    return new BlockFinder.Found(visible, 0);
  }

  @Override
  public TableState stateSince(SealedBlock block) {
    meanwhile();
    return new TableState(table.plain(), table.replicated(), table.quorum(), restarted);
  }

  @Override
  public void repair(SealedBlock block) {
    meanwhile();
    inView |= copies > mergedCopies && !lagging;
  }

  @Override
  public boolean completeWithoutInsert(SealedBlock block, BlockFinder.Found found) {
    if (found.rows() != block.rows()) {
      return false;
    }
    repair(block);
    return true;
  }
}
