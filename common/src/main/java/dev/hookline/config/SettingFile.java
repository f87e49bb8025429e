package dev.hookline.config;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a text file that holds settings or a single value. */
public final class SettingFile {

  private static final int MAX_BYTES = 1 << 20;

  private SettingFile() {}

  /**
   * Reads the whole file, without a byte order mark.
   *
   * @param setting the setting that holds the file's path, for error messages; empty if there is
   *     none
   * @throws SettingException if the file is unreadable, larger than 1 MiB or not UTF-8
   */
  public static String read(String setting, Path file) {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new SettingException(setting, file + " is larger than 1 MiB; check the path");
      }
      String text = Files.readString(file);
      if (text.indexOf(0) >= 0) {
        throw new CharacterCodingException(); // UTF-16 without a byte order mark
      }
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (NoSuchFileException e) {
      throw new SettingException(setting, file + " does not exist; check the path");
    } catch (CharacterCodingException e) {
      throw new SettingException(
          setting, file + " is not UTF-8 text; save it with the encoding UTF-8");
    } catch (IOException e) {
      throw new SettingException(
          setting, file + " cannot be read (" + e + "); check the path and permissions");
    }
  }

  /**
   * Reads a single value, such as a secret, and strips surrounding whitespace.
   *
   * @throws SettingException if the file is blank, or if {@link #read} fails
   */
  static String readValue(String setting, Path file) {
    String value = read(setting, file).strip();
    if (value.isEmpty()) {
      throw new SettingException(setting, file + " is empty; write the value into it");
    }
    return value;
  }
}
