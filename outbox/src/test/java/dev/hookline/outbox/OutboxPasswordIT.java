package dev.hookline.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.postgres.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the local stack's PostgreSQL applies the configured password at every start. */
class OutboxPasswordIT {
  @TempDir Path home;

  @Test
  void aNewPasswordReplacesTheOldOneAlsoAfterAKill() throws SQLException {
    DataDirectory directory = new DataDirectory(home);
    try (PostgresServer first = PostgresServer.start(directory, 0, "old", line -> {})) {
      assertThat(logIn(first, "old")).isTrue();
      first.kill();
    }
    String password = "it's \\ $new";
    try (PostgresServer second = PostgresServer.start(directory, 0, password, line -> {})) {
      assertThat(logIn(second, password)).isTrue();
      assertThatThrownBy(() -> logIn(second, "old"))
          .hasMessageContaining("password authentication failed");
    }
  }

  private static boolean logIn(PostgresServer server, String password) throws SQLException {
    try (Connection connection =
        DriverManager.getConnection("jdbc:" + server.endpoint(), "hookline", password)) {
      return connection.isValid(120);
    }
  }
}
