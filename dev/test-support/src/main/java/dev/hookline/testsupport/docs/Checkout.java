package dev.hookline.testsupport.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the checkout, its build, and the sources of all modules. */
public final class Checkout {
  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

  private Checkout() {}

  /** Returns the absolute root. An IDE sets no property, and runs a test in or below the root. */
  public static Path root() {
    Path start = Path.of(System.getProperty("hookline.root", "")).toAbsolutePath();
    return Stream.iterate(start, Objects::nonNull, Path::getParent)
        .filter(directory -> Files.exists(directory.resolve("mvnw")))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    start
                        + " is not in Hookline's checkout: run the test in its module's directory"));
  }

  /** Returns the directory with the jars of all processes, or says how to build it. */
  public static Path dist() {
    return lib("").getParent();
  }

  /** Returns the jars of one process, such as {@code kafka}. A partial build has only some. */
  public static Path lib(String name) {
    Path lib = root().resolve("target/dist/lib").resolve(name);
    if (!Files.isDirectory(lib)) {
      throw new IllegalStateException(
          "this test starts processes from " + lib + ": run ./hookline build first");
    }
    return lib;
  }

  /** Lists the files under a directory, such as {@code src/main}, in every module. */
  public static List<Path> filesOfAllModules(String directory) throws IOException {
    return filesBelow(root(), directory);
  }

  private static List<Path> filesBelow(Path module, String directory) throws IOException {
    List<Path> files = new ArrayList<>();
    for (var child :
        MODULE.matcher(Files.readString(module.resolve("pom.xml"))).results().toList()) {
      Path start = module.resolve(child.group(1));
      // The module of a profile may be missing.
      if (Files.exists(start.resolve("pom.xml"))) {
        files.addAll(filesBelow(start, directory));
      }
    }
    Path start = module.resolve(directory);
    if (Files.isDirectory(start)) {
      try (Stream<Path> tree = Files.walk(start)) {
        tree.filter(Files::isRegularFile).forEach(files::add);
      }
    }
    return files;
  }
}
