package dev.hookline.standalone.servers.clickhouse;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The access that the sandboxed ClickHouse engine needs for backups, which is either one directory
 * or the TCP port of an S3 endpoint.
 *
 * @param location an absolute directory, or an http(s) URL
 */
record BackupAccess(String location) {
  /** The system files that name resolution and TLS need for a connection to S3. */
  private static final List<String> NETWORK_PATHS =
      List.of(
          "/etc/resolv.conf",
          "/etc/nsswitch.conf",
          "/etc/ssl",
          "/etc/pki",
          "/usr/share/ca-certificates");

  Optional<Path> folder() {
    return location.startsWith("/") ? Optional.of(Path.of(location)) : Optional.empty();
  }

  OptionalInt port() {
    if (folder().isPresent()) {
      return OptionalInt.empty();
    }
    URI url = URI.create(location);
    int standard = "https".equals(url.getScheme()) ? 443 : 80;
    return OptionalInt.of(url.getPort() < 0 ? standard : url.getPort());
  }

  List<String> readablePaths() {
    return folder().isPresent() ? List.of() : NETWORK_PATHS;
  }

  /**
   * Rewrites the SQL that defines ClickHouse's users, reducing the {@code FILE} and {@code S3}
   * grants to the read access that listing backups needs. This is necessary because the embedded
   * engine, unlike a server, does not confine {@code file()} to one directory.
   */
  String restrictGrants(String users) {
    return users.replaceAll(
        "GRANT (FILE, S3|FILE|S3) ON \\*\\.\\*",
        folder().isPresent() ? "GRANT READ ON FILE" : "GRANT READ ON S3");
  }

  /** Returns the content of the {@code backups} element in config.xml. */
  String xml() {
    return folder()
        .map(folder -> folder.toString().replace("&", "&amp;").replace("<", "&lt;"))
        .map(folder -> "<allowed_path>" + folder + "</allowed_path>")
        .orElse("");
  }
}
