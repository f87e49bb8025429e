package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerifyingInserterTest {
  private static final DependentViews NO_VIEWS = block -> {};
  private static final Failed NO_RESPONSE =
      new Failed(FailureKind.OUTCOME_UNKNOWN, 0, new IOException("no response"));

  private final FakeTable table = new FakeTable();
  private final VerifyingInserter blocks =
      new VerifyingInserter(table, NO_VIEWS, DeliveryMode.AT_LEAST_ONCE, 0);
  private final SealedBlock block = ServerConnectionTest.block(3);
  private final String token = block.token().toString();

  @Test
  void doesNotVerifyAFirstSuccess() throws Exception {
    assertThat(blocks.insert(block)).isEqualTo(new Written());

    assertThat(table.queries).isZero();
  }

  @Test
  void reportsSuccessAfterAnUnknownOutcomeOnceRowsAreFound() throws Exception {
    table.outcomes.add(NO_RESPONSE);
    table.rows.add(3L);

    assertThat(blocks.insert(block)).isEqualTo(NO_RESPONSE);
    assertThat(blocks.insert(block)).isEqualTo(new Written());

    assertThat(table.tokens).containsExactly(token, token);
    assertThat(table.queries).isEqualTo(1);
  }

  @Test
  void keepsTheTokenIfTheSecondQueryFindsRows() throws Exception {
    table.outcomes.add(NO_RESPONSE);
    table.rows.addAll(List.of(0L, 3L));

    blocks.insert(block);
    assertThat(blocks.insert(block)).isInstanceOf(Failed.class);
    assertThat(blocks.insert(block)).isEqualTo(new Written());

    assertThat(table.tokens).containsExactly(token, token, token);
  }

  @Test
  void sendsABlockUnderAnotherTokenIfTheServerLacksItsRows() throws Exception {
    table.outcomes.add(NO_RESPONSE);
    table.rows.addAll(List.of(0L, 0L));

    blocks.insert(block);
    blocks.insert(block);
    assertThat(blocks.insert(block)).isEqualTo(new Written());

    assertThat(table.tokens).containsExactly(token, token, token, token + "-1");
  }

  @Test
  void verifiesAfterAnUnknownOutcomeUnderTheOtherToken() throws Exception {
    table.outcomes.addAll(List.of(NO_RESPONSE, new Written(), new Written(), NO_RESPONSE));
    table.rows.addAll(List.of(0L, 0L, 0L, 0L));

    blocks.insert(block);
    blocks.insert(block);
    assertThat(blocks.insert(block)).isEqualTo(NO_RESPONSE);
    blocks.insert(block);
    assertThat(blocks.insert(block)).isEqualTo(new Written());

    assertThat(table.tokens)
        .containsExactly(
            token, token, token, token + "-1", token + "-1", token + "-1", token + "-2");
  }

  @Test
  void verifiesTheOtherTokenAsWell() throws Exception {
    table.facts = "plain";
    VerifyingInserter restored =
        new VerifyingInserter(
            table, NO_VIEWS, DeliveryMode.AT_LEAST_ONCE, block.sealedAtMillis() + 1);
    table.rows.addAll(List.of(0L, 0L, 0L, 0L));

    restored.insert(block);
    assertThat(restored.insert(block)).isEqualTo(new Written());

    assertThat(table.tokens).endsWith(token + "-1", token + "-2");
  }

  @Test
  void manyMergedBlocksOfARestoreNeedOneBackoff() throws Exception {
    VerifyingInserter restored =
        new VerifyingInserter(table, NO_VIEWS, DeliveryMode.EXACTLY_ONCE, Long.MAX_VALUE);
    table.rows.addAll(Collections.nCopies(100, 0L));

    assertThat(restored.insert(block)).isInstanceOf(Failed.class);
    assertThat(restored.insert(block)).isEqualTo(new Written());
    assertThat(restored.insert(ServerConnectionTest.block(2))).isEqualTo(new Written());
    assertThat(table.tokens).hasSize(6);
  }

  @Test
  void verifiesAgainAfterAFailedQuery() throws Exception {
    table.outcomes.add(NO_RESPONSE);
    table.rows.addAll(List.of(-1L, 3L));

    blocks.insert(block);
    assertThat(blocks.insert(block)).isInstanceOf(Failed.class);
    assertThat(blocks.insert(block)).isEqualTo(new Written());
  }

  @Test
  void doesNotVerifyTheNextBlock() throws Exception {
    table.outcomes.add(NO_RESPONSE);
    blocks.insert(block);

    assertThat(blocks.insert(ServerConnectionTest.block(2))).isEqualTo(new Written());
    assertThat(table.queries).isZero();
  }

  @Test
  void verifiesABlockFromBeforeARestore() throws Exception {
    VerifyingInserter restored =
        new VerifyingInserter(
            table, NO_VIEWS, DeliveryMode.AT_LEAST_ONCE, block.sealedAtMillis() + 1);
    table.rows.add(3L);

    assertThat(restored.insert(block)).isEqualTo(new Written());

    assertThat(table.queries).isEqualTo(1);
  }

  @Test
  void verifiesARestoredBlockIfTheClockWentBack() throws Exception {
    long now = System.currentTimeMillis();
    SealedBlock sealedTomorrow =
        new SealedBlock(
            block.token(),
            block.shard(),
            now + 86_400_000,
            3,
            block.rawBytes(),
            block.checksum(),
            block.frame());

    new VerifyingInserter(table, NO_VIEWS, DeliveryMode.AT_LEAST_ONCE, now).insert(sealedTomorrow);

    assertThat(table.queries).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "running, false",
    "replicated quorum, true",
    "plain, true",
    "restarted, true",
    "error, true",
    "restored, true",
    "replicated, true"
  })
  void missingRowsGetANewTokenInAnyDoubt(String facts, boolean getsNewToken) throws Exception {
    table.facts = facts;
    table.outcomes.add(
        facts.contains("error")
            ? new Failed(FailureKind.RETRYABLE, 243, new IOException("no space"))
            : NO_RESPONSE);
    // A replica is searched again after it has been synced.
    table.rows.addAll(Collections.nCopies(facts.contains("replicated") ? 4 : 2, 0L));
    VerifyingInserter inserter =
        new VerifyingInserter(
            table,
            NO_VIEWS,
            DeliveryMode.AT_LEAST_ONCE,
            facts.contains("restored") ? Long.MAX_VALUE : 0);

    inserter.insert(block);
    inserter.insert(block);
    assertThat(inserter.insert(block)).isEqualTo(new Written());

    assertThat(table.tokens.stream().anyMatch(sent -> !sent.equals(token))).isEqualTo(getsNewToken);
  }

  /** Returns the scripted outcomes, then success and all rows. */
  private static final class FakeTable implements BlockStore {
    private final Deque<InsertOutcome> outcomes = new ArrayDeque<>();
    private final Deque<Long> rows = new ArrayDeque<>();
    private final List<String> tokens = new ArrayList<>();
    private int queries;
    private String facts = "restarted";

    @Override
    public InsertOutcome insert(SealedBlock block, String deduplicationToken) {
      tokens.add(deduplicationToken);
      return outcomes.isEmpty() ? new Written() : outcomes.remove();
    }

    @Override
    public BlockFinder.Found findRecent(SealedBlock block) {
      return new BlockFinder.Found(0, 0);
    }

    @Override
    public void syncReplica() {}

    @Override
    public TableState stateSince(SealedBlock block) {
      return new TableState(
          facts.contains("plain"),
          facts.contains("replicated"),
          facts.contains("quorum"),
          facts.contains("restarted"));
    }

    @Override
    public boolean contains(SealedBlock block) throws QueryFailedException {
      queries++;
      long count = rows.isEmpty() ? block.rows() : rows.remove();
      if (count < 0) {
        throw new QueryFailedException(NO_RESPONSE);
      }
      return count > 0;
    }
  }
}
