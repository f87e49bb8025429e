package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the SQL of the sink's README, and compares the documented options with the code. */
class SqlDocIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder().setNumberSlotsPerTaskManager(2).build());

  private static final Path ROOT = Checkout.root();

  @ParameterizedTest
  @ValueSource(strings = {"streaming", "batch"})
  void theReadmeCountsEveryClickOnce(String runtimeMode) throws Exception {
    try (SqlSession session = new SqlSession(STACK.clickHouse(), runtimeMode)) {
      statements(1).forEach(session::clickHouse);
      for (String statement : statements(0)) {
        // Only Flink's SQL client knows SET.
        Matcher set = Pattern.compile("SET '(.*)' = '(.*)'").matcher(statement);
        if (set.matches()) {
          session.flink().getConfig().set(set.group(1), set.group(2));
        } else {
          session.run(statement.replaceFirst("'url' = .*'password' = ''", session.serverOptions()));
        }
      }

      assertThat(session.clickHouse(statements(2).get(0))).containsExactly("20000");
    }
  }

  @Test
  void documentsEveryOption() throws IOException {
    ClickHouseTableFactory factory = new ClickHouseTableFactory();
    String page = Files.readString(ROOT.resolve("sink-clickhouse/docs/sql-reference.md"));

    assertThat(
            Pattern.compile("(?m)^\\| `([a-z.-]+?)(\\.\\*)?` \\|")
                .matcher(page)
                .results()
                .map(row -> row.group(1)))
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(factory.requiredOptions().stream(), factory.optionalOptions().stream())
                .map(ConfigOption::key)
                .toList());
  }

  private static List<String> statements(int codeBlock) throws IOException {
    String page = Files.readString(ROOT.resolve("sink-clickhouse/README.md"));
    String sql =
        Pattern.compile("(?s)```sql\n(.*?)```")
            .matcher(page)
            .results()
            .toList()
            .get(codeBlock)
            .group(1);
    return Pattern.compile(";.*\n").splitAsStream(sql).toList();
  }
}
