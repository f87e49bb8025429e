package dev.hookline.standalone.servers;

import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

/**
 * The passwords of a stack: those of ClickHouse's five users, Redis and PostgreSQL. Each is in a
 * file such as {@code passwords/analyst}, which only its owner reads. The servers take them from
 * there at every start.
 */
public enum Password {
  MIGRATION,
  JOB,
  WRITER,
  AUDITOR,
  ANALYST,
  REDIS,
  OUTBOX;

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int RANDOM_BYTES = 24;

  /**
   * Makes the stack's directory private, stores the passwords that the environment sets, and
   * generates the missing ones. The caller must hold the stack's lock.
   *
   * @throws StandaloneException if a variable cannot be used, or a file cannot be written
   */
  public static void prepareAll(DataDirectory stack, Map<String, String> environment) {
    stack.makePrivate();
    for (Password password : values()) {
      try {
        String given = password.given(environment);
        if (!given.isEmpty()) {
          password.store(stack, given);
        } else if (!Files.exists(password.file(stack)) || password.read(stack).isEmpty()) {
          byte[] random = new byte[RANDOM_BYTES];
          RANDOM.nextBytes(random);
          password.store(stack, HexFormat.of().formatHex(random));
        }
      } catch (IOException e) {
        throw new StandaloneException("cannot prepare " + password.variable() + ": " + e, e);
      }
    }
  }

  /** Returns the variables that lead a process to the stack's files, whatever it inherits. */
  public static Map<String, String> variables(DataDirectory stack) {
    Map<String, String> variables = new HashMap<>();
    for (Password password : values()) {
      variables.put(password.variable(), "");
      variables.put(password.variable() + "_FILE", password.file(stack).toString());
    }
    return variables;
  }

  /** Returns the SHA-256 of a password in hex, as ClickHouse and Redis store it. */
  public static String sha256(String password) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      return HexFormat.of().formatHex(digest.digest(password.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Reads it from a stack that was {@linkplain #prepareAll prepared}. */
  public String read(DataDirectory stack) {
    try {
      return Files.readString(file(stack)).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file(stack), e);
    }
  }

  /** Returns its name in lower case, which is also the name of its file. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  private String variable() {
    return "HOOKLINE_" + name() + "_PASSWORD";
  }

  private Path file(DataDirectory stack) {
    return stack.data("passwords").resolve(label());
  }

  private String given(Map<String, String> environment) throws IOException {
    String value = environment.getOrDefault(variable(), "");
    String file = environment.getOrDefault(variable() + "_FILE", "").strip();
    String given = file.isEmpty() ? value : Files.readString(Path.of(file)).strip();
    if (!value.isEmpty() && !value.equals(given)) {
      throw new StandaloneException(
          "%1$s and %1$s_FILE have different values: unset one of them".formatted(variable()));
    }
    if (!given.equals(given.strip()) || given.chars().anyMatch(Character::isISOControl)) {
      throw new StandaloneException(
          variable() + " has a control character, or a space at its start or end: remove it");
    }
    return given;
  }

  /** The file gets its name last, so a start that is killed leaves no partial password. */
  private void store(DataDirectory stack, String value) throws IOException {
    Path next = Files.createDirectories(stack.data("passwords")).resolve(label() + ".next");
    Files.deleteIfExists(next);
    Files.createFile(
        next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(next, value, WRITE, SYNC);
    Files.move(next, file(stack), StandardCopyOption.ATOMIC_MOVE);
  }
}
