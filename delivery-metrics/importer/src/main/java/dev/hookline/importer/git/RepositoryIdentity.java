package dev.hookline.importer.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a repository that is imported from a clone.
 *
 * @param id positive, and the same for every form of its URL
 * @param name the path of its URL, such as {@code acme/shop}
 */
public record RepositoryIdentity(long id, String name) {

  /** A password may hold any character, so the host follows the last at sign. */
  private static final Pattern URL =
      Pattern.compile("(?i)(?!file:)[a-z+]+://(?:.*@)?+([^/:]+|\\[[^/]+])(?::\\d*)?/+([^?#]+).*");

  private static final Pattern SCP = Pattern.compile("(?:[^/]*@)?([^/:@]{2,}):/?([^@]+)");

  /** Parses a URL, also in the form of scp; empty for a local path. */
  static Optional<RepositoryIdentity> parse(String url) {
    Matcher parts = (url.contains("://") ? URL : SCP).matcher(url.strip());
    if (!parts.matches()) {
      return Optional.empty();
    }
    String path = parts.group(2).replaceFirst("(\\.git)?/*$", "");
    return Optional.of(of((parts.group(1) + "/" + path).toLowerCase(Locale.ROOT), path));
  }

  /** Derives the id from a hash. It has 52 bits, so that JavaScript reads it exactly. */
  static RepositoryIdentity of(String identity, String name) {
    return new RepositoryIdentity(
        1 + HexFormat.fromHexDigitsToLong(ContentHash.of(identity.getBytes(UTF_8)), 0, 13), name);
  }
}
