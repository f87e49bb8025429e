package dev.hookline.tables;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.clients.HooklineException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The folder with the files of the users' tables.
 *
 * @param path absolute and normalized
 * @param entries all its entries, sorted by name
 */
public record TableFolder(Path path, List<Path> entries) {

  private static final String NAME = "[a-z][a-z0-9_]{0,63}";

  static TableFolder read(Path path) throws IOException {
    try (Stream<Path> listing = Files.list(path)) {
      return new TableFolder(path, listing.sorted().toList());
    }
  }

  /** Returns the files whose extension matches a regular expression, except hidden ones. */
  List<Path> files(String extension) {
    return entries.stream()
        .filter(file -> file.getFileName().toString().matches("[^.].*\\." + extension))
        .toList();
  }

  /** Returns whether a YAML file has a rollup's keys. Whoever loads the file reports its errors. */
  static boolean isRollup(Path file) {
    try {
      JsonNode keys = new YAMLMapper().readTree(file.toFile());
      return !keys.has("source") && (keys.has("from") || keys.has("window"));
    } catch (IOException e) {
      return false;
    }
  }

  static String tableName(Path file) {
    String name = file.getFileName().toString().replaceFirst("\\.\\w+$", "");
    if (!name.matches(NAME)) {
      throw HooklineException.error("the name must match " + NAME);
    }
    return name;
  }

  /** Returns whether the demo has created a table from this file, so that it stays unmentioned. */
  public static boolean isOfDemo(String file) {
    return file.contains("/demo-tables/demo_");
  }

  /**
   * Says why a table stays although this folder lacks its file; empty if the user has deleted it.
   *
   * @param file from which the table was created; an empty string if that is unknown
   */
  public Optional<String> reasonToKeep(String file) {
    if (!file.isEmpty() && !path.equals(Path.of(file).getParent())) {
      return Optional.of(", which comes from another folder: " + file);
    }
    return entries.isEmpty()
        ? Optional.of(": the folder is empty, like a failed mount; add a README")
        : Optional.empty();
  }
}
