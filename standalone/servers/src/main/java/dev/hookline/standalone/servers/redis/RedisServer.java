package dev.hookline.standalone.servers.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Host;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.Template;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Executables;
import dev.hookline.standalone.servers.process.ProcessService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A Redis server without persistence: {@link #kill()} and {@link #restart()} lose all keys. When
 * its memory is full, it evicts the least recently used keys.
 */
public final class RedisServer extends ProcessService {
  private static final int PING_TIMEOUT_MILLIS = 1_000;

  private final DataDirectory directory;
  private final RedisProgram program;
  private final int port;
  private final Path config;
  private final boolean hasPassword;

  private RedisServer(DataDirectory directory, int port, RedisProgram program, String password) {
    super(
        "redis",
        "redis://" + directory.host("redis").address() + ":" + port,
        directory.log("redis"));
    this.directory = directory;
    this.port = port;
    this.program = program;
    this.hasPassword = !password.isEmpty();
    String credentials = hasPassword ? "#" + Password.sha256(password) : "nopass";
    this.config =
        Template.write(
            "redis/redis.conf",
            Map.of(
                "host",
                host().address(),
                "port",
                port,
                "dataDir",
                directory.data(name()),
                "credentials",
                credentials),
            directory.data(name()).resolve("redis.conf"));
  }

  /**
   * Finds or downloads redis-server. Returns the reason if that fails, and empty if Redis is
   * available.
   */
  public static Optional<String> unavailableReason(Consumer<String> progress) {
    try {
      RedisProgram.find(CacheDirectory.path(), progress, Executables::find);
      return Optional.empty();
    } catch (StandaloneException e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Starts a server for tests: on a free port, and without a password. */
  public static RedisServer start(DataDirectory directory) {
    return start(directory, 0, "", System.err::println);
  }

  /**
   * Starts a server and waits until it responds.
   *
   * @param port the port on 127.0.0.1; 0 to choose a free port, which later starts reuse
   * @param password empty for none
   * @throws dev.hookline.standalone.servers.MissingPrerequisiteException if there is no
   *     redis-server and it cannot be downloaded
   * @throws StandaloneException if it does not respond
   */
  public static RedisServer start(
      DataDirectory directory, int port, String password, Consumer<String> progress) {
    int chosen = directory.choosePort("redis", port);
    RedisProgram program = RedisProgram.find(CacheDirectory.path(), progress, Executables::find);
    RedisServer server = new RedisServer(directory, chosen, program, password);
    server.begin();
    return server;
  }

  /** The URL for clients, such as {@code redis://127.0.0.1:6379}. */
  public String url() {
    return endpoint();
  }

  @Override
  protected ChildProcess launch() {
    List<String> command = List.of(program.executable().toString(), config.toString());
    return ChildProcess.builder(name(), host().command(command))
        .environment(program.environment())
        .workingDirectory(directory.data(name()))
        .log(log())
        .pidFile(directory.pidFile(name()))
        .start();
  }

  @Override
  protected void awaitReady(ChildProcess started) {
    started.awaitReady("a response to PING on port " + port, this::ping, START_TIMEOUT);
  }

  private Host host() {
    return directory.host(name());
  }

  private boolean ping() {
    String expected = hasPassword ? "-NOAUTH" : "+PONG";
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(PING_TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(host().address(), port), PING_TIMEOUT_MILLIS);
      socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
      return new String(socket.getInputStream().readNBytes(expected.length()), US_ASCII)
          .equals(expected);
    } catch (IOException e) {
      return false;
    }
  }
}
