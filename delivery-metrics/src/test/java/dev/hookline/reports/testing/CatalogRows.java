package dev.hookline.reports.testing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;

/** Stores the first catalog of an organisation, without the checks of {@code catalog apply}. */
public final class CatalogRows {

  /** People and teams for the simulated organisation. */
  public static final String SIMULATED =
      """
      {"people": {"ada": ["github:ada", "jira:ada"],
                  "barbara": ["github:barbara", "jira:barbara"],
                  "clara": ["github:clara", "jira:clara"]},
       "teams": {"search": ["barbara"], "shop": ["ada", "clara"]}}
      """;

  private CatalogRows() {}

  public static void insert(ClickHouseClient writer, String org, String json) {
    Sql insert =
        Sql.of(
            "INSERT INTO catalogs (org, document, version) SELECT {org:String}, {json:String}, 1");
    writer.execute(insert.bind("org", org).bind("json", json));
  }

  /** Stores nothing if the catalog is missing or empty. */
  public static void insert(ClickHouseClient writer, String org, JsonNode catalog) {
    if (catalog.isObject()) {
      insert(writer, org, catalog.toString());
    }
  }
}
