package dev.hookline.panels;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.Set;
import java.util.TreeSet;

/** Looks up the organisations that have events, and the sources of those events. */
public final class OrganisationReader {
  private final ClickHouseClient clickhouse;

  /** Creates a reader. The client may be that of the read-only analyst user. */
  public OrganisationReader(ClickHouseClient clickhouse) {
    this.clickhouse = clickhouse;
  }

  /** Returns the organisations that have an event. */
  public Set<String> withEvents() {
    // Some events name no account and no repository, such as a ping or an incident.
    return names(
        Sql.of(
            """
        SELECT DISTINCT org FROM events_by_hour
        UNION DISTINCT SELECT DISTINCT org FROM accounts
        UNION DISTINCT SELECT DISTINCT org FROM repositories
        UNION DISTINCT SELECT DISTINCT org FROM deployment_reports
        """));
  }

  /** Returns the sources that have an event. */
  public Set<String> sources(String org) {
    return names(
        Sql.of("SELECT DISTINCT source FROM events_by_hour WHERE org = {org:String}")
            .bind("org", org));
  }

  /**
   * Returns the only organisation that has events, which is the default of the {@code org}
   * parameter.
   *
   * @throws ParameterException if there is not exactly one
   */
  public String only() {
    Set<String> known = withEvents();
    if (known.size() != 1) {
      throw new ParameterException(
          known.isEmpty()
              ? "org has no default, as there are no events yet; docs/connect/providers.md shows how"
                  + " to send them"
              : "org is missing; choose one of " + String.join(", ", known));
    }
    return known.iterator().next();
  }

  private Set<String> names(Sql query) {
    return new TreeSet<>(clickhouse.strings(query));
  }
}
