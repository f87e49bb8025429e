package dev.hookline.standalone.servers.clickhouse;

import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs {@code libchdb.so} as a ClickHouse server. The arguments are the path of the library, a
 * directory that contains {@code conf/config.xml}, and the directory or S3 URL for backups.
 *
 * <p>Like {@code clickhouse local}, the library executes a list of query files and then shuts down,
 * so it is given three files. The first runs {@code conf/workloads.sql} if that exists, starts the
 * HTTP listener, and finally creates the second file. If the first file fails, the second is
 * therefore missing, which makes the library exit; a failed statement alone would not. The third is
 * a pipe that keeps the server running by staying open until SIGTERM.
 */
public final class EmbeddedClickHouseMain {
  private static final long SHUTDOWN_TIMEOUT_SECONDS = 10;
  private static final NativeLibrary LIBC = NativeLibrary.getInstance("c");
  private static final int STDIN = 0;
  private static final int STDOUT = 1;
  private static final int O_RDWR = 0x2;
  private static final int O_NOCTTY = 0x100;

  /**
   * The umask that makes new files accessible only to their owner. It protects backups, whose
   * directory other users may be able to read.
   */
  private static final int UMASK = 0b000_111_111;

  /**
   * The SQL functions that are disabled because the library lets them open any file, regardless of
   * the user's grants.
   */
  private static final List<String> DISABLED_FUNCTIONS =
      List.of("file", "formatRow", "formatRowNoNewline");

  /**
   * The paths outside its own directory that the engine may read, such as time zones and
   * information about CPUs and memory.
   */
  private static final List<String> SYSTEM_PATHS =
      List.of(
          "/etc/localtime",
          "/etc/hosts",
          "/usr/share/zoneinfo",
          "/dev/urandom",
          "/proc/self",
          "/proc/cpuinfo",
          "/proc/meminfo",
          "/sys/devices/system/cpu",
          "/sys/fs/cgroup");

  private static volatile boolean stopping;

  private EmbeddedClickHouseMain() {}

  /** Runs until SIGTERM. Exits with 1 if the engine fails. */
  public static void main(String[] arguments) throws IOException {
    Path conf = Path.of(arguments[1], "conf");
    Path data = Path.of(arguments[1], "data");
    LIBC.getFunction("umask").invokeInt(new Object[] {UMASK});
    attachTerminal();
    disableFunctions(data);
    Path workloads = conf.resolve("workloads.sql");
    String setup = Files.exists(workloads) ? Files.readString(workloads) : "";
    Path started = data.resolve("started.sql");
    Files.deleteIfExists(started);
    String listen = "SYSTEM START LISTEN HTTP; SELECT 'SELECT 1' INTO OUTFILE '%s' FORMAT TSV";
    Path start = Files.writeString(conf.resolve("start.sql"), setup + listen.formatted(started));
    String[] commandLine = {
      "clickhouse",
      "--config-file=" + conf.resolve("config.xml"),
      "--path=" + data,
      "--interactive",
      "--history_file=" + data.resolve("history"),
      "--disable_suggestion",
      "--progress=off",
      "--progress-table=off",
      "--logger.console",
      "--log-level=warning",
      "--queries-file=" + start,
      "--queries-file=" + started,
      "--queries-file=" + pipeClosedAtShutdown()
    };

    NativeLibrary chdb = NativeLibrary.getInstance(arguments[0]);
    // The engine's signal handlers would replace the JVM's.
    chdb.getFunction("chdb_set_signal_handlers_enabled").invokeVoid(new Object[] {0});
    BackupAccess backups = new BackupAccess(arguments[2]);
    if (!enterSandbox(conf, data, backups)) {
      System.err.println("This kernel has no Landlock: ClickHouse runs without a sandbox.");
    }
    if (backups.folder().isEmpty()) {
      createBackupThreadPool(chdb, data.resolve("first_connection"));
    }
    Pointer result =
        chdb.getFunction("chdb_query_cmdline")
            .invokePointer(new Object[] {commandLine.length, commandLine});
    String error = chdb.getFunction("chdb_result_error").invokeString(new Object[] {result}, false);
    if (error != null) {
      System.err.println(error);
    }
    Runtime.getRuntime().halt(stopping ? 0 : 1);
  }

