package dev.hookline.chaos.stack;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.launch.JavaServer;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.ProcessService;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.KeeperException;
import org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.ZooKeeper;
import org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.server.ZooKeeperServerMain;

/**
 * A single ZooKeeper server that runs from Flink's jars on its own simulated host, and elects the
 * leading JobManager.
 */
final class ZooKeeperServer extends ProcessService {

  static final String NAME = "zookeeper";

  private static final int PORT = 2181;
  private static final int SESSION_TIMEOUT_MILLIS = 30_000;
  private static final String LEADER = "/flink/default/leader/dispatcher/connection_info";

  private final JavaServer jvm;
  private final String address;

  private ZooKeeperServer(Path flinkLib, DataDirectory directory) {
    super(NAME, directory.host(NAME).address() + ":" + PORT, directory.log(NAME));
    this.jvm = new JavaServer(NAME, flinkLib, directory, directory.data(NAME));
    this.address = directory.host(NAME).address();
  }

  static ZooKeeperServer start(Path flinkLib, DataDirectory directory) {
    ZooKeeperServer server = new ZooKeeperServer(flinkLib, directory);
    server.begin();
    return server;
  }

  /** Returns whether the leading JobManager has this address. */
  boolean isLeader(String jobManagerAddress) throws IOException, InterruptedException {
    ZooKeeper client = new ZooKeeper(endpoint(), SESSION_TIMEOUT_MILLIS, event -> {});
    try {
      byte[] leader = client.getData(LEADER, false, null);
      return leader != null
          && new String(leader, ISO_8859_1).contains("@" + jobManagerAddress + ":");
    } catch (KeeperException e) {
      throw new IOException("cannot read the leader from ZooKeeper: " + e.getMessage(), e);
    } finally {
      client.close();
    }
  }

  void restartEmpty() throws IOException {
    kill();
    FileTree.delete(jvm.home().resolve("data"));
    restart();
  }

  @Override
  protected ChildProcess launch() {
    return jvm.start(
        List.of("-Xmx64m", "-Dzookeeper.admin.enableServer=false"),
        ZooKeeperServerMain.class.getName(),
        List.of(Integer.toString(PORT), jvm.home().resolve("data").toString()),
        Map.of());
  }

  @Override
  protected void awaitReady(ChildProcess started) {
    started.awaitReady("a connection to " + endpoint(), this::accepts, START_TIMEOUT);
  }

  private boolean accepts() {
    try (Socket socket = new Socket(address, PORT)) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }
}
