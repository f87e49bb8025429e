package dev.hookline.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The files in folders that users fill. A file replaces the one of its name in an earlier folder.
 * Extensions are given as regular expressions, and match in any case.
 *
 * @param entries everything in the folders, in their order
 */
public record FolderListing(List<Path> entries) {

  /** The extensions of a YAML file. */
  public static final String YAML = "ya?ml";

  /** What editors, file systems and Kubernetes leave in a folder, and its README. */
  private static final String CLUTTER = "(?is)[.#].*|.*~|readme(\\..*)?|lost\\+found";

  /** Lists the folders. One that does not exist is skipped. */
  public static FolderListing read(List<Path> folders) throws IOException {
    List<Path> entries = new ArrayList<>();
    for (Path folder : folders) {
      if (!Files.notExists(folder)) {
        try (Stream<Path> files = Files.list(folder)) {
          entries.addAll(files.sorted().toList());
        }
      }
    }
    return new FolderListing(entries);
  }

  /** Returns a file's name without its extension. */
  public static String name(Path file) {
    return file.getFileName().toString().replaceFirst("\\.\\w+$", "");
  }

  /** Returns whether a file has nothing but white space. Whoever reads it reports its errors. */
  public static boolean isBlank(Path file) {
    try {
      return SettingFile.read("", file).isBlank();
    } catch (SettingException e) {
      return false;
    }
  }

  /** Returns the files with the extension that are neither hidden nor replaced, sorted by name. */
  public List<Path> files(String extension) {
    List<Path> files = entries.stream().filter(file -> has(file, extension)).toList();
    Map<String, Path> lastFolder = new HashMap<>();
    files.forEach(file -> lastFolder.put(name(file), file.getParent()));
    return files.stream()
        .filter(file -> file.getParent().equals(lastFolder.get(name(file))))
        .sorted(Comparator.comparing(Path::getFileName))
        .toList();
  }

  /** Returns the entries without the extension, about which a user must be told. */
  public List<Path> others(String extension) {
    return entries.stream()
        .filter(file -> !has(file, extension) && !file.getFileName().toString().matches(CLUTTER))
        .toList();
  }

  /** Throws a {@link SettingException} if the file has a twin, such as x.yml beside x.yaml. */
  public void requireUnique(Path file, String extension) {
    String prefix = file.resolveSibling(name(file)) + ".";
    for (Path other : entries) {
      if (other.toString().startsWith(prefix)
          && !other.equals(file)
          && name(other).equals(name(file))
          && has(other, extension)) {
        throw new SettingException(
            file.toString(), "has the same name as " + other.getFileName() + "; remove one");
      }
    }
  }

  private static boolean has(Path file, String extension) {
    return file.getFileName().toString().matches("(?is)[^.].*\\.(" + extension + ")");
  }
}
