package dev.hookline.standalone.servers.npm;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.CachedDirectory;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.process.Executables;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An npm package with a fixed version and checksum. The npm client downloads it, so the user's
 * registry and proxy settings apply. It stays in the cache directory.
 *
 * @param name such as {@code @octokit/webhooks-examples}
 * @param version the exact version
 * @param integrity {@code sha512-<base64>}, as in a lock file
 * @param path the only file or directory to unpack; empty for all
 */
public record NpmPackage(String name, String version, String integrity, String path) {
  /** The ClickHouse engine as a library for Linux on x64: 178 MB packed, 566 MB unpacked. */
  public static final NpmPackage CHDB_LINUX_X64 =
      new NpmPackage(
          "@chdb/lib-linux-x64-gnu",
          "26.7.3-stable.1",
          "sha512-XP97mMqnc5tZpKQywR8N7cLTsHNiTmHr30pC5mzo3jWmukjKn2IBa60c2B/gWUNcuFjOMjWoorQICCqBVj5wpw==");

  /** GitHub's published example payloads. */
  public static final NpmPackage OCTOKIT_WEBHOOKS_EXAMPLES =
      new NpmPackage(
          "@octokit/webhooks-examples",
          "7.6.1",
          "sha512-De6U3XB6O3DtCa7bKgCMzTHdeopqqZ6SNivMYJnK65ierKL1AnNIA0tkRYCRS7lwGT792d+Ps1WbfHlso6MynQ==");

  private static final String SHA512 = "sha512-";
  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(20);
  private static final Duration UNPACK_TIMEOUT = Duration.ofMinutes(5);

  public NpmPackage {
    if (!integrity.startsWith(SHA512) || checksum(integrity).length != 64) {
      throw new IllegalArgumentException("integrity: expected sha512-<base64>, got " + integrity);
    }
  }

  /** Describes a package that is unpacked completely. */
  public NpmPackage(String name, String version, String integrity) {
    this(name, version, integrity, "");
  }

  /**
   * Returns the package's directory in the user's cache, and downloads the package if it is
   * missing.
   */
  public Path fetch() {
    return fetch(CacheDirectory.path(), System.err::println);
  }

  /**
   * Returns the package's directory, and downloads the package if it is missing.
   *
   * @param cache the cache directory, created if missing
   * @throws StandaloneException if npm fails, or the package has the wrong checksum
   * @throws dev.hookline.standalone.servers.MissingPrerequisiteException if npm is needed and
   *     missing
   */
  public Path fetch(Path cache, Consumer<String> progress) {
    Path directory = directory(cache);
    return Files.isDirectory(directory)
        ? directory
        : fetch(
            cache, Executables.require("npm", "install Node.js; npm downloads " + name), progress);
  }

  /** Like {@link #fetch(Path, Consumer)}, with the given npm client. */
  Path fetch(Path cache, Path npm, Consumer<String> progress) {
    Path directory = directory(cache);
    return CachedDirectory.get(
        directory,
        progress,
        work -> {
          progress.accept("downloading " + id() + " with npm (once, into " + directory + ")");
          Path tarball = pack(npm, work, progress);
          if (!MessageDigest.isEqual(sha512(tarball), checksum(integrity))) {
            throw new StandaloneException(
                id() + ": the downloaded package does not have the checksum " + integrity);
          }
          progress.accept("unpacking " + id());
          CommandOutput.check(
              work, UNPACK_TIMEOUT, List.of("tar", "-xzf", tarball.toString(), "package/" + path));
          return work.resolve("package");
        });
  }

  /** Downloads the tarball. Retries once, because a registry may fail briefly. */
  private Path pack(Path npm, Path work, Consumer<String> progress) throws IOException {
    // Use a temporary npm cache, because the default one would keep a second copy and needs a
    // writable home directory.
    String cache = "--cache=" + work.resolve("npm-cache");
    List<String> pack =
        List.of(npm.toString(), "pack", id(), "--loglevel=error", "--ignore-scripts", cache);
    try {
      CommandOutput.check(work, DOWNLOAD_TIMEOUT, pack);
    } catch (StandaloneException e) {
      progress.accept("npm could not download " + id() + "; trying again");
      try {
        CommandOutput.check(work, DOWNLOAD_TIMEOUT, pack);
      } catch (StandaloneException secondFailure) {
        throw new StandaloneException(
            "cannot download %s: check the network and npm's settings, or copy the cache of another machine. %s"
                .formatted(id(), secondFailure.getMessage()),
            secondFailure);
      }
    }
    try (Stream<Path> files = Files.list(work)) {
      return files
          .filter(file -> file.toString().endsWith(".tgz"))
          .findFirst()
          .orElseThrow(() -> new StandaloneException("npm pack created no package in " + work));
    }
  }

  private static byte[] sha512(Path file) throws IOException {
    try (DigestInputStream in =
        new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-512"))) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.getMessageDigest().digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-512", e);
    }
  }

  private static byte[] checksum(String integrity) {
    return Base64.getDecoder().decode(integrity.substring(SHA512.length()));
  }

  private String id() {
    return name + "@" + version;
  }

  /**
   * Returns the package's directory in the cache. The name includes part of the package's {@code
   * integrity} hash, so that different content never shares a directory.
   */
  private Path directory(Path cache) {
    String plainName = name.replace("@", "").replace('/', '-');
    String shortChecksum = HexFormat.of().formatHex(checksum(integrity), 0, 6);
    return cache.resolve("npm").resolve(plainName + "-" + version + "-" + shortChecksum);
  }
}
