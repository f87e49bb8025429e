package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.DurableFile;
import dev.hookline.config.Secret;
import dev.hookline.maintenance.ErasureDirectory;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the erasures in ClickHouse, where all processes read them, and in the directory. */
final class ErasureStore {

  private static final String KEY_FILE = "key";
  private static final String LIST_FILE = "erasures.tsv";

  private final ClickHouseClient writer;
  private final ErasureDirectory directory;
  private final Optional<Secret> givenKey;

  ErasureStore(ClickHouseClient writer, ErasureConfig config) {
    this.writer = writer;
    this.directory = new ErasureDirectory(config.directory());
    this.givenKey = config.key();
  }

  Set<Erasure> readFile() {
    return parse(read(LIST_FILE).orElse("").lines());
  }

  /** Returns the erasures in the table and in the file, without synchronizing the two. */
  Set<Erasure> readAll() {
    Set<Erasure> erasures = new HashSet<>(readTable());
    erasures.addAll(readFile());
    return erasures;
  }

  /** Adds erasures, copies missing erasures between the table and the file, and returns all. */
  Set<Erasure> synchronize(Collection<Erasure> added) {
    Set<Erasure> inTable = readTable();
    Set<Erasure> inFile = readFile();
    Set<Erasure> erasures = new HashSet<>(added);
    erasures.addAll(inTable);
    erasures.addAll(inFile);
    if (erasures.isEmpty()) {
      return erasures;
    }
    // Validates the key before any copy, so that erasures of two keys are never mixed.
    key(erasures);
    if (!inFile.containsAll(erasures)) {
      // The leading line break ends any partial line that a killed process has left.
      directory.write(LIST_FILE, file -> append(file, "\n" + lines(erasures, inFile)));
    }
    if (!inTable.containsAll(erasures)) {
      writer.insert("erasures", "TabSeparated", lines(erasures, inTable).getBytes(UTF_8));
    }
    return erasures;
  }

  /**
   * Returns the HMAC key with which these erasures were hashed, and fails if that key is not
   * available. Before the first erasure, it generates a key in the configured directory.
   */
  ErasureKey key(Set<Erasure> erasures) {
    if (erasures.isEmpty() && secret().isEmpty()) {
      directory.write(KEY_FILE, ErasureStore::createKey);
    }
    Optional<ErasureKey> key = secret().map(ErasureKey::new);
    String advice =
        "set erasure.directory to the directory of the first 'hookline erase', or erasure.key to"
            + " the content of its file 'key'; see docs/operate/personal-data.md";
    if (key.isEmpty()) {
      throw HooklineException.error(
          "the key of the erasures is missing"
              + directory.path().map(path -> " in " + path).orElse("")
              + ": "
              + advice);
    }
    String id = key.get().id();
    if (!erasures.stream().allMatch(erasure -> erasure.keyId().equals(id))) {
      throw HooklineException.error("the erasures were made with another key: " + advice);
    }
    return key.get();
  }

  private Optional<String> secret() {
    return givenKey.map(Secret::reveal).or(() -> read(KEY_FILE).map(String::strip));
  }

  private Set<Erasure> readTable() {
    return parse(writer.text("SELECT key_id, hash, length, is_word FROM erasures", "TSV").lines());
  }

  private static Set<Erasure> parse(Stream<String> lines) {
    return lines.flatMap(line -> Erasure.parse(line).stream()).collect(Collectors.toSet());
  }

  private static String lines(Set<Erasure> erasures, Set<Erasure> known) {
    return erasures.stream()
        .filter(erasure -> !known.contains(erasure))
        .map(erasure -> erasure.line() + "\n")
        .sorted()
        .collect(Collectors.joining());
  }

  /** Creates the key file as a hard link, which is atomic and never replaces an existing key. */
  private static void createKey(Path key) throws IOException {
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    Path draft =
        key.resolveSibling(
            KEY_FILE + "." + ProcessHandle.current().pid() + "." + System.nanoTime());
    append(draft, HexFormat.of().formatHex(random) + "\n");
    try {
      Files.createLink(key, draft);
    } catch (FileAlreadyExistsException e) {
      // Another process was first, and its key applies.
    } finally {
      Files.delete(draft);
    }
    DurableFile.sync(key.resolveSibling("."));
  }

  private Optional<String> read(String name) {
    return directory.read(name, Files::readString);
  }

  /** Returns once the text is on disk. */
  private static void append(Path path, String text) throws IOException {
    try (FileChannel file = ErasureDirectory.openToAppend(path)) {
      Channels.newOutputStream(file).write(text.getBytes(UTF_8));
      file.force(true);
    }
    DurableFile.sync(path.resolveSibling("."));
  }
}
