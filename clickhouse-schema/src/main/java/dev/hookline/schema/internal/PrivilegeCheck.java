package dev.hookline.schema.internal;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationException;
import dev.hookline.schema.MigrationSettings;
import java.util.ArrayList;
import java.util.List;

/** Lets a user without all privileges run the migrations. */
public final class PrivilegeCheck {

  /** The system tables that Hookline reads. */
  private static final List<String> SYSTEM_TABLES =
      List.of(
          "backups",
          "clusters",
          "columns",
          "databases",
          "merge_tree_settings",
          "merges",
          "mutations",
          "parts",
          "processes",
          "replicas",
          "replicated_merge_tree_settings",
          "settings",
          "tables",
          "view_refreshes");

  private PrivilegeCheck() {}

  /**
   * Returns a GRANT statement for each privilege that the first migration needs, and the user
   * lacks.
   */
  public static List<String> missing(MigrationClient client, MigrationSettings settings) {
    List<String> toUse =
        new ArrayList<>(List.of("CREATE USER ON hookline_*", "SET DEFINER ON hookline_auditor"));
    if (!settings.cluster().isEmpty()) {
      toUse.addAll(List.of("CLUSTER ON *.*", "ALTER USER ON hookline_*"));
    }
    // Every user has these, unless the server sets table_engines_require_grant.
    String engine =
        settings.cluster().isEmpty() ? "TABLE ENGINE ON " : "TABLE ENGINE ON Replicated";
    toUse.addAll(List.of(engine + "MergeTree", engine + "ReplacingMergeTree"));
    List<String> toGrant = new ArrayList<>();
    toGrant.add(
        "SELECT, INSERT, ALTER, CREATE, DROP, TRUNCATE, OPTIMIZE, SHOW, BACKUP ON "
            + settings.database()
            + ".*");
    toGrant.add("CREATE TEMPORARY TABLE ON *.*");
    SYSTEM_TABLES.forEach(table -> toGrant.add("SELECT ON system." + table));

    List<String> grants = new ArrayList<>();
    for (String privilege : toUse) {
      if (client
          .query(Sql.of("CHECK GRANT " + privilege), Integer.class, "checking the grants")
          .contains(0)) {
        grants.add("GRANT %s TO `%s`;".formatted(privilege, settings.user()));
      }
    }
    for (String privilege : toGrant) {
      try {
        // CHECK GRANT cannot ask for the grant option. A grant to nobody needs it, and does
        // nothing.
        client.query(
            Sql.of("GRANT " + privilege + " TO NONE"), Object.class, "checking the grants");
      } catch (MigrationException e) {
        if (!e.isAccessDenied()) {
          throw e;
        }
        grants.add("GRANT %s TO `%s` WITH GRANT OPTION;".formatted(privilege, settings.user()));
      }
    }
    return grants;
  }
}
