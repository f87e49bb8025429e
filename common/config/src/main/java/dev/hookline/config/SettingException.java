package dev.hookline.config;

import java.nio.file.Path;

/**
 * Thrown for an invalid setting. The message is one line with the setting, the error and the fix.
 */
public final class SettingException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;

  private final String setting;
  private final String problem;
  private final boolean malformed;

  /**
   * Creates an exception.
   *
   * @param setting an environment variable, or a path relative to the record that throws; empty for
   *     the whole record
   * @param problem the error and its fix; must not contain a secret
   */
  public SettingException(String setting, String problem) {
    this(setting, problem, /* malformed= */ false);
  }

  private SettingException(String setting, String problem, boolean malformed) {
    super((setting.isEmpty() ? problem : setting + ": " + problem).replaceAll("\\s*\\R\\s*", " "));
    this.setting = setting;
    this.problem = problem;
    this.malformed = malformed;
  }

  /** Creates an exception for invalid YAML or an unknown key. */
  static SettingException malformed(String setting, String problem) {
    return new SettingException(setting, problem, /* malformed= */ true);
  }

  /** Returns whether the file has invalid YAML or an unknown key, rather than a wrong value. */
  public boolean isMalformed() {
    return malformed;
  }

  /** Returns a copy whose setting is prefixed with the parent's path. */
  public SettingException withParent(String path) {
    return new SettingException(Binder.child(path, setting), problem, malformed);
  }

  /** Returns a copy whose message starts with the file. */
  SettingException withFile(Path file) {
    return new SettingException(file.toString(), getMessage(), malformed);
  }
}
