package dev.hookline.sink.clickhouse.internal.settings;

import java.io.Serializable;
import java.util.Objects;

/**
 * A password that {@link #toString} does not show.
 *
 * @param reveal the password; empty for none
 */
public record HiddenPassword(String reveal) implements Serializable {

  /** Rejects null. */
  public HiddenPassword {
    Objects.requireNonNull(reveal, "password");
  }

  @Override
  public String toString() {
    return reveal.isEmpty() ? "none" : "***";
  }
}
