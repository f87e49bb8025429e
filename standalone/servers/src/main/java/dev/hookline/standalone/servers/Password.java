package dev.hookline.standalone.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

/**
 * The passwords of ClickHouse's six users, the console, Redis and PostgreSQL, and the console's two
 * access tokens. Each password is in a file such as {@code passwords/analyst}, which only its owner
 * can read. The servers read these files at every start.
 */
public enum Password {
  MIGRATION,
  JOB,
  WRITER,
  AUDITOR,
  ANALYST,
  BUILDER,
  CONSOLE,
  READ_TOKEN,
  METRICS_TOKEN,
  REDIS,
  OUTBOX;

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int RANDOM_BYTES = 24;

  /**
   * The minimum length of the console's password and tokens. A shorter value must not be stored,
   * because the console would then fail to start.
   */
  private static final int MIN_CONSOLE_LENGTH = 16;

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
        String configured = password.fromEnvironment(environment);
        if (!configured.isEmpty()) {
          PrivateFile.write(password.file(stack), configured);
        } else if (!Files.exists(password.file(stack)) || password.read(stack).isEmpty()) {
          PrivateFile.write(password.file(stack), generate());
        }
      } catch (IOException e) {
        throw new StandaloneException("cannot prepare " + password.variable() + ": " + e, e);
      }
    }
  }

  /**
   * Returns the environment variables that pass the passwords to a child process as files. For
   * example, {@code HOOKLINE_REDIS_PASSWORD_FILE} is set, and {@code HOOKLINE_REDIS_PASSWORD} is
   * emptied so that it is not inherited.
   */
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

  /** Reads the password from a stack that was {@linkplain #prepareAll prepared}. */
  public String read(DataDirectory stack) {
    try {
      return Files.readString(file(stack)).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file(stack), e);
    }
  }

  /** Returns the constant's name in lower case, which is also the name of the password file. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  private String variable() {
    return "HOOKLINE_" + name() + (isToken() ? "" : "_PASSWORD");
  }

  private boolean isToken() {
    return this == READ_TOKEN || this == METRICS_TOKEN;
  }

  /** Returns the path of the password file, which exists once the stack has been started. */
  public Path file(DataDirectory stack) {
    return stack.data("passwords").resolve(label());
  }

  private String fromEnvironment(Map<String, String> environment) throws IOException {
    String value = environment.getOrDefault(variable(), "");
    String file = environment.getOrDefault(variable() + "_FILE", "").strip();
    String configured = file.isEmpty() ? value : Files.readString(Path.of(file)).strip();
    if (!value.isEmpty() && !value.equals(configured)) {
      throw new StandaloneException(
          "%1$s and %1$s_FILE have different values: unset one of them".formatted(variable()));
    }
    if (!configured.equals(configured.strip())
        || configured.chars().anyMatch(Character::isISOControl)) {
      throw new StandaloneException(
          variable() + " has a control character, or a space at its start or end: remove it");
    }
    boolean isShort = !configured.isEmpty() && configured.length() < MIN_CONSOLE_LENGTH;
    if (isShort && (this == CONSOLE || isToken())) {
      throw new StandaloneException(
          "%s must have at least %d characters: choose a longer value, or unset it"
              .formatted(variable(), MIN_CONSOLE_LENGTH));
    }
    return configured;
  }

  /** Returns 192 random bits in hex. */
  public static String generate() {
    byte[] random = new byte[RANDOM_BYTES];
    RANDOM.nextBytes(random);
    return HexFormat.of().formatHex(random);
  }
}
