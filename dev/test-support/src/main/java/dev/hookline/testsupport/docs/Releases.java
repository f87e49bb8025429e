package dev.hookline.testsupport.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads {@code dev/releases}, where each release of Hookline has left files for compatibility
 * tests, such as the checksums of its migrations.
 *
 * @param root the root directory of the git checkout
 */
public record Releases(Path root) {

  /** Returns the releases of the checkout under test. */
  public static Releases ofCheckout() {
    return new Releases(Checkout.root());
  }

  /**
   * Lists the directories in {@code dev/releases} that are named after a version, oldest first.
   *
   * @throws IllegalStateException if there is none
   */
  public List<Path> directories() throws IOException {
    List<Path> releases = list(root.resolve("dev/releases"));
    releases.removeIf(path -> !path.getFileName().toString().matches("\\d+\\.\\d+\\.\\d+"));
    releases.sort(Comparator.comparing(path -> Version.parse(path.getFileName().toString())));
    if (releases.isEmpty()) {
      throw new IllegalStateException("dev/releases has no release: restore it from git");
    }
    return releases;
  }

  /** Lists a file of each release that has it, oldest first. */
  public List<Path> files(String name) throws IOException {
    return directories().stream()
        .map(release -> release.resolve(name))
        .filter(Files::exists)
        .toList();
  }

  /** Returns the directory of a release, or of a commit before 0.1.0. */
  public Path directory(String name) {
    return root.resolve("dev/releases").resolve(name);
  }

  /**
   * Checks that no released migration was changed or removed, and that every new migration has a
   * higher number than the released ones.
   *
   * @param directory the directory of the migrations, relative to the root
   * @return a message for each error, which says how to fix it
   */
  public List<String> validateMigrations(String directory) throws IOException {
    List<String> errors = new ArrayList<>();
    List<Path> releases = directories();
    for (Path release : releases) {
      NavigableMap<String, String> released = checksums(release, directory);
      if (released.isEmpty() && release.equals(releases.get(releases.size() - 1))) {
        throw new IllegalStateException(release + " has no migration in " + directory);
      } else if (released.isEmpty()) {
        continue;
      }
      String last = released.lastKey();
      String fix = "put the change into a new migration, with a higher number than " + last;
      for (Map.Entry<String, String> entry : released.entrySet()) {
        Path retired = root.resolve(directory).resolveSibling("history").resolve(entry.getKey());
        Path file =
            Files.exists(retired) ? retired : root.resolve(directory).resolve(entry.getKey());
        if (!Files.exists(file) || !sha256(file).equals(entry.getValue())) {
          errors.add(
              "%s was released in %s, and is now %s. Restore %s from the tag v%2$s, and %s"
                  .formatted(
                      entry.getKey(),
                      release.getFileName(),
                      Files.exists(file) ? "changed" : "missing",
                      root.relativize(file),
                      fix));
        }
      }
      for (Path file : list(root.resolve(directory))) {
        String name = file.getFileName().toString();
        if (name.endsWith(".sql") && !released.containsKey(name) && number(name) <= number(last)) {
          errors.add(
              "%s is not in %s, so its databases would never apply it. Remove it, and %s"
                  .formatted(name, release.getFileName(), fix));
        }
      }
    }
    return errors;
  }

  /**
   * Reads a release's {@code migrations.sha256}, and returns the checksums of one directory's
   * migrations by file name.
   */
  private static NavigableMap<String, String> checksums(Path release, String directory)
      throws IOException {
    NavigableMap<String, String> checksums = new TreeMap<>();
    for (String line : Files.readAllLines(release.resolve("migrations.sha256"))) {
      String[] fields = line.split("  ", 2);
      // The outbox used to be in libs/ or common/, and delivery-metrics/ had a level of modules.
      Path file = Path.of(fields[1].replaceFirst("^(libs|common)/", "outbox/"));
      if (file.startsWith(Path.of(directory).getName(0))) {
        checksums.put(file.getFileName().toString(), fields[0]);
      }
    }
    return checksums;
  }

  private static int number(String fileName) {
    return Integer.parseInt(fileName.replaceFirst("^V(\\d+).*", "$1"));
  }

  private static String sha256(Path file) throws IOException {
    byte[] text = Files.readString(file).replace("\r\n", "\n").getBytes(UTF_8);
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return new ArrayList<>(files.sorted().toList());
    }
  }
}
