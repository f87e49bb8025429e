package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import java.util.HexFormat;

/**
 * An identity in 16 bytes: the first half of the SHA-256 of its text. At 10^9 identities the chance
 * that two identities have the same hash is below 10^-20.
 *
 * @param high the first 8 bytes
 * @param low the next 8
 */
record IdentityHash(long high, long low) {

  static IdentityHash of(String identity) {
    String hex = ContentHash.of(identity.getBytes(UTF_8));
    return new IdentityHash(
        HexFormat.fromHexDigitsToLong(hex, 0, 16), HexFormat.fromHexDigitsToLong(hex, 16, 32));
  }

  /** Returns 32 lower-case hex digits, as in the SQL. */
  String hex() {
    return String.format("%016x%016x", high, low);
  }
}
