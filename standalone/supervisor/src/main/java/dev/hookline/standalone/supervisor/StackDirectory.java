package dev.hookline.standalone.supervisor;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.hookline.clients.HooklineException;
import dev.hookline.config.DurableFile;
import dev.hookline.config.FolderListing;
import dev.hookline.standalone.servers.DirectoryLock;
import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives the supervisor and the commands access to a local stack's data directory, which contains
 * each component's data, {@code logs/}, {@code passwords/}, {@code state.json} and {@code
 * installation.yaml}.
 *
 * @param directory an absolute path
 */
public record StackDirectory(Path directory) {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

  /** Returns the directory of the components' logs, which may not exist yet. */
  public Path logs() {
    return directory.resolve("logs");
  }

  /** Returns the log of a detached supervisor, which may not exist yet. */
  public Path supervisorLog() {
    return logs().resolve("supervisor.log");
  }

  /**
   * Returns the installation file, from which the commands learn the stack's addresses. It may not
   * exist yet.
   */
  public Path installationFile() {
    return directory.resolve("installation.yaml");
  }

  /** Returns the log files by component name; empty if no stack was started here. */
  public Map<String, Path> logFiles() throws IOException {
    Map<String, Path> logs = new TreeMap<>();
    if (Files.isDirectory(logs())) {
      try (DirectoryStream<Path> files = Files.newDirectoryStream(logs(), "*.log")) {
        for (Path file : files) {
          logs.put(file.getFileName().toString().replaceFirst("\\.log$", ""), file);
        }
      }
    }
    Path jobManager = logs.get(LocalStack.JOB_MANAGER);
    if (jobManager != null) {
      logs.put("flink", jobManager);
    }
    return logs;
  }

  /**
   * Locks a subdirectory.
   *
   * @param error the message if another process has the lock; {@code %s} stands for this data
   *     directory
   */
  DirectoryLock lock(String subdirectory, String error) {
    try {
      return DirectoryLock.take(directory.resolve(subdirectory));
    } catch (StandaloneException e) {
      if (e.getCause() != null) {
        throw e; // an I/O error, such as a full disk
      }
      throw HooklineException.error(error.formatted(directory), e);
    }
  }

  private Path stateFile() {
    return directory.resolve("state.json");
  }

  /**
   * Reads the state that the last supervisor wrote.
   *
   * @return empty when no stack was ever started here
   * @throws UncheckedIOException when the file cannot be read as a state
   */
  public Optional<StackState> state() {
    try {
      return Optional.of(JSON.readValue(Files.readAllBytes(stateFile()), StackState.class));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(
          stateFile() + " is not a state file (" + e.getOriginalMessage() + "): remove it", e);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + stateFile(), e);
    }
  }

  /** Writes the state atomically, so that a reader never sees half of it. */
  void write(StackState state) {
    try {
      DurableFile.write(stateFile(), JSON.writeValueAsBytes(state));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + stateFile(), e);
    }
  }

  /**
   * Copies {@code conf/tables} from the release archive into the data directory, unless the data
   * directory already has that folder. Users edit the copy, because the archive may be read-only
   * and is replaced by an upgrade.
   *
   * <p>The archive that ran here before takes precedence, because 0.3.0 read the users' tables from
   * there.
   */
  void copyTablesOfArchive(Path archive) {
    Path conf = directory.resolve("conf");
    if (Files.exists(conf.resolve("tables"))) {
      return;
    }
    Stream.concat(state().map(StackState::dist).map(Path::of).stream(), Stream.of(archive))
        .map(dist -> dist.resolve("conf/tables"))
        .filter(Files::isDirectory)
        .findFirst()
        .ifPresent(tables -> copyTables(tables, conf));
  }

  /** Puts this release's JSON Schemas where the first lines of the users' files look for them. */
  void copySchemas(Path shippedConf, Consumer<String> log) {
    Path own = directory.resolve("conf/schemas");
    try {
      for (Path schema :
          FolderListing.read(List.of(shippedConf.resolve("schemas"))).files("json")) {
        Path copy = Files.createDirectories(own).resolve(schema.getFileName());
        if (Files.notExists(copy) || Files.mismatch(schema, copy) >= 0) {
          DurableFile.write(copy, Files.readAllBytes(schema));
        }
      }
    } catch (IOException e) { // conf may be read-only, and only editors need the schemas
      log.accept("warning: the schemas for editors were not copied to " + own + ": " + e);
    }
  }

  /** The copy appears whole or not at all, because a missing file would drop its table. */
  private static void copyTables(Path tables, Path conf) {
    Path draft = conf.resolveSibling("conf.new");
    try (Stream<Path> files = Files.list(tables)) {
      Path own = Files.createDirectories(draft.resolve("tables"));
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        DurableFile.write(own.resolve(file.getFileName()), Files.readAllBytes(file));
      }
      Files.move(own, Files.createDirectories(conf).resolve("tables"));
      Files.delete(draft);
    } catch (IOException e) {
      throw HooklineException.error("cannot copy " + tables + " to " + conf + ": " + e, e);
    }
  }
}
