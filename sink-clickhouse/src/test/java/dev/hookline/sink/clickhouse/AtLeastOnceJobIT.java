package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.proxy.RequestHold;
import java.time.Duration;
import org.apache.flink.api.common.JobStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At least once in a job whose server or task fails. */
class AtLeastOnceJobIT extends SinkJobRun {
  private static final int ROWS = 5000;
  private static final Duration NEVER = Duration.ofHours(1);

  @Test
  void everyRowOnceWhenTheServerIsKilledAndRestarted() throws Exception {
    start(CHECKPOINT_INTERVAL, 2, ROWS, null, atLeastOnce(), -1);
    awaitRowsInTable();

    EmbeddedClickHouse engine = SERVER.engine();
    engine.kill();
    engine.restart();

    finish();
    // The kill hits any moment, so the server may keep a token without its rows. The view then gets
    // that block under two tokens, and is exact only with FINAL.
    assertThat(table.rows()).as("rows without FINAL").isEqualTo(ROWS);
    table.assertExactWithFinal(ROWS);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noDuplicatesWhenTheResponseIsLost(boolean inAPowerCut) throws Exception {
    proxy.dropResponse("insert_deduplication_token");
    RequestHold insert = proxy.holdOne("insert_deduplication_token");
    start(CHECKPOINT_INTERVAL, 1, 1, null, atLeastOnce(), -1);
    await("the first attempt").atMost(TIMEOUT).until(() -> insert.held() == 1);
    try (RequestHold retry = proxy.hold("POST")) {
      insert.release();
      await("the retry").atMost(TIMEOUT).until(() -> retry.held() > 0);
      if (inAPowerCut) {
        new PowerCut().losingTokens(table).apply(SERVER.engine());
      }
    }
    finish();

    table.assertExact(1);
  }

  /** Without a checkpoint the restarted job writes all rows again. */
  @Test
  void exactUnderFinalAfterARestore() throws Exception {
    start(NEVER, 2, ROWS, null, atLeastOnce(), ROWS - 100);
    awaitRowsInTable();

    finish();

    assertThat(failedOnce()).as("the planned failure happened").isTrue();
    long written = table.rows();
    assertThat(written).as("rows with duplicates").isGreaterThan(ROWS);
    table.assertExactWithFinalAndViewCount(ROWS, written);
  }

  @Test
  void noLossAfterAnExhaustedRetryBudgetRestartedTheJob() throws Exception {
    ClickHouseSinkBuilder<Long> shortBudget = atLeastOnce().retryBudget(Duration.ofMillis(300));
    start(CHECKPOINT_INTERVAL, 2, ROWS, null, shortBudget, -1);
    awaitRowsInTable();

    proxy.cut();
    InputRate.release();
    awaitStatus(JobStatus.RESTARTING);
    proxy.pass();

    finish();
    table.assertExactWithFinalAndViewCount(ROWS, table.rows());
  }

  private ClickHouseSinkBuilder<Long> atLeastOnce() {
    return sink().deliveryMode(DeliveryMode.AT_LEAST_ONCE).flushInterval(Duration.ofMillis(100));
  }

  private void awaitRowsInTable() {
    await("rows in the table").atMost(TIMEOUT).until(() -> table.rows() > 0);
  }
}
