package dev.hookline.standalone.servers.launch;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Launches a component in its own JVM, with a directory of jars as the class path. The component's
 * log is rotated by log4j2.properties.
 *
 * @param name the component's name, which is used for its log and pid files
 * @param lib the directory with the jars
 * @param directory the data directory, which holds the logs
 * @param home the working directory of the process
 */
public record JavaServer(String name, Path lib, DataDirectory directory, Path home) {

  /**
   * Checks that the component has been built.
   *
   * @throws StandaloneException if {@code lib} holds no jars
   */
  public JavaServer {
    requireJars(name, lib);
  }

  private static void requireJars(String name, Path lib) {
    try (Stream<Path> files = Files.isDirectory(lib) ? Files.list(lib) : Stream.empty()) {
      if (files.noneMatch(file -> file.toString().endsWith(".jar"))) {
        throw new StandaloneException(
            name + " has no jars in " + lib + ": build them with ./hookline build");
      }
    } catch (IOException e) {
      throw new StandaloneException("cannot read " + lib + ": " + e.getMessage(), e);
    }
  }

  /**
   * Starts the process without waiting until it is ready.
   *
   * @param jvmArgs JVM options, such as heap sizes
   * @param environment added to the inherited environment
   */
  public ChildProcess start(
      List<String> jvmArgs, String main, List<String> args, Map<String, String> environment) {
    List<String> command = new ArrayList<>(List.of(Jvm.installedJava().toString()));
    command.addAll(jvmOptions(jvmArgs));
    command.add(main);
    command.addAll(args);
    return run(command, environment);
  }

  /**
   * Returns the given JVM options followed by those that every component needs, such as its class
   * path and its logging configuration.
   */
  public List<String> jvmOptions(List<String> jvmArgs) {
    Path log4j = Template.write("log4j2.properties", Map.of(), home.resolve("log4j2.properties"));
    List<String> options = new ArrayList<>(jvmArgs);
    options.addAll(Jvm.options());
    options.addAll(ClassArchive.of(lib).options());
    options.addAll(List.of("-cp", lib.toAbsolutePath() + "/*"));
    options.add("-Djava.net.preferIPv4Stack=true");
    options.add("-Dlog4j2.configurationFile=" + log4j.toUri());
    options.add("-Dhookline.log=" + directory.log(name));
    return options;
  }

  /**
   * Like {@link #start}, but runs a custom command, which must itself start the JVM with {@link
   * #jvmOptions}.
   */
  public ChildProcess run(List<String> command, Map<String, String> environment) {
    return ChildProcess.builder(name, directory.host(name).command(command))
        .environment(environment)
        .workingDirectory(home)
        .log(directory.output(name))
        .ownLog(directory.log(name))
        .pidFile(directory.pidFile(name))
        .start();
  }
}
