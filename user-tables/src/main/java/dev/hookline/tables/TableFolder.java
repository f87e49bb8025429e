package dev.hookline.tables;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.FolderListing;
import dev.hookline.tables.typed.TypedTableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The folders with the files of the users' tables.
 *
 * @param paths absolute and normalized; the last takes precedence
 */
public record TableFolder(List<Path> paths, FolderListing listing) {

  static final String EXTENSIONS = FolderListing.YAML + "|sql";

  /** A regular expression for the names of tables. */
  public static final String NAME = "[a-z][a-z0-9_]{0,63}";

  static TableFolder read(List<Path> paths) throws IOException {
    return new TableFolder(paths, FolderListing.read(paths));
  }

  /** Returns whether a derived table has a file. */
  public boolean hasQuery(String table) {
    return listing.files("sql").stream().map(FolderListing::name).anyMatch(table::equals);
  }

  /** Returns false if none of the folders exists, which is no reason to drop a table. */
  public boolean exists() {
    return paths.stream().anyMatch(Files::isDirectory);
  }

  /** Returns the first YAML file of each name. */
  public Map<String, Path> yamlFiles() {
    Map<String, Path> files = new LinkedHashMap<>();
    listing
        .files(FolderListing.YAML)
        .forEach(file -> files.putIfAbsent(FolderListing.name(file), file));
    return files;
  }

  /** Returns the record for a YAML file. Whoever loads the file reports its errors. */
  static Class<? extends Record> formatOf(Path file) {
    try {
      JsonNode keys = new YAMLMapper().readTree(file.toFile());
      return UserTables.KINDS.stream()
          .flatMap(kind -> kind.formatOf(keys).stream())
          .findFirst()
          .orElse(TypedTableFile.class);
    } catch (IOException e) {
      return TypedTableFile.class;
    }
  }

  /** Returns the name of a file's table, and fails if it is invalid or the file has a twin. */
  public String tableName(Path file, String extensions) {
    listing.requireUnique(file, extensions);
    String name = FolderListing.name(file);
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
  public Optional<String> reasonToKeep(String table, String file) {
    List<Path> folders = file.isEmpty() ? paths : List.of(Path.of(file).resolveSibling(""));
    if (!paths.containsAll(folders)) {
      return Optional.of(", which comes from another folder: " + file);
    }
    for (Path entry : listing.entries()) {
      String name = entry.getFileName().toString();
      if (name.matches("(?i)" + Pattern.quote(table) + "([. ].*[^~])?")
          && !name.matches(Pattern.quote(table) + "\\.(?i)(" + EXTENSIONS + ")")) {
        return Optional.of(", because " + entry + " may be its file; rename or delete that");
      }
    }
    return listing.entries().stream().noneMatch(entry -> folders.contains(entry.getParent()))
        ? Optional.of(": the folder is empty, like a failed mount; add a README")
        : Optional.empty();
  }
}
