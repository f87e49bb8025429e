package dev.hookline.clients.clickhouse;

import java.time.Duration;
import java.util.Optional;

/** Warns of a server that is newer than Hookline, because ClickHouse changes defaults monthly. */
public final class ClickHouseVersion {

  /** The newest release series that Hookline has been checked against. Compose uses it. */
  public static final String NEWEST = "26.8";

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final Sql NEWER =
      Sql.of(
              """
              WITH text -> arrayMap(n -> toUInt32OrZero(n), arraySlice(splitByChar('.', text), 1, 2)) AS series
              SELECT version() WHERE series(version()) > series({newest:String})""")
          .bind("newest", NEWEST);

  private static final String WARNING =
      "ClickHouse %s is newer than the versions that this release of Hookline was tested with; use %s, or see docs/install/clickhouse.md";

  private ClickHouseVersion() {}

  /** Returns a warning that names the server's version, unless that is at most {@link #NEWEST}. */
  public static Optional<String> warning(ClickHouseClient client) {
    try {
      return client.withTimeout(TIMEOUT).strings(NEWER).stream()
          .findFirst()
          .map(found -> WARNING.formatted(found, NEWEST));
    } catch (ClickHouseException e) {
      return Optional.empty(); // the caller's other queries report an outage
    }
  }
}
