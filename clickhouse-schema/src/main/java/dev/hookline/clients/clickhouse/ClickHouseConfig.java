package dev.hookline.clients.clickhouse;

import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * How a server process connects to ClickHouse.
 *
 * @param url the URL of the HTTP interface
 * @param database the database with Hookline's tables
 * @param auditorPassword needed only by a process that reads payloads
 * @param writerPassword needed only by a process that writes
 * @param queryTimeout how long one query of {@link #analyst()} or {@link #auditor()} may take
 */
public record ClickHouseConfig(
    @Setting(example = "http://127.0.0.1:8123") URI url,
    @Setting(DEFAULT_DATABASE) String database,
    Secret analystPassword,
    Optional<Secret> auditorPassword,
    Optional<Secret> writerPassword,
    @Setting(value = "10s", min = "1s", max = "1min") Duration queryTimeout) {

  public static final String DEFAULT_DATABASE = "hookline";

  /** The ClickHouse user with which the worker and the commands write. */
  public static final String WRITER = "hookline_writer";

  /** The read-only ClickHouse user who may read webhook payloads. */
  public static final String AUDITOR = "hookline_auditor";

  /** The read-only ClickHouse user who may not read webhook payloads. */
  public static final String ANALYST = "hookline_analyst";

  /** Creates a read-only client that may not read webhook payloads. */
  public ClickHouseClient analyst() {
    return new ClickHouseClient(url, ANALYST, analystPassword.reveal(), database, queryTimeout);
  }

  /**
   * Creates a read-only client that may read webhook payloads. Returns {@link #analyst()} instead
   * if {@code auditorPassword} is not set.
   */
  public ClickHouseClient auditor() {
    return auditorPassword
        .map(
            password ->
                new ClickHouseClient(url, AUDITOR, password.reveal(), database, queryTimeout))
        .orElseGet(this::analyst);
  }

  /** Creates a client that may write; empty if {@code writerPassword} is not set. */
  public Optional<ClickHouseClient> writer() {
    return writerPassword.map(
        password ->
            new ClickHouseClient(url, WRITER, password.reveal(), database).withServerTimeout());
  }
}
