package dev.hookline.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the installation's {@link HashKey}. Its id is recorded separately, and only a key with that
 * id is used, because any other would silently give hashes that do not join with the stored ones.
 * Each of the two comes from a variable, or else from a file among the connections.
 */
public record HashKeyStore(Optional<Path> connections, Map<String, String> environment) {
  private static final String KEY_VARIABLE = "HOOKLINE_HASH_KEY";
  private static final String ID_VARIABLE = "HOOKLINE_HASH_KEY_ID";
  private static final String KEY_FILE = "hash-key";
  private static final String ID_FILE = "hash-key-id";
  private static final int MIN_KEY_LENGTH = 32;

  /** Returns the store of a server, whose environment names the directory of the connections. */
  public static HashKeyStore of(Map<String, String> environment) {
    return new HashKeyStore(
        ConnectionStore.of(environment).map(ConnectionStore::directory), environment);
  }

  /**
   * Reads the key. Nothing is cached, so a restored file applies at once.
   *
   * @throws SettingException if the key is missing, or does not have the recorded id
   */
  public HashKey read() {
    HashKey key = key().orElseThrow(() -> error("is missing; restore it, or set " + KEY_VARIABLE));
    String id =
        recordedId()
            .orElseThrow(() -> error("is not confirmed; set " + ID_VARIABLE + " to " + key.id()));
    if (!id.equals(key.id())) {
      throw error("has the id %s instead of %.8s; restore the original".formatted(key.id(), id));
    }
    return key;
  }

  /** Generates a key, unless there is one or there has been one. The caller must hold a lock. */
  public void generateOnce() {
    if (recordedId().isEmpty() && key().isEmpty()) {
      write(KEY_FILE, ConnectionStore.newSecret().reveal());
    }
    recordFirstKey();
  }

  /** Records the key's id, if there is a key and no id has been recorded yet. */
  public void recordFirstKey() {
    if (recordedId().isEmpty()) {
      key().map(HashKey::id).ifPresent(this::recordId);
    }
  }

  /** Records the id of the only key that may be used. */
  public void recordId(String id) {
    write(ID_FILE, id);
  }

  /** Returns the id of the only key that may be used, if there has ever been a key. */
  public Optional<String> recordedId() {
    return value(ID_VARIABLE, ID_FILE);
  }

  private Optional<HashKey> key() {
    Optional<String> key = value(KEY_VARIABLE, KEY_FILE);
    if (key.filter(text -> text.length() < MIN_KEY_LENGTH).isPresent()) {
      throw error("needs at least " + MIN_KEY_LENGTH + " characters; use 'openssl rand -hex 32'");
    }
    return key.map(Secret::new).map(HashKey::new);
  }

  private Optional<String> value(String variable, String name) {
    String text = new References(Path.of(""), environment).resolve("", "${" + variable + ":-}");
    return Optional.of(text.strip())
        .filter(value -> !value.isEmpty())
        .or(
            () ->
                connections
                    .map(directory -> directory.resolve(name))
                    .filter(Files::exists)
                    .map(file -> SettingFile.readValue("", file)));
  }

  private void write(String name, String text) {
    connections.ifPresent(directory -> ConnectionStore.writeFile(directory.resolve(name), text));
  }

  private static SettingException error(String problem) {
    return new SettingException(
        "", "the hash key " + problem + " (docs/reference/recovery.md#the-hash-key)");
  }

  /** Leaves out the environment, which holds secrets. */
  @Override
  public String toString() {
    return "HashKeyStore" + connections;
  }
}
