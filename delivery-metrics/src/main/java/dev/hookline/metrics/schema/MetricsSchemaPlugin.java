package dev.hookline.metrics.schema;

import dev.hookline.schema.SchemaPlugin;
import java.util.Set;

/** Adds the tables for catalogs, facts and findings, and their views, to the ClickHouse schema. */
public final class MetricsSchemaPlugin implements SchemaPlugin {

  @Override
  public String name() {
    return "metrics";
  }

  @Override
  public boolean isComputed(String table) {
    return table.startsWith("fact_");
  }

  @Override
  public Set<String> identityColumns() {
    return Set.of("scope");
  }

  @Override
  public String vocabularyQuery() {
    return "SELECT DISTINCT team FROM fact_teams UNION ALL SELECT DISTINCT service FROM fact_services";
  }

  /**
   * Returns the query for the people in all stored versions of the catalogs, because an older
   * version may contain a person's former name.
   */
  @Override
  public String peopleQuery() {
    return """
        SELECT person.1 AS name, person.2 AS accounts, 'catalog' AS origin
        FROM catalogs ARRAY JOIN JSONExtractKeysAndValues(document, 'people', 'Array(String)') AS person""";
  }
}