  /**
   * Attaches a pseudo-terminal to stdin, which {@code --interactive} requires. That mode is used
   * because in any other mode a client that drops its connection aborts the process (ClickHouse
   * issue 115666).
   */
  private static void attachTerminal() {
    if (!redirect(STDIN, "/dev/ptmx")) {
      System.err.println("Cannot open /dev/ptmx: a broken connection can restart ClickHouse.");
    }
    redirect(STDOUT, "/dev/null"); // discards the greeting and the prompt; the log is on stderr
  }

  private static boolean redirect(int descriptor, String device) {
    int opened = LIBC.getFunction("open").invokeInt(new Object[] {device, O_RDWR | O_NOCTTY});
    return LIBC.getFunction("dup2").invokeInt(new Object[] {opened, descriptor}) >= 0;
  }

  private static boolean enterSandbox(Path conf, Path data, BackupAccess backups)
      throws IOException {
    List<Path> writable = new ArrayList<>(List.of(data));
    if (backups.folder().isPresent()) {
      writable.add(
          Files.createDirectories(
              backups.folder().get(),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
    }
    List<Path> readable =
        Stream.of(List.of(conf.toString()), SYSTEM_PATHS, backups.readablePaths())
            .flatMap(List::stream)
            .map(Path::of)
            .toList();
    return Landlock.restrict(writable, readable, backups.port());
  }

  /**
   * Opens and closes a connection with {@code chdb_connect}, because only that call creates the
   * thread pool that {@code BACKUP TO S3} needs.
   */
  private static void createBackupThreadPool(NativeLibrary chdb, Path scratch) {
    String[] arguments = {"clickhouse", "--path=" + scratch};
    Pointer connection =
        chdb.getFunction("chdb_connect").invokePointer(new Object[] {arguments.length, arguments});
    chdb.getFunction("chdb_close_conn").invokeVoid(new Object[] {connection});
  }

  /**
   * Disables the unsafe built-in functions by shadowing them with user-defined functions that
   * throw.
   */
  private static void disableFunctions(Path data) throws IOException {
    Path directory = Files.createDirectories(data.resolve("user_defined"));
    for (String name : DISABLED_FUNCTIONS) {
      Files.writeString(
          directory.resolve("function_" + name + ".sql"),
          "CREATE FUNCTION %1$s AS x -> throwIf(1, '%1$s() is disabled')".formatted(name));
    }
  }

  /** Creates a pipe that a shutdown hook closes, and returns the path of its reading end. */
  private static String pipeClosedAtShutdown() throws IOException {
    int[] ends = new int[2];
    if (LIBC.getFunction("pipe").invokeInt(new Object[] {ends}) != 0) {
      throw new IOException("cannot create a pipe");
    }
    Thread engine = Thread.currentThread(); // halts the JVM when the engine has stopped
    Runnable stop =
        () -> {
          stopping = true;
          // After the last file, the library reads stdin to its end.
          LIBC.getFunction("dup2").invokeInt(new Object[] {ends[0], STDIN});
          LIBC.getFunction("close").invokeInt(new Object[] {ends[1]});
          try {
            TimeUnit.SECONDS.timedJoin(engine, SHUTDOWN_TIMEOUT_SECONDS);
            System.err.println("ClickHouse did not stop in " + SHUTDOWN_TIMEOUT_SECONDS + " s.");
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
          // A normal exit would run the library's destructors while its threads are running.
          Runtime.getRuntime().halt(1);
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop"));
    return "/proc/self/fd/" + ends[0];
  }
}
