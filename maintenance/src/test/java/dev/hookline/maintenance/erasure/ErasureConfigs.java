package dev.hookline.maintenance.erasure;

import java.nio.file.Path;
import java.util.Optional;

final class ErasureConfigs {

  private ErasureConfigs() {}

  /** Keeps the key and the erasures in a directory. */
  static ErasureConfig in(Path directory) {
    return new ErasureConfig(Optional.of(directory), Optional.empty());
  }
}
