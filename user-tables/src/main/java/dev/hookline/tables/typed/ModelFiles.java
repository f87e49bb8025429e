package dev.hookline.tables.typed;

import static java.util.Objects.requireNonNullElse;

import dev.hookline.config.DurableFile;
import dev.hookline.config.FolderListing;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds and writes the files of tables that name a {@link Model}. */
public final class ModelFiles {

  private static final String README =
      "The files of the tables that 'hookline connect' and 'hookline table add' have added.\n";

  /** Matches the line that opens the columns. Group 1 is the indentation of the first. */
  private static final Pattern COLUMNS =
      Pattern.compile("(?m)^columns: *(?:#.*)?\\R(?=(?: *(?:#.*)?\\R)*+( +)?)");

  private final FolderListing listing;
  private final Map<Path, Optional<Model>> models = new HashMap<>();

  /** Reads the folders of the tables' files. */
  public ModelFiles(List<Path> folders) throws IOException {
    this.listing = FolderListing.read(folders);
  }

  /** Returns a file that names the model. */
  public Optional<Path> fileOf(Model model) {
    return listing.files(FolderListing.YAML).stream()
        .filter(
            file -> models.computeIfAbsent(file, ModelFiles::modelOf).equals(Optional.of(model)))
        .findFirst();
  }

  /** Returns whether a file names the model. */
  public static boolean names(Path file, Model model) {
    return modelOf(file).equals(Optional.of(model));
  }

  /** Returns the file of a table of any kind. */
  public Optional<Path> fileNamed(String table) {
    return listing.entries().stream()
        .filter(file -> FolderListing.name(file).equalsIgnoreCase(table))
        .findFirst();
  }

  /** Returns the whole text of a model's file. */
  public static String textOf(Model model) {
    return TypedTableFile.SCHEMA_LINE + "\nmodel: " + model.name() + "\n";
  }

  /** Writes a new file, which appears whole or not at all. */
  public static Path write(Path folder, String table, String text) throws IOException {
    if (Files.notExists(folder)) {
      // Once its last table is deleted, an empty folder would look like a failed mount.
      Files.writeString(Files.createDirectories(folder).resolve("README"), README);
    }
    Path draft = folder.resolve("." + table + "." + ProcessHandle.current().pid());
    Path file = folder.resolve(table + ".yaml");
    try {
      DurableFile.sync(Files.writeString(draft, text));
      Files.move(draft, file);
    } catch (FileAlreadyExistsException e) { // another command has added it meanwhile
      Files.delete(draft);
    }
    DurableFile.sync(folder);
    return file;
  }

  /** Returns whether the valid file of a typed table has a column. */
  public static boolean hasColumn(Path file, String name) {
    return Settings.load(file, TypedTableFile.class, Map.of()).columns().containsKey(name);
  }

  /**
   * Adds a line to a file's columns, and keeps the rest of its text.
   *
   * @return false, with the file unchanged, if it is read-only or its columns are not a block
   */
  public static boolean addColumn(Path file, String name, String settings) throws IOException {
    Path real = file.toRealPath();
    Path draft = real.resolveSibling("." + name + "." + ProcessHandle.current().pid());
    try {
      String text = Files.readString(real).stripTrailing() + "\n";
      Matcher block = COLUMNS.matcher(text);
      String line = name + ": " + settings + "\n";
      Files.writeString(
          draft,
          block.find()
              ? text.substring(0, block.end())
                  + requireNonNullElse(block.group(1), "  ")
                  + line
                  + text.substring(block.end())
              : text + "columns:\n  " + line);
      if (!hasColumn(draft, name)) {
        return false;
      }
      DurableFile.sync(draft);
      Files.move(draft, real, StandardCopyOption.ATOMIC_MOVE);
      DurableFile.sync(real.resolveSibling("."));
      return true;
    } catch (SettingException | FileSystemException | CharacterCodingException e) {
      return false;
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static Optional<Model> modelOf(Path file) {
    try {
      return Settings.load(file, TypedTableFile.class, Map.of()).model().flatMap(Models::named);
    } catch (SettingException e) { // a rollup, or an error that migrate reports
      return Optional.empty();
    }
  }
}
