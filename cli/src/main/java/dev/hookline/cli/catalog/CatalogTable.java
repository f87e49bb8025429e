package dev.hookline.cli.catalog;

import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.schema.MigrationSettings;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Properties;

/** Reads and writes the stored catalogs through JDBC. Only the writer may change them. */
public record CatalogTable(Installation installation) {

  /**
   * A catalog and its version.
   *
   * @param document empty if none was ever applied
   * @param version 0 if none was ever applied
   */
  public record Stored(CatalogDocument document, long version) {}

  /**
   * Reads an organisation's catalog.
   *
   * @throws HooklineException if ClickHouse does not respond
   */
  public Stored read(String org) {
    Installation.ClickHouse clickhouse = installation.clickhouse();
    try (Connection connection =
            connect(MigrationSettings.ANALYST, clickhouse.analystPassword().reveal());
        PreparedStatement select =
            connection.prepareStatement(
                "SELECT document, version FROM catalogs FINAL WHERE org = ?")) {
      select.setString(1, org);
      try (ResultSet row = select.executeQuery()) {
        return row.next()
            ? new Stored(CatalogDocument.read(org, row.getString(1)), row.getLong(2))
            : new Stored(CatalogDocument.read(org, "{}"), 0);
      }
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /**
   * Replaces an organisation's catalog.
   *
   * @param before what {@link #read} returned
   * @throws HooklineException if the writer's password is not set, or the insert fails
   */
  public void replace(Stored before, CatalogDocument document) {
    String password = installation.requireWriterPassword().reveal();
    try (Connection connection = connect(MigrationSettings.WRITER, password);
        PreparedStatement insert =
            connection.prepareStatement(
                "INSERT INTO catalogs (org, document, version) VALUES (?, ?, ?)")) {
      insert.setString(1, document.organisation());
      insert.setString(2, document.json().toString());
      insert.setLong(3, before.version() + 1);
      insert.executeUpdate();
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private Connection connect(String user, String password) throws SQLException {
    Properties properties = new Properties();
    properties.setProperty("user", user);
    properties.setProperty("password", password);
    return DriverManager.getConnection(
        "jdbc:clickhouse:"
            + installation.clickhouse().url()
            + "/"
            + installation.clickhouse().database(),
        properties);
  }

  private HooklineException failure(SQLException e) {
    return HooklineException.error(
        "ClickHouse at " + installation.clickhouse().url() + ": " + e.getMessage(), e);
  }
}
