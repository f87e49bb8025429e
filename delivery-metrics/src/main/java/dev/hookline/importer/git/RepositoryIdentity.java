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
 * @param id a positive number that is the same for every form of the repository's URL
 * @param name the path of the URL, such as {@code acme/shop}, or the directory's name if the clone
 *     has no remote URL
 */
public record RepositoryIdentity(long id, String name) {

  /**
   * Matches a URL with a scheme. The host starts after the last at sign, because a password may
   * contain any character.
   */
  private static final Pattern URL =
      Pattern.compile("(?i)(?!file:)[a-z+]+://(?:.*@)?+([^/:]+|\\[[^/]+])(?::\\d*)?/+([^?#]+).*");

  private static final Pattern SCP = Pattern.compile("(?:[^/]*@)?([^/:@]{2,}):/?([^@]+)");

  /**
   * Parses a remote URL, which may have the scp form {@code host:path}. Returns empty for a local
   * path.
   */
  static Optional<RepositoryIdentity> parse(String url) {
    Matcher parts = (url.contains("://") ? URL : SCP).matcher(url.strip());
    if (!parts.matches()) {
      return Optional.empty();
    }
    String path = parts.group(2).replaceFirst("(\\.git)?/*$", "");
    return Optional.of(of((parts.group(1) + "/" + path).toLowerCase(Locale.ROOT), path));
  }

  /**
   * Creates an instance whose id is a hash of the string {@code identity}. The hash has 52 bits, so
   * that JavaScript can represent it exactly.
   */
  static RepositoryIdentity of(String identity, String name) {
    return new RepositoryIdentity(
        1 + HexFormat.fromHexDigitsToLong(ContentHash.of(identity.getBytes(UTF_8)), 0, 13), name);
  }
}
