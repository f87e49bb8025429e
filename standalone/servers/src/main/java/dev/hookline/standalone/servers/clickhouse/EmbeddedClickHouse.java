package dev.hookline.standalone.servers.clickhouse;

import com.sun.management.OperatingSystemMXBean;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Host;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.Template;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.servers.process.ProcessService;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs ClickHouse's engine in a child process, on this JVM's class path. It starts with Hookline's
 * users and without a database. The migrations create the database.
 */
public final class EmbeddedClickHouse extends ProcessService implements ClickHouseServer {
  /** The ClickHouse user for the worker and for commands that write. */
  public static final String WRITER = "hookline_writer";

  /** The read-only ClickHouse user, which cannot see payloads. */
  public static final String ANALYST = "hookline_analyst";

  private static final String NAME = "clickhouse";
  private static final String DATABASE = "hookline";
  private static final int PING_TIMEOUT_MILLIS = 2000;
  private static final long MAX_ANALYST_MEMORY_BYTES = 4_000_000_000L;

  private final Path directory;
  private final Host host;
  private final int port;
  private final Path library;
  private final BackupAccess backups;
  private final Path pidFile;
  private final boolean forTests;
  private final boolean sync;
  private final Map<Password, String> passwords = new EnumMap<>(Password.class);

  private EmbeddedClickHouse(
      DataDirectory stack,
      Path directory,
      int port,
      Path log,
      Path pidFile,
      String backups,
      boolean forTests,
      boolean sync) {
    super(NAME, "http://" + stack.host(NAME).address() + ":" + port, log.toAbsolutePath());
    Password.prepareAll(stack, Map.of());
    UsersXml.USERS.forEach(user -> passwords.put(user, user.read(stack)));
    this.directory = directory.toAbsolutePath();
    this.host = stack.host(NAME);
    this.port = port;
    this.backups = new BackupAccess(backups);
    this.library = ChdbLibrary.fetch();
    this.pidFile = pidFile.toAbsolutePath();
    this.forTests = forTests;
    this.sync = sync;
  }

  /**
   * Starts ClickHouse as a component of a stack, and waits until it responds. The users' grants
   * apply to the {@code hookline} database. Downloads the engine if it is not in the cache.
   *
   * @param port the port on 127.0.0.1; 0 to choose a free port, which later starts reuse
   * @param backups where backups are stored: an absolute directory, or an http(s) URL of S3
   * @param sync whether to sync a part to disk before acknowledging its insert
   * @throws dev.hookline.standalone.servers.StandaloneException if it does not respond within
   *     {@link #START_TIMEOUT}
   * @throws dev.hookline.standalone.servers.MissingPrerequisiteException if the platform is not
   *     linux-x64, or if npm is needed and missing
   */
  public static EmbeddedClickHouse start(
      DataDirectory stack, int port, String backups, boolean sync) {
    return started(
        new EmbeddedClickHouse(
            stack,
            stack.data(NAME),
            stack.choosePort(NAME, port),
            stack.log(NAME),
            stack.pidFile(NAME),
            backups,
            /* forTests= */ false,
            sync));
  }

  /**
   * Starts ClickHouse on a free port for tests and benchmarks, which create databases of their own.
   * The writer user has all privileges, and the other users' grants apply to every database. Unlike
   * in a stack, the analyst can read payloads, and inserts are not synced to disk.
   *
   * @param directory holds the data and the log; created if missing
   */
  public static EmbeddedClickHouse startForTests(Path directory) {
    return startForTests(directory, directory.resolve("clickhouse.log"));
  }

  /** Like {@link #startForTests(Path)}, with the log in another place. */
  public static EmbeddedClickHouse startForTests(Path directory, Path log) {
    Path pidFile = directory.resolve("clickhouse.pid");
    String backups = new DataDirectory(directory).backups().toString();
    return started(
        new EmbeddedClickHouse(
            new DataDirectory(directory),
            directory,
            LoopbackPort.free(),
            log,
            pidFile,
            backups,
            /* forTests= */ true,
            /* sync= */ false));
  }

