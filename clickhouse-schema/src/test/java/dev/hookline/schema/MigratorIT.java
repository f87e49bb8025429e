package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.schema.internal.MigrationClient;
import dev.hookline.schema.internal.PrivilegeCheck;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MigratorIT extends MigratorContract {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @Override
  protected ClickHouseServer clickHouse() {
    return STACK.clickHouse();
  }

  @Override
  protected boolean hasUsers() {
    return false;
  }

  @Test
  void theUsersAreSkippedAndNotRecordedOnAServerWithoutUsers() {
    for (int run = 0; run < 2; run++) {
      database().migrate(Schema.pipeline().migrations().subList(0, 4));
    }
    assertThat(recorded()).hasSize(2).noneMatch(line -> line.contains("users"));
  }

  @Test
  void aSkippedMigrationMayBeFollowedByAppliedOnes() {
    Migration users = Migration.of("V102__u.sql", "-- hookline: needs users\nSELECT 1;");
    Migration third = Migration.of("V103__a.sql", TABLE.sql());
    assertThat(database().migrate(List.of(LOG, users, third)).applied()).contains("V103__a.sql");
    assertThat(database().migrate(List.of(LOG, users, third)).applied()).isEmpty();
  }

  @Test
  void anOptionalMigrationThatTheUserMayNotApplyIsReportedAndNotRecorded() {
    String alter = "ALTER USER hookline_job MODIFY SETTINGS use_query_condition_cache = 0 CONST";
    MigrationSettings restricted =
        MigrationSettings.of(
                database().settings().endpoint(),
                "hookline_migration",
                STACK.clickHouse().passwordOf(Password.MIGRATION),
                "p")
            .withDatabase(database().settings().database());
    Migration optional = Migration.of("V102__u.sql", "-- hookline: optional\n" + alter);
    Migration required = Migration.of("V102__u.sql", alter);

    MigrationReport report =
        ScratchDatabase.migrator(restricted, List.of(LOG, optional), List.of()).migrate();

    assertThat(report.denied()).singleElement().asString().endsWith(alter);
    assertThat(recorded()).hasSize(1);
    assertThatThrownBy(
            () -> ScratchDatabase.migrator(restricted, List.of(LOG, required), List.of()).migrate())
        .hasMessageContaining("ACCESS_DENIED");

    Migration dependent = Migration.of("V103__u.sql", "-- hookline: optional\nSELECT missing");
    assertThat(
            ScratchDatabase.migrator(restricted, List.of(LOG, optional, dependent), List.of())
                .migrate()
                .denied())
        .as("a later file may need what was denied")
        .hasSize(2);
  }

  @Test
  void eachMissingPrivilegeIsReportedAsAStatement() {
    MigrationSettings restricted =
        MigrationSettings.of(
            database().settings().endpoint(),
            "hookline_migration",
            STACK.clickHouse().passwordOf(Password.MIGRATION),
            "p");

    assertThat(PrivilegeCheck.missing(new MigrationClient(restricted), restricted))
        .contains(
            "GRANT CREATE USER ON hookline_* TO `hookline_migration`;",
            "GRANT SELECT ON system.parts TO `hookline_migration` WITH GRANT OPTION;")
        .noneMatch(grant -> grant.contains("SET DEFINER"));
  }
}
