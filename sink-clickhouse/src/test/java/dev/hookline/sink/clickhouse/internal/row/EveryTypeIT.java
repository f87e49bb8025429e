package dev.hookline.sink.clickhouse.internal.row;

import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.nio.file.Path;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;

class EveryTypeIT extends EveryTypeContract {
  private static EmbeddedClickHouse engine;

  @BeforeContainer
  static void start() {
    Path directory =
        Path.of(
            System.getProperty("java.io.tmpdir"), "every-type-" + ProcessHandle.current().pid());
    engine = EmbeddedClickHouse.startForTests(directory);
    connect(engine);
  }

  @AfterContainer
  static void stop() {
    disconnect();
    engine.close();
  }
}
