package dev.hookline.sink.clickhouse.internal.client;

import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import java.io.IOException;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inserts blocks, and verifies that their rows exist after an attempt with an unknown outcome.
 *
 * <p>A token does not prove that the rows exist. ClickHouse records the token before it publishes
 * the part, so after a kill or a failed write it can discard every retry and report success. Nor do
 * the rows prove that the token exists, because a power cut or a full deduplication window can
 * remove it. A repeated attempt therefore has three steps:
 *
 * <ol>
 *   <li>{@link #isComplete}: if the token may have been lost, search for the block first, and stop
 *       if it is there.
 *   <li>{@link #send}: send the block with the same token, which is the only protection against an
 *       earlier attempt that is still running.
 *   <li>{@link #verify}: search for the block, and switch to a new token if its rows are missing. A
 *       block is inserted atomically, so one row proves that all of it is there.
 * </ol>
 *
 * <p>{@code FaultOrdersTest} runs this class through every order of faults. Not thread-safe. A
 * block must be written before the next one is sent.
 */
public final class VerifyingInserter {

  private static final Logger LOG = LoggerFactory.getLogger(VerifyingInserter.class);

  /**
   * How many consecutive searches must miss the block before it gets a new token. One is not
   * enough, because an earlier attempt may still be running on the server.
   */
  private static final int MISSES_PER_TOKEN = 2;

  /**
   * How many new tokens all restores of a block in a plain MergeTree have in common, so that they
   * discard each other's delayed inserts. Other engines lose rows in merges, and each restore would
   * have to try all the tokens of the earlier ones.
   */
  private static final int SHARED_TOKENS = 4;

  /** What is known about the earlier attempts for a block. */
  private enum History {
    /** This is the first attempt. */
    NONE,
    /** An earlier attempt got no response, but the server has not reported an error. */
    UNANSWERED,
    /** The server has reported an error, or may have reported one to an earlier run of the task. */
    FAILED
  }

  /**
   * The state of the current block.
   *
   * @param misses how often the server has reported success although the rows were missing
   * @param token the current deduplication token
   */
  private record Attempts(BlockToken block, History history, int misses, String token) {

    /**
     * Records a failed insert. It restarts the count of misses for the current token, because the
     * failed insert may be the reason for the next miss.
     */
    Attempts after(Failed failure) {
      boolean failed = history == History.FAILED || failure.code() != 0;
      return new Attempts(
          block,
          failed ? History.FAILED : History.UNANSWERED,
          misses - misses % MISSES_PER_TOKEN,
          token);
    }

    Attempts afterMiss() {
      return new Attempts(block, history, misses + 1, token);
    }

    Attempts withSuffix(Object suffix) {
      return new Attempts(block, history, misses, block + "-" + suffix);
    }
  }

  private final BlockStore table;
  private final DependentViews views;
  private final DeliveryMode mode;
  private final long unverifiedBeforeMillis;
  private Attempts attempts;

  /** Whether a restored block has already given the inserts of the earlier run time to end. */
  private boolean hasWaitedForEarlierRun;

  /**
   * Creates an inserter that writes {@code table} and repairs {@code views}.
   *
   * @param unverifiedBeforeMillis blocks sealed before this time (epoch millis) are always
   *     verified, because an earlier attempt of the task may have sent them; 0 if there was none
   */
  public VerifyingInserter(
      BlockStore table, DependentViews views, DeliveryMode mode, long unverifiedBeforeMillis) {
    this.table = table;
    this.views = views;
    this.mode = mode;
    this.unverifiedBeforeMillis = unverifiedBeforeMillis;
  }

  /**
   * Inserts a block, unless it is found to be written already. If the server discards the block as
   * a duplicate although its rows are missing, one call may resend it several times. The caller
   * retries a failure.
   */
  public InsertOutcome insert(SealedBlock block) throws InterruptedException {
    if (attempts == null || !attempts.block().equals(block.token())) {
      attempts =
          new Attempts(
              block.token(),
              mayBeRestored(block) ? History.FAILED : History.NONE,
              0,
              block.token().toString());
    }
    try {
      return attempts.history() != History.NONE && isComplete(block) ? new Written() : send(block);
    } catch (QueryFailedException e) {
      return e.asOutcome();
    }
  }

  private boolean mayBeRestored(SealedBlock block) {
    boolean clockWentBack =
        unverifiedBeforeMillis > 0 && block.sealedAtMillis() > System.currentTimeMillis();
    return block.sealedAtMillis() < unverifiedBeforeMillis || clockWentBack;
  }

  /**
   * Returns whether the block is already written and need not be sent. Searches for it only if its
   * token may have been lost, and backfills the views if the table has it.
   */
  private boolean isComplete(SealedBlock block) throws QueryFailedException, InterruptedException {
    TableState state = table.stateSince(block);
    if (state.quorum()) {
      // Rows on one replica do not prove a quorum, whereas an insert waits for the quorum even if
      // it is discarded as a duplicate.
      return false;
    } else if (state.plain() && mode == DeliveryMode.EXACTLY_ONCE) {
      // Without the token, a plain MergeTree would store the block twice.
      return isCompleteInPlainTable(block, state);
    } else if (state.replicated()) {
      // The tokens are in Keeper, so they survive a power cut.
      return false;
    } else {
      // A restart may have been a power cut, which can lose tokens.
      return state.restarted() && isFoundWithItsViews(block);
    }
  }

  private boolean isCompleteInPlainTable(SealedBlock block, TableState state)
      throws QueryFailedException, InterruptedException {
    BlockFinder.Found found = table.findRecent(block);
    if (found.rows() == 0 && state.replicated()) {
      table.syncReplica();
      found = table.findRecent(block);
    }
    if (found.rows() > 0 && !views.completeWithoutInsert(block, found)) {
      views.repair(block);
    }
    return found.rows() > 0;
  }

  private boolean isFoundWithItsViews(SealedBlock block)
      throws QueryFailedException, InterruptedException {
    try {
      BlockFinder.Found found = table.findRecent(block);
      return found.rows() > 0 && views.completeWithoutInsert(block, found);
    } catch (QueryFailedException e) {
      if (e.kind().isRetried()) {
        throw e;
      }
      LOG.warn("sending {} again, though the table may have it: {}", block, e.getMessage());
      return false;
    }
  }

  private InsertOutcome send(SealedBlock block) throws QueryFailedException, InterruptedException {
    return send(block, attempts.history() == History.NONE);
  }

  /**
   * The server cannot discard a block with an unused token, so then its success needs no search.
   */
  private InsertOutcome send(SealedBlock block, boolean isUnusedToken)
      throws QueryFailedException, InterruptedException {
    InsertOutcome outcome = table.insert(block, attempts.token());
    if (outcome instanceof Failed failed) {
      attempts = attempts.after(failed);
      return failed.code() == ServerConnection.INCORRECT_DATA && isRestoredAndComplete(block)
          ? new Written()
          : failed;
    }
    return isUnusedToken ? outcome : verify(block);
  }

  /** After a column was renamed or dropped, the server rejects even a block that it already has. */
  private boolean isRestoredAndComplete(SealedBlock block)
      throws QueryFailedException, InterruptedException {
    return mayBeRestored(block) && !table.stateSince(block).quorum() && isFoundWithItsViews(block);
  }

  private InsertOutcome verify(SealedBlock block)
      throws QueryFailedException, InterruptedException {
    if (table.contains(block)) {
      return withViewsRepaired(block);
    }
    TableState state = table.stateSince(block);
    if (state.replicated()) {
      table.syncReplica();
      if (table.contains(block)) {
        return withViewsRepaired(block);
      }
    }
    if (tokenHadPart(state)) {
      return new Written(); // a merge has replaced, summed or collapsed the rows
    }
    return sendMissing(block, state);
  }

  private InsertOutcome sendMissing(SealedBlock block, TableState state)
      throws QueryFailedException, InterruptedException {
    String problem = "the server dropped " + block + " as a duplicate, but its rows are missing";
    attempts = attempts.afterMiss();
    boolean isRestored = mayBeRestored(block);
    if (attempts.misses() % MISSES_PER_TOKEN != 0) {
      // A backoff for each of many merged or deleted blocks would exhaust the retry budget.
      return isRestored && hasWaitedForEarlierRun
          ? send(block)
          : new Failed(FailureKind.OUTCOME_UNKNOWN, 0, new IOException(problem));
    }
    hasWaitedForEarlierRun |= isRestored;
    int number = attempts.misses() / MISSES_PER_TOKEN;
    boolean isShared = (state.plain() || !isRestored) && number <= SHARED_TOKENS;
    attempts = attempts.withSuffix(isShared ? number : UUID.randomUUID());
    LOG.warn("{}: resending it with token {}", problem, attempts.token());
    return send(block, /* isUnusedToken= */ !isShared);
  }

  private Written withViewsRepaired(SealedBlock block)
      throws QueryFailedException, InterruptedException {
    views.repair(block);
    return new Written();
  }

  /**
   * Returns whether the block's rows can be missing only because a merge has replaced, summed or
   * collapsed them. If in doubt, returns false, because losing a block is worse than writing it
   * twice.
   */
  private boolean tokenHadPart(TableState state) {
    // On a single server, only a kill or a failed write leaves a token without its part. With
    // replicas, a part can be lost together with its replica, and a duplicate insert that waits for
    // the part's quorum then reports success.
    return !state.plain() // its merges keep every row, so the search would find them
        && !state.replicated()
        && !state.restarted()
        && attempts.history() == History.UNANSWERED;
  }
}
