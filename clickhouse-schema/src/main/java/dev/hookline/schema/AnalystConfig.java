package dev.hookline.schema;

import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import java.net.URI;
import java.time.Duration;

/**
 * Connection settings for read-only access to ClickHouse.
 *
 * @param url of the HTTP interface
 * @param database with Hookline's tables
 * @param analystPassword of {@code hookline_analyst}
 * @param queryTimeout max time of one query
 */
public record AnalystConfig(
    @Setting(example = "http://127.0.0.1:8123") URI url,
    @Setting(MigrationSettings.DEFAULT_DATABASE) String database,
    Secret analystPassword,
    @Setting(value = "10s", min = "1s", max = "1min") Duration queryTimeout) {

  /** Creates a client. The caller closes it. */
  public AnalystClient client() {
    return new AnalystClient(url, database, analystPassword, queryTimeout);
  }
}
