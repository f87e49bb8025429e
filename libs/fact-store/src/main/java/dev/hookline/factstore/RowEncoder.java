package dev.hookline.factstore;

import dev.hookline.facts.row.Fact;
import dev.hookline.model.ObjectType;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** Encodes one fact after the other in RowBinary, and hashes it. Not thread-safe. */
final class RowEncoder {

  private final ByteArrayOutputStream key = new ByteArrayOutputStream();
  private final ByteArrayOutputStream content = new ByteArrayOutputStream();
  private final MessageDigest sha256;

  RowEncoder() {
    try {
      sha256 = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }

  void encode(FactTable table, Fact fact) {
    key.reset();
    content.reset();
    ObjectType.visitValues(
        fact,
        (column, value) -> {
          table.write(column, value, content);
          if (table.key().contains(column.name())) {
            table.write(column, value, key);
          }
        });
  }

  byte[] content() {
    return content.toByteArray();
  }

  /** Returns the first 64 bits of the key's SHA-256. Stored row ids depend on it. */
  long keyHash() {
    return hash(key);
  }

  long contentHash() {
    return hash(content);
  }

  private long hash(ByteArrayOutputStream bytes) {
    return ByteBuffer.wrap(sha256.digest(bytes.toByteArray())).getLong();
  }
}
