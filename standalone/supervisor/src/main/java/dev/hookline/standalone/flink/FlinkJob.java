package dev.hookline.standalone.flink;

import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;

/**
 * The job that a {@link FlinkCluster} runs. The cluster is in application mode, so the job's main
 * method runs in the JobManager.
 *
 * @param jars the job's jar, and its dependencies that Flink does not provide
 * @param main the class that defines the job
 * @param args the arguments of main
 * @param environment the environment variables of the JobManager and the TaskManagers
 * @param parallelism the default parallelism, at least 1
 */
public record FlinkJob(
    List<Path> jars,
    String main,
    List<String> args,
    Map<String, String> environment,
    int parallelism) {
  public FlinkJob {
    if (parallelism < 1) {
      throw new IllegalArgumentException("parallelism: at least 1, not " + parallelism);
    }
    jars = List.copyOf(jars);
    args = List.copyOf(args);
    environment = Map.copyOf(environment);
  }

  /**
   * Returns the job in a jar, with parallelism 2 and no arguments.
   *
   * @param jar a jar whose manifest names a Main-Class
   * @throws StandaloneException if there is no such jar, or it names no main class
   */
  public static FlinkJob of(Path jar) {
    return new FlinkJob(List.of(jar), main(jar), List.of(), Map.of(), 2);
  }

  private static String main(Path jar) {
    if (!Files.isRegularFile(jar)) {
      throw new StandaloneException("flink: there is no job jar " + jar + ": build it first");
    }
    try (JarFile file = new JarFile(jar.toFile())) {
      Manifest manifest = file.getManifest();
      String main =
          manifest == null
              ? null
              : manifest.getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
      if (main == null) {
        throw new StandaloneException("flink: the manifest of " + jar + " names no Main-Class");
      }
      return main;
    } catch (IOException e) {
      throw new StandaloneException("flink: cannot read " + jar + ": " + e.getMessage(), e);
    }
  }

  public FlinkJob withArgs(String... values) {
    return new FlinkJob(jars, main, List.of(values), environment, parallelism);
  }

  public FlinkJob withEnvironment(Map<String, String> variables) {
    return new FlinkJob(jars, main, args, variables, parallelism);
  }

  public FlinkJob withParallelism(int value) {
    return new FlinkJob(jars, main, args, environment, value);
  }
}
