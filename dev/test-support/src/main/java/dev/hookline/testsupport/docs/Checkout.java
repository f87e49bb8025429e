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

  /**
   * Returns the absolute path of the checkout. It searches upwards from the {@code hookline.root}
   * property, or from the working directory if that is not set, as in an IDE.
   */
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

  /**
   * Returns the directory of the built distribution. If it is missing, throws an exception that
   * says how to build it.
   */
  public static Path dist() {
    return lib("").getParent();
  }

  /**
   * Returns the directory with the jars of one process, such as {@code kafka}. Throws if it is
   * missing, as it may be after a partial build.
   */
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
      // A module that is listed in a Maven profile may not exist in this checkout.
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
