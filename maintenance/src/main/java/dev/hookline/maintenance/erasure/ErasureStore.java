package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.DurableFile;
import dev.hookline.config.Secret;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores the list of erasures in two places: in ClickHouse, where all processes can read it, and in
 * a file, which the restore of a backup cannot roll back. Erasures are only ever added, so the
 * union of both copies is correct.
 */
final class ErasureStore {

  private static final String KEY_FILE = "key";
  private static final String LIST_FILE = "erasures.tsv";

  private final ClickHouseClient writer;
  private final Optional<Path> directory;
  private final Optional<Secret> givenKey;

  ErasureStore(ClickHouseClient writer, ErasureConfig config) {
    this.writer = writer;
    this.directory = config.directory();
    this.givenKey = config.key();
  }

  void requireDirectory() {
    if (directory.isEmpty()) {
      throw HooklineException.error(
          "the installation file has no erasure.directory, so a restored backup would forget this"
              + " erasure: set it; see docs/operate/personal-data.md");
    }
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
    if (directory.isPresent() && !inFile.containsAll(erasures)) {
      // The leading line break ends any partial line that a killed process has left.
      write(LIST_FILE, "\n" + lines(erasures, inFile));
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
    if (erasures.isEmpty() && secret().isEmpty() && directory.isPresent()) {
      createKey(directory.get());
    }
    Optional<ErasureKey> key = secret().map(ErasureKey::new);
    String advice =
        "set erasure.directory to the directory of the first 'hookline erase', or erasure.key to"
            + " the content of its file 'key'; see docs/operate/personal-data.md";
    if (key.isEmpty()) {
      throw HooklineException.error(
          "the key of the erasures is missing"
              + directory.map(path -> " in " + path).orElse("")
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
  private void createKey(Path folder) {
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    String draft = KEY_FILE + "." + ProcessHandle.current().pid() + "." + System.nanoTime();
    write(draft, HexFormat.of().formatHex(random) + "\n");
    try {
      try {
        Files.createLink(folder.resolve(KEY_FILE), folder.resolve(draft));
      } finally {
        Files.delete(folder.resolve(draft));
      }
      DurableFile.sync(folder);
    } catch (FileAlreadyExistsException e) {
      // Another process was first, and its key applies.
    } catch (IOException e) {
      throw failure("write", e);
    }
  }

  private Optional<String> read(String name) {
    // An unreadable directory must fail, not look empty.
    Optional<Path> file =
        directory.map(path -> path.resolve(name)).filter(f -> !Files.notExists(f));
    try {
      return file.isPresent() ? Optional.of(Files.readString(file.get())) : Optional.empty();
    } catch (IOException e) {
      throw failure("read", e);
    }
  }

  /** Appends to a file that only its owner can read, and returns once the text is on disk. */
  private void write(String name, String text) {
    Path folder = directory.orElseThrow();
    try {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      try (FileChannel file =
          FileChannel.open(
              folder.resolve(name),
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
        ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(UTF_8));
        while (bytes.hasRemaining()) {
          file.write(bytes);
        }
        file.force(true);
      }
      DurableFile.sync(folder);
    } catch (IOException e) {
      throw failure("write", e);
    }
  }

  private HooklineException failure(String verb, IOException cause) {
    return HooklineException.error(
        "cannot %s the erasures in %s (%s): check erasure.directory and its owner"
            .formatted(verb, directory.orElseThrow(), cause),
        cause);
  }
}
