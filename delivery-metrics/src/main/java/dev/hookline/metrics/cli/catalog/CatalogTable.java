package dev.hookline.metrics.cli.catalog;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.reports.setup.CatalogDocument;

/** Reads and writes the {@code catalogs} table. Writing needs ClickHouse's writer user. */
public final class CatalogTable {
  /**
   * A catalog and its version. If none was ever applied, the catalog is empty and the version is 0.
   */
  public record Stored(CatalogDocument document, long version) {}

  private final Installation installation;

  public CatalogTable(Installation installation) {
    this.installation = installation;
  }

  public Stored read(String org) {
    Sql query = Sql.of("SELECT document, version FROM catalogs FINAL WHERE org = {org:String}");
    JsonNode row = installation.analyst().query(query.bind("org", org)).at("/data/0");
    return new Stored(
        CatalogDocument.read(org, row.path("document").asText("{}")), row.path("version").asLong());
  }

  /**
   * Replaces the catalog that {@link #read} returned.
   *
   * @throws dev.hookline.clients.HooklineException if the writer's password is not set
   */
  public void replace(Stored current, CatalogDocument document) {
    // By its time, the deletion of an organisation tells an old catalog from a later one.
    long now =
        installation
            .requireWriter()
            .one(Sql.of("SELECT toUnixTimestamp64Milli(now64(3))"), Long.class);
    // A catalog may exceed the size limit of a query parameter, so it is sent as a row.
    ObjectNode row =
        JsonNodeFactory.instance
            .objectNode()
            .put("org", document.organisation())
            .put("document", document.json().toString())
            .put("version", Math.max(current.version() + 1, now));
    installation.requireWriter().insert("catalogs", "JSONEachRow", row.toString().getBytes(UTF_8));
  }
}
