package dev.hookline.testsupport.junit;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Starts two embedded ClickHouse servers for a test class. They cannot reach each other, but both
 * have the same {@code HOOKLINE_WRITER_PASSWORD} and define these clusters:
 *
 * <ul>
 *   <li>{@code two}, with one server as each shard
 *   <li>{@code weighted}, whose shards have the weights 3 and 4
 *   <li>{@code one}, with the second server alone
 *   <li>{@code mirrored}, with both servers as replicas of one shard
 * </ul>
 */
public final class TwoShards implements BeforeAllCallback, AfterAllCallback {

  private static final String CONFIG =
      """
      <clickhouse>
        <tcp_port>%d</tcp_port>
        <macros><cluster>two</cluster></macros>
        <remote_servers>
          <two><shard>%2$s</shard><shard>%3$s</shard></two>
          <weighted><shard><weight>3</weight>%2$s</shard><shard><weight>4</weight>%3$s</shard></weighted>
          <one><shard>%3$s</shard></one>
          <mirrored><shard>%2$s%3$s</shard></mirrored>
        </remote_servers>
      </clickhouse>""";

  private static final String REPLICA = "<replica><host>127.0.0.1</host><port>%d</port></replica>";

  private final List<EmbeddedClickHouse> engines = new ArrayList<>();
  private Path directory;

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    directory = Files.createTempDirectory("shards");
    Map<String, String> passwords =
        Map.of("HOOKLINE_WRITER_PASSWORD", UUID.randomUUID().toString());
    List<Integer> ports = List.of(1, 2); // nothing listens, but each engine recognises its own
    for (int port : ports) {
      Path home = directory.resolve("shard-" + port);
      Files.writeString(
          Files.createDirectories(home.resolve("conf/config.d")).resolve("clusters.xml"),
          CONFIG.formatted(port, REPLICA.formatted(ports.get(0)), REPLICA.formatted(ports.get(1))));
      Password.prepareAll(new DataDirectory(home), passwords);
      engines.add(EmbeddedClickHouse.startForTests(home));
    }
  }

  /** Returns the ClickHouse server with index 0 or 1. A test that kills it must restart it. */
  public EmbeddedClickHouse engine(int index) {
    return engines.get(index);
  }

  /** Returns the URLs of both shards, in the format of the sink's endpoint setting. */
  public String urls() {
    return engine(0).httpUrl() + ";" + engine(1).httpUrl();
  }

  /** Returns a temporary directory that is deleted after the test class. */
  public Path directory() {
    return directory;
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    engines.forEach(EmbeddedClickHouse::close);
    engines.clear();
    FileTree.delete(directory);
  }
}
