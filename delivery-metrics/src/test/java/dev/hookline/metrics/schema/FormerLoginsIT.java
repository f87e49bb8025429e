package dev.hookline.metrics.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that an account's former logins are kept, and that {@code v_accounts} matches the catalog
 * against them.
 */
class FormerLoginsIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @Test
  void theCatalogMatchesAFormerLoginUnlessAnotherAccountHasIt() {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    database.run(
        """
        INSERT INTO accounts (org, source, kind, account_id, login, version, key_login)
        SELECT 'acme', 'github', 'human', *, c2 FROM VALUES(
            ('1', 'Ada', 1), ('1', 'ada-l', 2), ('2', 'kim', 5), ('2', 'kim-old', 6), ('3', 'Kim', 4),
            ('4', 'deployer', 1), ('4', 'shipper', 2), ('5', 'zoe', 1), ('5', 'zoe-q', 2))""");
    database.run(
        """
        INSERT INTO catalogs (org, document) VALUES ('acme', '{"bots": ["deployer"], "people":
            {"Ada": ["github:ada"], "Kim": ["github:kim"], "Old": ["github:zoe"], "Zoe": ["github:5"]}}')""");

    assertThat(database.rows("SELECT login, kind, person FROM v_accounts ORDER BY account_id"))
        .containsExactly(
            "ada-l human Ada",
            "kim-old human github:2",
            "Kim human Kim",
            "shipper bot github:4",
            "zoe-q human Zoe");
  }

  @Test
  void anIssueHasTheNewestLoginOfItsAssignee() {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    database.run(
        """
        INSERT INTO accounts (org, source, account_id, login, version, key_login)
        SELECT *, c4 FROM VALUES(('acme', 'github', '1', 'ada', 1), ('acme', 'github', '1', 'ada-l', 2),
            ('acme', 'gitlab', '2', 'kim', 1), ('other', 'github', '2', 'zoe', 1))""");
    database.run(
        """
        INSERT INTO fact_issues (org, source, row_id, id, assignee_id)
        SELECT 'acme', 'github', c1, c1, c2 FROM VALUES((1, '1'), (2, '2'), (3, NULL))""");

    assertThat(database.rows("SELECT assignee_login FROM v_issues ORDER BY id"))
        .containsExactly("ada-l", "NULL", "NULL");
  }
}
