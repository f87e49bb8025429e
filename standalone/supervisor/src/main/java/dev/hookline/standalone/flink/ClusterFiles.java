package dev.hookline.standalone.flink;

import dev.hookline.config.StackCredentials;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.PrivateFile;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.JavaServer;
import dev.hookline.standalone.servers.launch.Template;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Prepares the directory that the processes of a Flink cluster share, and starts those processes.
 * The directory is laid out like Flink's distribution, with the job's jar in {@code usrlib} and the
 * checkpoints in {@code state}.
 */
final class ClusterFiles {
  private static final String START = "start-jobmanager";
  private static final String AGENT = "conf/fatal-exit-agent.jar";

  private final Path lib;
  private final DataDirectory directory;
  private final Path home;
  private final FlinkJob job;
  private final Optional<StackCredentials> tls;
  private final Function<String, List<String>> options;

  ClusterFiles(
      Path lib,
      DataDirectory directory,
      FlinkJob job,
      Optional<StackCredentials> tls,
      Function<String, List<String>> options) {
    this.lib = lib;
    this.directory = directory;
    this.home = directory.data("flink");
    this.job = job;
    this.tls = tls;
    this.options = options;
  }

  Path log(String process) {
    return directory.log(process);
  }

  /**
   * Writes the configuration and the job's jar into the directory. The job's jar is copied, so that
   * a restarted process runs the same code as the others, even if the jar has been rebuilt.
   *
   * @param config the values for the placeholders in the config.yaml template
   */
  void prepare(Map<String, Object> config) {
    PrivateFile.write(
        home.resolve("conf/config.yaml"),
        Template.render("flink/config.yaml", config) + tls.map(ClusterFiles::tlsConfig).orElse(""));
    Template.write("flink/" + START, Map.of(), home.resolve("conf").resolve(START));
    try {
      FatalExitAgent.writeJar(home.resolve(AGENT));
      // Flink warns at every start if this directory is missing.
      Files.createDirectories(home.resolve("plugins"));
      FileTree.delete(home.resolve("usrlib"));
      Files.createDirectories(home.resolve("usrlib"));
      for (Path jar : job.jars()) {
        Files.copy(jar, home.resolve("usrlib").resolve(jar.getFileName()));
      }
    } catch (IOException e) {
      throw new StandaloneException("cannot write to " + home + ": " + e, e);
    }
  }

  private static String tlsConfig(StackCredentials credentials) {
    return Template.render(
        "flink/tls.yaml",
        Map.of(
            "keyStore",
            credentials.flinkKeyStore(),
            "password",
            StackCredentials.KEY_STORE_PASSWORD));
  }

  /**
   * Starts the JobManager from the job's newest checkpoint or savepoint.
   *
   * @param ha whether to use Flink's high availability, because the cluster has a standby
   *     JobManager
   * @param memory the JVM's memory options
   * @param settings Flink settings, as {@code -D} arguments
   */
  ChildProcess startJobManager(
      String process, boolean ha, List<String> memory, List<String> settings) {
    JavaServer server = server(process);
    List<String> command = new ArrayList<>();
    command.addAll(List.of("bash", home.resolve("conf").resolve(START).toString()));
    if (ha) {
      command.add("--ha");
    }
    command.add(home.resolve("state").toString());
    command.addAll(server.jvmOptions(jvm(memory)));
    command.addAll(List.of("--", "--job-classname", job.main()));
    command.addAll(settings);
    command.addAll(options.apply(process));
    // Without "--", Flink would take the job's --config for an abbreviation of --configDir.
    command.add("--");
    command.addAll(job.args());
    return server.run(command, environment());
  }

  /** Starts a TaskManager with the given JVM memory options and Flink {@code -D} arguments. */
  ChildProcess startTaskManager(String process, List<String> memory, List<String> settings) {
    List<String> args = new ArrayList<>(List.of("--configDir", home.resolve("conf").toString()));
    args.addAll(settings);
    args.addAll(options.apply(process));
    return server(process)
        .start(
            jvm(memory),
            "org.apache.flink.runtime.taskexecutor.TaskManagerRunner",
            args,
            environment());
  }

  /**
   * Returns the launcher for one Flink process. All working directories are at the same depth,
   * because Flink refers to the job's jar by a relative path.
   */
  private JavaServer server(String process) {
    return new JavaServer(process, lib, directory, home.resolve("processes").resolve(process));
  }

  private static List<String> jvm(List<String> memory) {
    List<String> jvm = new ArrayList<>(memory);
    // By default, each of Flink's two Pekko actor systems wakes a thread every 10 ms, even when
    // idle.
    jvm.add("-Dpekko.scheduler.tick-duration=50ms");
    // The path is relative, because Java would cut the data directory's at an equals sign.
    jvm.add("-javaagent:../../" + AGENT);
    Template.read("flink/add-opens.txt").lines().forEach(jvm::add);
    return jvm;
  }

  private Map<String, String> environment() {
    Map<String, String> variables = new HashMap<>(job.environment());
    variables.put(
        "PATH", Jvm.installedJava().getParent() + File.pathSeparator + System.getenv("PATH"));
    variables.put("FLINK_CONF_DIR", home.resolve("conf").toString());
    // This directory does not exist. Flink looks for usrlib in its parent.
    variables.put("FLINK_LIB_DIR", home.resolve("lib").toString());
    variables.put("FLINK_PLUGINS_DIR", home.resolve("plugins").toString());
    return variables;
  }

  /** Empties and returns the temporary directory of a process. */
  Path freshTemp(String process) {
    Path temp = home.resolve("tmp").resolve(process);
    try {
      FileTree.delete(temp);
      return Files.createDirectories(temp);
    } catch (IOException e) {
      throw new StandaloneException("cannot empty " + temp + ": " + e.getMessage(), e);
    }
  }
}
