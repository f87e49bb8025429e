package dev.hookline.standalone.supervisor;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The directory of a local stack: the data of each component, {@code logs/}, {@code passwords/},
 * {@code state.json} and {@code installation.yaml}.
 *
 * @param directory absolute
 */
public record Home(Path directory) {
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

  /** The file by which the commands find the stack; may not exist yet. */
  public Path installationFile() {
    return directory.resolve("installation.yaml");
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
    Path temporary = directory.resolve("state.json.next");
    try {
      Files.createDirectories(directory);
      Files.write(temporary, JSON.writeValueAsBytes(state));
      Files.move(
          temporary,
          stateFile(),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + stateFile(), e);
    }
  }
}
