package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.maintenance.recovery.RecoveryResult;
import dev.hookline.status.RecoveryGap;
import dev.hookline.tables.UserTableMigrator;
import java.nio.file.Files;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RecoverCommandIT extends AuditedInstallation {

  @Test
  void aRecoveryFailsWhileAVanishedEventIsMissing() throws Exception {
    run("INSERT INTO normalized_events (event_id, payload_time) VALUES ('old', '2019-01-01')");
    run("ALTER TABLE normalized_events DROP PARTITION 201901");

    RecoveryResult result = recover(() -> {}, step -> {});

    assertThat(result.audit().failedFields()).containsExactly("lost");
    assertThat(RecoverCommand.exitCode(result, /* hasAllTables= */ true))
        .isEqualTo(ExitCode.CHECK_FAILED);
  }

  @Test
  void theStatusWarnsOfAMissingPeriodUntilItIsAccepted() throws Exception {
    run(
        "INSERT INTO normalized_events (event_id, topic_id, received_at) VALUES ('old', 'replaced', '2026-03-02 10:00:00')");

    recover(() -> {}, step -> {});
    assertThat(commands.run("status").out())
        .contains("from 2026-03-02T09:59:00Z", "recover --accept-loss");

    recover(() -> {}, /* acceptsLoss= */ true, step -> {});
    assertThat(commands.run("status").out()).doesNotContain("recover --accept-loss");
  }

  @Test
  void aRecoveryThatFindsNoGapEndsTheWarningOfAnEarlierOne() throws Exception {
    new RecoveryGap(Instant.EPOCH, Instant.parse("2026-03-02T10:00:00Z")).store(writer());
    assertThat(commands.run("status").out()).contains("received before 2026-03-02T10:00:00Z");

    recover(() -> {}, step -> {});

    assertThat(commands.run("status").out()).doesNotContain("recover --accept-loss");
  }

  @Test
  void aRecoveryIsIncompleteWhileATypedTableLacksRows() throws Exception {
    Files.writeString(
        Files.createDirectory(home.resolve("tables")).resolve("actions.yaml"),
        "source: github\ncolumns: {action: {path: action, type: String}}");
    new UserTableMigrator(writer(), line -> {}).apply(home.resolve("tables"), "");
    run("TRUNCATE TABLE typed_actions");
    run("ALTER TABLE typed_actions ADD CONSTRAINT broken CHECK NOT readable");
    RecoveryResult broken = recover(() -> {}, step -> {});
    assertThatThrownBy(() -> RecoverCommand.exitCode(broken, /* hasAllTables= */ true))
        .isInstanceOf(HooklineException.class)
        .hasMessageContaining("the typed table actions lacks rows");

    run("ALTER TABLE typed_actions DROP CONSTRAINT broken");
    RecoveryResult repaired = recover(() -> {}, step -> {});
    assertThat(RecoverCommand.exitCode(repaired, /* hasAllTables= */ true)).isEqualTo(ExitCode.OK);
    assertThatThrownBy(() -> RecoverCommand.exitCode(repaired, /* hasAllTables= */ false))
        .hasMessageContaining("the file of a table");
  }
}