  /**
   * Returns the metadata file of the {@code hookline} database. If it is missing, ClickHouse's data
   * has been deleted or was never created.
   */
  public static Path databaseFile(DataDirectory stack) {
    return stack.data(NAME).resolve("data/metadata/" + DATABASE + ".sql");
  }

  private static EmbeddedClickHouse started(EmbeddedClickHouse clickHouse) {
    clickHouse.begin();
    return clickHouse;
  }

  @Override
  public String httpUrl() {
    return endpoint();
  }

  /** Returns the only directory or S3 URL to which this server can write backups. */
  public String backupLocation() {
    return backups.location();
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

  public String writerPassword() {
    return passwordOf(Password.WRITER);
  }

  public String analystPassword() {
    return passwordOf(Password.ANALYST);
  }

  /** The password of one of ClickHouse's users. */
  public String passwordOf(Password user) {
    return Objects.requireNonNull(passwords.get(user), user + " is no user of ClickHouse");
  }

  @Override
  protected ChildProcess launch() {
    writeConfiguration();
    // Run in "/", because a backup fails if the working directory has been deleted.
    return ChildProcess.builder(NAME, command())
        .workingDirectory(Path.of("/"))
        .log(log())
        .pidFile(pidFile)
        .start();
  }

  @Override
  protected void awaitReady(ChildProcess started) {
    try {
      started.awaitReady("a response from " + httpUrl() + "/ping", this::ping, START_TIMEOUT);
    } catch (StandaloneException e) {
      if (started.isAlive()
          || !DerivedTableCleanup.discard(directory.resolve("data"), DATABASE + "_own")) {
        throw e;
      }
      begin();
    }
  }

  private void writeConfiguration() {
    String users = UsersXml.statements(forTests ? "*" : DATABASE, this::passwordOf);
    if (forTests) {
      // Drop the REVOKE statements, because they need a database name instead of "*".
      users =
          users.replaceAll("\\*_(own|work)|v_\\*", "*").replaceAll("(?m)^REVOKE [^;]+;", "")
              + "GRANT ALL ON *.* TO "
              + WRITER;
    }
    Path conf = directory.resolve("conf");
    try {
      Files.createDirectories(conf);
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
      Files.writeString(conf.resolve("users.xml"), UsersXml.convert(backups.restrictGrants(users)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write ClickHouse's configuration to " + conf, e);
    }
    Template.write(
        "clickhouse/config.xml",
        Map.of(
            "host", host.address(), "port", port, "backups", backups.xml(), "sync", sync ? 1 : 0),
        conf.resolve("config.xml"));
    Template.write("clickhouse/workloads.sql", Map.of(), conf.resolve("workloads.sql"));
  }

  /**
   * Returns the memory limit in bytes for all of the analyst's queries together. It is at most a
   * quarter of the machine's memory, because Kafka and Flink run there too.
   */
  static long maxAnalystMemory() {
    long machine =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return Math.min(MAX_ANALYST_MEMORY_BYTES, machine / 4);
  }

  private List<String> command() {
    // Start with an empty environment, because the engine can read its own environment and must not
    // find secrets there.
    List<String> command = new ArrayList<>(List.of("env", "-i", "TZ=UTC", "LC_ALL=C.UTF-8"));
    command.addAll(host.command(List.of(Jvm.installedJava().toString())));
    command.addAll(Jvm.options());
    Collections.addAll(
        command,
        "-Xmx32m",
        "-Xss8m", // the engine parses the tables' definitions on the main thread
        "-XX:-CreateCoredumpOnCrash",
        "-XX:ErrorFile=" + directory.resolve("crash-%p.log"),
        "-cp",
        Stream.of(System.getProperty("java.class.path").split(":", -1))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(":")),
        EmbeddedClickHouseMain.class.getName(),
        library.toString(),
        directory.toString(),
        backups.location());
    return command;
  }

  private boolean ping() {
    try {
      HttpURLConnection connection =
          (HttpURLConnection) URI.create(httpUrl() + "/ping").toURL().openConnection();
      connection.setConnectTimeout(PING_TIMEOUT_MILLIS);
      connection.setReadTimeout(PING_TIMEOUT_MILLIS);
      connection.setRequestProperty("Connection", "close");
      return connection.getResponseCode() == 200;
    } catch (IOException e) {
      return false;
    }
  }
}
