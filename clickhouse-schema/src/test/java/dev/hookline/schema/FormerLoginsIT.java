package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The accounts keep each login, and {@code v_accounts} matches the catalog with them. */
class FormerLoginsIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @Test
  void theCatalogMatchesAFormerLoginUnlessAnotherAccountHasIt() {
    try (TestDatabase database = TestDatabase.migrated(STACK.clickHouse())) {
      database.run(
          """
          INSERT INTO DB.accounts (org, source, kind, account_id, login, version, key_login)
          SELECT 'acme', 'github', 'human', *, c2 FROM VALUES(
              ('1', 'Ada', 1), ('1', 'ada-l', 2), ('2', 'kim', 5), ('2', 'kim-old', 6), ('3', 'Kim', 4),
              ('4', 'deployer', 1), ('4', 'shipper', 2), ('5', 'zoe', 1), ('5', 'zoe-q', 2))""");
      database.run(
          """
          INSERT INTO DB.catalogs (org, document) VALUES ('acme', '{"bots": ["deployer"], "people":
              {"Ada": ["github:ada"], "Kim": ["github:kim"], "Old": ["github:zoe"], "Zoe": ["github:5"]}}')""");

      assertThat(database.rows("SELECT login, kind, person FROM DB.v_accounts ORDER BY account_id"))
          .containsExactly(
              "ada-l human Ada",
              "kim-old human github:2",
              "Kim human Kim",
              "shipper bot github:4",
              "zoe-q human Zoe");
    }
  }

  @Test
  void theUpgradeFindsTheFormerLoginsInEventsWithoutPayloads() {
    List<Migration> all = Migration.all();
    List<Migration> earlier =
        all.stream().takeWhile(file -> !file.name().equals("former_logins")).toList();
    try (TestDatabase database = new TestDatabase(STACK.clickHouse())) {
      database.migrate(earlier.stream().filter(file -> !file.needsUsers()).toList());
      database.run(
          """
          INSERT INTO DB.normalized_events (org, source, actor_id, actor_kind, event_id, actor_login, payload_time)
          SELECT 'acme', 'github', '1', 'human', * FROM VALUES(('a', 'ada', '2026-01-01'), ('b', 'ada-l', '2026-02-01'))""");
      database.run(
          """
          INSERT INTO DB.accounts (org, source, account_id, kind, event_id, login, version)
          VALUES ('acme', 'github', '1', 'human', 'b', 'ada-l', bitShiftLeft(1769904000000, 20) + 7)""");

      // Each statement must be able to run twice.
      for (int run = 0; run < 2; run++) {
        all.get(earlier.size())
            .statements()
            .forEach(statement -> database.run(statement.replace("${database}", "DB")));
      }

      assertThat(
              database.rows(
                  "SELECT login, event_id, version % 8 FROM DB.accounts FINAL WHERE key_login = login ORDER BY version"))
          .containsExactly("ada a 0", "ada-l b 7");
    }
  }
}
