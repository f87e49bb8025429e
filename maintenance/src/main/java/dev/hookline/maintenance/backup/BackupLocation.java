package dev.hookline.maintenance.backup;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.config.Secret;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds and runs the SQL by which ClickHouse accesses the folder or bucket with the backups. Paths
 * and credentials are written as SQL literals, because a query parameter would put a secret into
 * the request's URL.
 */
final class BackupLocation {

  /** The timeout of a statement that copies data. */
  static final Duration COPY_TIMEOUT = Duration.ofHours(12);

  private final ClickHouseClient writer;
  private final String root;
  private final List<String> credentials;

  BackupLocation(ClickHouseClient writer, BackupConfig config) {
    this.writer = writer;
    this.root =
        config
            .to()
            .orElseThrow(
                () ->
                    HooklineException.error(
                        "backup.to is not set: name a folder or an S3 URL in HOOKLINE_BACKUP_TO"))
            .replaceAll("/+$", "");
    this.credentials =
        Stream.concat(config.accessKeyId().stream(), config.secretAccessKey().stream())
            .map(Secret::reveal)
            .toList();
  }

  String root() {
    return root;
  }

  /**
   * Returns the SQL that follows {@code TO} in a {@code BACKUP}, or {@code FROM} in a {@code
   * RESTORE}. It ends with a {@code SETTINGS} clause, to which the caller may append.
   */
  String clause(Backup backup) {
    String clause = clause(backup.path());
    if (backup.isFull()) {
      return clause;
    }
    // base_backup gets no credentials, because ClickHouse writes its value into the backup.
    return isFolder() || credentials.isEmpty()
        ? clause + ", base_backup = " + engine(backup.full().path())
        : clause
            + ", base_backup = S3(%s), use_same_s3_credentials_for_base_backup = 1"
                .formatted(Literals.of(root + "/" + backup.full().path()));
  }

  /** Like {@link #clause(Backup)}, for a backup without a base at a path below the root. */
  String clause(String path) {
    return engine(path) + " SETTINGS async = 0";
  }

  /** Returns the name of the database from which the backup at a path was made. */
  String databaseOf(String path) {
    String name = "SELECT decodeURLComponent(extract(raw_blob, '<name>metadata/([^/<]+)/')) FROM ";
    return read(name + files(path + "/.backup", "RawBLOB")).getFirst();
  }

  /** Returns a table function that reads the files that match a glob. */
  String files(String glob, String format) {
    return "%s(%s, '%s')".formatted(isFolder() ? "file" : "s3", arguments(glob), format);
  }

  /** Runs a statement, and returns the lines of its result. Credentials are masked in errors. */
  List<String> read(String sql) {
    return run(writer, sql);
  }

  /**
   * Runs a {@code BACKUP} or {@code RESTORE} statement, with {@link #COPY_TIMEOUT} as its timeout.
   */
  void copy(String sql) {
    run(writer.withTimeout(COPY_TIMEOUT), sql);
  }

  private List<String> run(ClickHouseClient client, String sql) {
    try {
      return withAccess(client).text(sql, "TSVRaw").lines().toList();
    } catch (ClickHouseException e) {
      // The error may quote the statement with its credentials, so the message is masked and the
      // cause is dropped.
      String message = String.valueOf(e.getMessage());
      for (String secret : credentials) {
        message = message.replace(Literals.of(secret), "'****'").replace(secret, "****");
      }
      if (e.code() == ClickHouseException.ACCESS_DENIED) {
        message += "; see docs/operate/backup.md#where-backups-go";
      }
      throw HooklineException.error("backups in " + root + ": " + message);
    }
  }

  /**
   * Since 26.7, a server uses its own role only if the query asks for it. A profile may forbid
   * that, and a key in the server's configuration then still works.
   */
  private ClickHouseClient withAccess(ClickHouseClient client) {
    return isFolder() || !credentials.isEmpty()
        ? client
        : client.plusSettingIfAllowed("s3_allow_server_credentials_in_user_queries", "1");
  }

  private String engine(String path) {
    return (isFolder() ? "File(" : "S3(") + arguments(path) + ")";
  }

  private String arguments(String path) {
    return Stream.concat(Stream.of(root + "/" + path), credentials.stream())
        .limit(isFolder() ? 1 : 3)
        .map(Literals::of)
        .collect(Collectors.joining(", "));
  }

  boolean isFolder() {
    return root.startsWith("/");
  }
}
