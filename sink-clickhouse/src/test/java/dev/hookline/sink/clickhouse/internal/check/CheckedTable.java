package dev.hookline.sink.clickhouse.internal.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.RetryPolicy;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.util.List;

/** Runs the check for a table in the real engine. */
record CheckedTable(TestServer server, TargetTable target, DeliveryMode mode) {

  /** Passes, or throws what the sink would throw. */
  void check() throws IOException, InterruptedException {
    try (ServerConnection connection = server.connection(target)) {
      check(connection).run();
    }
  }

  TargetCheck check(ServerConnection connection) {
    return new TargetCheck(connection, target, mode, RetryPolicy.DEFAULT);
  }

  /** The problems that the check finds; at least one. */
  List<String> problems() {
    TargetValidationException rejected =
        catchThrowableOfType(TargetValidationException.class, this::check);
    assertThat(rejected).as("the check rejects %s", target).isNotNull();
    return rejected.problems();
  }

  /** Runs the ALTER statement that the error message suggests. */
  static void fix(TestServer server, String problem) {
    assertThat(problem).contains("ALTER TABLE ");
    server.run(problem.substring(problem.indexOf("ALTER TABLE ")));
  }
}
