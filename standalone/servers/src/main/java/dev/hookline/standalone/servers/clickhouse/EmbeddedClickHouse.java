package dev.hookline.standalone.servers.clickhouse;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.clickhouse.embedded.EmbeddedClickHouseMain;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.servers.process.ProcessService;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * ClickHouse's engine in a process of its own, on this JVM's class path. It has two users, a writer
 * with all rights and an analyst who only reads, and no database: migrations create that.
 */
public final class EmbeddedClickHouse extends ProcessService implements ClickHouseServer {
  /** The user with all rights. */
  public static final String WRITER = "hookline_writer";

  /** The user who only reads. */
  public static final String ANALYST = "hookline_analyst";

  /** The writer's password unless {@code HOOKLINE_WRITER_PASSWORD} is set. Not a secret. */
  public static final String DEMO_WRITER_PASSWORD = "demo-writer-password";

  /** The analyst's password unless {@code HOOKLINE_ANALYST_PASSWORD} is set. Not a secret. */
  public static final String DEMO_ANALYST_PASSWORD = "demo-analyst-password";

  private static final String NAME = "clickhouse";
  private static final String HOST = "127.0.0.1";
  private static final Duration READY_LIMIT = Duration.ofMinutes(5);
  private static final int PING_MILLIS = 2000;

  private final Path folder;
  private final int port;
  private final Path library;
  private final Path log;
  private final Path pidFile;

  private EmbeddedClickHouse(Path folder, int port, Path log, Path pidFile) {
    super(NAME);
    this.folder = folder.toAbsolutePath();
    this.port = port;
    this.library = ChdbLibrary.fetch();
    this.log = log.toAbsolutePath();
    this.pidFile = pidFile.toAbsolutePath();
  }

  /**
   * Starts ClickHouse and waits until it answers. Fetches the engine if it is not in the cache.
   *
   * @param folder for data and log; created if missing
   * @param port the port on 127.0.0.1; 0 for a free one
   * @throws dev.hookline.standalone.servers.StandaloneException if it does not answer within 5
   *     minutes
   * @throws dev.hookline.standalone.servers.MissingPrerequisiteException on another platform than
   *     linux-x64, or if npm is needed and missing
   */
  public static EmbeddedClickHouse start(Path folder, int port) {
    return started(
        new EmbeddedClickHouse(
            folder,
            port == 0 ? LoopbackPort.free() : port,
            folder.resolve("clickhouse.log"),
            folder.resolve("clickhouse.pid")));
  }

  /**
   * Starts ClickHouse as a part of a stack.
   *
   * @param port the port on 127.0.0.1; 0 for a free one, the same at every start
   * @param portSetting the setting that chose the port, for the error if it is in use
   */
  public static EmbeddedClickHouse start(DataDirectory folder, int port, String portSetting) {
    return started(
        new EmbeddedClickHouse(
            folder.data(NAME),
            folder.choosePort(NAME, port, portSetting),
            folder.log(NAME),
            folder.pidFile(NAME)));
  }

  private static EmbeddedClickHouse started(EmbeddedClickHouse clickHouse) {
    clickHouse.begin();
    return clickHouse;
  }

  @Override
  public String httpUrl() {
    return "http://" + HOST + ":" + port;
  }

  @Override
  public String endpoint() {
    return httpUrl();
  }

  /** The port of the HTTP interface. */
  public int port() {
    return port;
  }

  @Override
  public String user() {
    return WRITER;
  }

  @Override
  public String password() {
    return writerPassword();
  }

  /** The writer's password. */
  public String writerPassword() {
    return fromEnvironment("HOOKLINE_WRITER_PASSWORD", DEMO_WRITER_PASSWORD);
  }

  /** The analyst's password. */
  public String analystPassword() {
    return fromEnvironment("HOOKLINE_ANALYST_PASSWORD", DEMO_ANALYST_PASSWORD);
  }

  @Override
  public Path log() {
    return log;
  }

  @Override
  protected ChildProcess launch() {
    return ChildProcess.builder(NAME, command())
        .environment(
            Map.of(
                "TZ", "UTC",
                "HOOKLINE_WRITER_PASSWORD", writerPassword(),
                "HOOKLINE_ANALYST_PASSWORD", analystPassword()))
        .log(log)
        .pidFile(pidFile)
        .start();
  }

  @Override
  protected void awaitReady(ChildProcess started) {
    started.awaitReady(
        "an answer from " + httpUrl() + "/ping", () -> answersPing(started.pid()), READY_LIMIT);
  }

  private List<String> command() {
    List<String> command = new ArrayList<>(List.of(Jvm.JAVA.toString()));
    command.addAll(Jvm.options());
    Collections.addAll(
        command,
        "-Xms32m",
        "-Xmx256m",
        "-Xss4m", // the engine's parser is recursive and runs on Java threads
        "-XX:-CreateCoredumpOnCrash",
        "-XX:ErrorFile=" + folder.resolve("crash-%p.log"),
        "-cp",
        System.getProperty("java.class.path"),
        EmbeddedClickHouseMain.class.getName(),
        "--library",
        library.toString(),
        "--folder",
        folder.toString(),
        "--host",
        HOST,
        "--port",
        Integer.toString(port));
    return command;
  }

  /** The process id tells this process from another server on the same port. */
  private boolean answersPing(long pid) {
    try {
      HttpURLConnection connection =
          (HttpURLConnection) URI.create(httpUrl() + "/ping").toURL().openConnection();
      connection.setConnectTimeout(PING_MILLIS);
      connection.setReadTimeout(PING_MILLIS);
      return connection.getResponseCode() == 200
          && Long.toString(pid).equals(connection.getHeaderField("X-Process-Id"));
    } catch (IOException e) {
      return false;
    }
  }

  private static String fromEnvironment(String variable, String otherwise) {
    String value = System.getenv(variable);
    return value == null || value.isEmpty() ? otherwise : value;
  }
}
