package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class QueryParametersIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @Test
  void theServerReceivesEveryCharacterUnchanged() throws Exception {
    String text = "it's a \\ \\N \t \n , ] & + % ü {x:String}";
    TableSchema schema = TableSchema.of(Column.of("id", "String"));
    try (TestServer server = new TestServer(STACK.clickHouse());
        ServerConnection connection = server.connection(server.target("unused", schema, ""))) {
      GenericRecord row =
          connection
              .query(
                  "SELECT {text:String} AS text, {list:Array(String)} AS list",
                  Map.of("text", text, "list", List.of(text, "")))
              .get(0);

      assertThat(row.getString("text")).isEqualTo(text);
      assertThat(row.<String>getList("list")).containsExactly(text, "");
    }
  }
}
