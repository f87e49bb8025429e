package dev.hookline.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the settings of each connected sender, such as its webhook secrets. {@code hookline
 * connect} writes them, and the gateway, the worker and the commands read them. Each connection is
 * one file, {@code ORG.SOURCE.yaml}, which only its owner can read and which is replaced
 * atomically.
 *
 * @param directory may not exist yet
 */
public record ConnectionStore(Path directory) {

  /** The environment variable that gives the gateway and the worker the store's directory. */
  public static final String VARIABLE = "HOOKLINE_CONNECTIONS";

  private static final String DEMO_SECRET = "demo-secret";
  private static final SecureRandom RANDOM = new SecureRandom();

  public record Key(String org, String source) {}

  /**
   * The {@code webhook} section, which every connection's file has.
   *
   * @param secrets the webhook secrets that the gateway accepts; imported events are signed with
   *     the first
   * @param url the gateway's public address; empty if it has none
   * @param previous the secret that a rotation has replaced
   * @param revision a random id that {@code hookline connect} renews when it changes the secrets or
   *     saves a custom source. Metrics and {@code hookline status} use it to name a secret, as in
   *     {@code connect-REVISION-1}.
   */
  public record Webhook(
      @Setting(min = "1") List<Secret> secrets,
      Optional<String> url,
      Optional<PreviousSecret> previous,
      @Setting("0") String revision) {}

  /** The old secret after a rotation. The gateway still accepts it before {@code until}. */
  public record PreviousSecret(Secret value, Instant until) {}

  /**
   * The time at which {@code hookline connect} last stored access to the provider's API. The file's
   * modification time would not do, because Kubernetes resets it in each pod.
   */
  public record Connected(Instant at) {}

  /** Returns the store in a data directory such as {@code .hookline}. */
  public static ConnectionStore in(Path home) {
    return new ConnectionStore(home.resolve("connections"));
  }

  /** Returns the store in the directory {@code HOOKLINE_CONNECTIONS}; empty if that is not set. */
  public static Optional<ConnectionStore> of(Map<String, String> environment) {
    return Optional.ofNullable(environment.get(VARIABLE))
        .filter(path -> !path.isBlank())
        .map(path -> new ConnectionStore(Path.of(path)));
  }

  /** Generates 256 random bits, as hex digits. */
  public static Secret newSecret() {
    byte[] bytes = new byte[32];
    RANDOM.nextBytes(bytes);
    return new Secret(HexFormat.of().formatHex(bytes));
  }

  /** Lists the connections, sorted by name. */
  public List<Key> keys() {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    return list().files(FolderListing.YAML).stream()
        .map(file -> FolderListing.name(file).split("\\.", -1))
        .filter(parts -> parts.length == 2)
        .map(parts -> new Key(parts[0], parts[1]))
        .distinct()
        .toList();
  }

  /** Throws a {@link SettingException} if a connection has two files. */
  public void requireOneFile(Key key) {
    list().requireUnique(file(key, "yaml"), FolderListing.YAML);
  }

  /** Returns the files that are not read although they look like settings, as a.b.yaml.txt. */
  public List<Path> misnamedFiles() {
    return list().entries().stream()
        .filter(
            file ->
                file.getFileName().toString().matches("(?i)[^.#].*\\.(ya?ml|json|txt)(\\.\\w+)?"))
        .filter(
            file -> !file.getFileName().toString().matches("(?i)[^.]+\\.[^.]+\\.ya?ml|readme.txt"))
        .toList();
  }

  private FolderListing list() {
    try {
      return FolderListing.read(List.of(directory));
    } catch (IOException e) {
      throw new SettingException(VARIABLE, directory + " cannot be read (" + e + ")");
    }
  }

  /**
   * Returns the path {@code ORG.SOURCE.extension}. Pass {@code yaml} for the settings file, which
   * may also exist as {@code .yml} or in capitals.
   */
  public Path file(Key key, String extension) {
    Path usual = directory.resolve(key.org() + "." + key.source() + "." + extension);
    if (!extension.equals("yaml") || Files.exists(usual) || !Files.isDirectory(directory)) {
      return usual;
    }
    return list().files(FolderListing.YAML).stream()
        .filter(file -> FolderListing.name(file).equals(FolderListing.name(usual)))
        .findFirst()
        .orElse(usual);
  }

  /**
   * Reads a section of a connection's file; empty if the connection or the section does not exist.
   */
  public <T extends Record> Optional<T> read(Key key, String section, Class<T> type) {
    Path file = file(key, "yaml");
    return Files.exists(file) ? Settings.load(file, section, type, Map.of()) : Optional.empty();
  }

  /** Reads the {@code webhook} section; empty if the connection does not exist. */
  public Optional<Webhook> webhook(Key key) {
    return read(key, "webhook", Webhook.class);
  }

  /**
   * Returns the time in a connection's {@link Connected} section. If the file does not record that,
   * returns the file's modification time.
   */
  public Instant connectedAt(Key key) {
    try {
      Instant modifiedAt = Files.getLastModifiedTime(file(key, "yaml")).toInstant();
      return read(key, "connected", Connected.class).map(Connected::at).orElse(modifiedAt);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Creates or replaces a connection's file. It first disables the demo's publicly known webhook
   * secrets: see {@link #replaceDemoSecrets}.
   */
  public void write(Key key, JsonNode sections) {
    replaceDemoSecrets();
    writeFile(file(key, "yaml"), sections);
  }

  /**
   * Creates a connection's file, or merges the sections into it. The rest of the file stays as it
   * is, including comments: a section keeps its other keys, and a list keeps its items.
   *
   * @param whole the names of sections that replace the stored ones instead
   */
  public void update(Key key, JsonNode sections, Set<String> whole) {
    Path file = file(key, "yaml");
    String before = Files.exists(file) ? SettingFile.read("", file) : "";
    if (!(new YamlTree(before).root() instanceof Map)) {
      write(key, sections);
      return;
    }
    YamlEditor editor = new YamlEditor(before, new References(directory, Map.of()));
    for (var section : sections.properties()) {
      if (whole.contains(section.getKey())) {
        editor.set(List.of(section.getKey()), section.getValue());
      } else {
        editor.merge(List.of(section.getKey()), section.getValue());
      }
    }
    if (!editor.text().equals(before)) {
      var unused = new YamlTree(editor.text()); // never replace secrets with an unreadable file
      writeFile(file, editor.text().stripTrailing());
    }
  }

  /**
   * Returns the random secret that the gateway accepts instead of the demo's publicly known webhook
   * secrets. Empty until {@link #replaceDemoSecrets} has been called.
   */
  public Optional<Secret> demoSecret() {
    Path file = directory.resolve(DEMO_SECRET);
    return Files.exists(file)
        ? Optional.of(new Secret(SettingFile.readValue("", file)))
        : Optional.empty();
  }

  /**
   * Generates the {@link #demoSecret} if there is none, which disables the demo's public secrets.
   */
  public void replaceDemoSecrets() {
    if (demoSecret().isEmpty()) {
      writeFile(directory.resolve(DEMO_SECRET), newSecret().reveal());
    }
  }

  /** Writes a file that {@link Settings} can load. It is written as JSON, which is valid YAML. */
  public static void writeFile(Path file, JsonNode settings) {
    writeFile(file, settings.toPrettyString().replace("${", "$${"));
  }

  /** Writes a file atomically and durably, readable only by its owner. */
  public static void writeFile(Path file, String text) {
    Path parent = file.toAbsolutePath().getParent();
    try {
      Files.createDirectories(
          parent,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      DurableFile.write(file, (text + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }
}
