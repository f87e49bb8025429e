package dev.hookline.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Objects;

/**
 * A signing secret or password. {@link #toString()} is masked, so logs and errors cannot leak it.
 */
public final class Secret {

  private static final String MASK = "****";

  private final String value;

  /**
   * Wraps a secret.
   *
   * @throws IllegalArgumentException if the value is blank, because anyone could sign with an empty
   *     secret
   */
  public Secret(String value) {
    Objects.requireNonNull(value, "value");
    if (value.isBlank()) {
      throw new IllegalArgumentException("a secret must not be blank");
    }
    this.value = value;
  }

  /** Returns the secret as configured. It must not be logged. */
  public String reveal() {
    return value;
  }

  /** Returns the UTF-8 bytes in a new array, for use as a MAC key. */
  public byte[] bytes() {
    return value.getBytes(UTF_8);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Secret that && value.equals(that.value);
  }

  @Override
  public int hashCode() {
    return value.hashCode();
  }

  @Override
  public String toString() {
    return MASK;
  }
}
