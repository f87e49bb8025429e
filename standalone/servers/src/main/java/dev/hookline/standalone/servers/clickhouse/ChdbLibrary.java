package dev.hookline.standalone.servers.clickhouse;

import dev.hookline.standalone.servers.MissingPrerequisiteException;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.npm.NpmPackage;
import java.nio.file.Path;
import java.util.Locale;

/** Downloads and checks {@code libchdb.so}, which is the ClickHouse engine as a shared library. */
public final class ChdbLibrary {
  /** The expected size of the library in {@link NpmPackage#CHDB_LINUX_X64}. */
  private static final long BYTES = 566_330_096;

  private ChdbLibrary() {}

  /**
   * Returns the library in the cache directory. Downloads it if it is missing.
   *
   * @throws MissingPrerequisiteException if the platform is not Linux on x64
   */
  public static Path fetch() {
    requirePlatform(System.getProperty("os.name"), System.getProperty("os.arch"));
    return requireComplete(NpmPackage.CHDB_LINUX_X64.fetch().resolve("libchdb.so"));
  }

  /**
   * Checks the library's size. A copied cache may be incomplete, and a truncated library crashes
   * the JVM.
   */
  static Path requireComplete(Path library) {
    if (library.toFile().length() != BYTES) {
      throw new StandaloneException(
          "the ClickHouse engine is incomplete: remove %s, and start again to download it"
              .formatted(library.getParent()));
    }
    return library;
  }

  static void requirePlatform(String os, String architecture) {
    boolean x64 = architecture.equals("amd64") || architecture.equals("x86_64");
    if (!os.toLowerCase(Locale.ROOT).equals("linux") || !x64) {
      throw new MissingPrerequisiteException(
          String.format(
              "The embedded ClickHouse runs on linux-x64 only, and this is %s on %s: use the"
                  + " containers instead (docker compose up)",
              os, architecture));
    }
  }
}
