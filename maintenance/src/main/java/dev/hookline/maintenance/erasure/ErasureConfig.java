package dev.hookline.maintenance.erasure;

import dev.hookline.config.Secret;
import dev.hookline.config.SettingException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where erasures are kept outside ClickHouse.
 *
 * @param directory holds the HMAC key and the list of erasures; the first erasure creates both
 * @param key the HMAC key to use instead of the directory's key, for processes that share no disk
 */
public record ErasureConfig(Optional<Path> directory, Optional<Secret> key) {

  /** Settings without a directory or a key, which are enough while nothing has been erased. */
  public static final ErasureConfig NONE = new ErasureConfig(Optional.empty(), Optional.empty());

  private static final int MIN_KEY_LENGTH = 32;

  public ErasureConfig {
    if (key.isPresent() && key.get().reveal().length() < MIN_KEY_LENGTH) {
      throw new SettingException(
          "key",
          "must have at least " + MIN_KEY_LENGTH + " characters; use 'openssl rand -hex 32'");
    }
  }
}
