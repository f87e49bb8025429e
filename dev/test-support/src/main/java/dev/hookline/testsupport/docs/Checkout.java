package dev.hookline.testsupport.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the sources of all modules, however deeply they are nested. */
public final class Checkout {
  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

  private Checkout() {}

  /**
   * Lists the files under a directory, such as {@code src/main}, in every module of the root pom.
   */
  public static List<Path> filesOfAllModules(String directory) throws IOException {
    Path root = Path.of(System.getProperty("hookline.root"));
    List<Path> files = new ArrayList<>();
    for (var module :
        MODULE.matcher(Files.readString(root.resolve("pom.xml"))).results().toList()) {
      Path start = root.resolve(module.group(1)).resolve(directory);
      if (Files.isDirectory(start)) {
        try (Stream<Path> tree = Files.walk(start)) {
          tree.filter(Files::isRegularFile).forEach(files::add);
        }
      }
    }
    return files;
  }
}
