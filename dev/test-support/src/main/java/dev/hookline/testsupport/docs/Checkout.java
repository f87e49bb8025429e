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

  /** Lists the files under a directory, such as {@code src/main}, in every module. */
  public static List<Path> filesOfAllModules(String directory) throws IOException {
    return filesBelow(Path.of(System.getProperty("hookline.root")), directory);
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
