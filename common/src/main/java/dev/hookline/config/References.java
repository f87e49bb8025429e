package dev.hookline.config;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resolves the references in a setting's value. {@code ${NAME}} and {@code ${NAME:-default}} read
 * an environment variable, {@code ${file:PATH}} reads a file. If the variable {@code NAME_FILE} is
 * set, {@code ${NAME}} reads the file at that path. A doubled dollar sign escapes a reference. As
 * in a shell, the default also applies to an empty variable.
 *
 * @param directory the base of relative paths
 */
record References(Path directory, Map<String, String> environment) {

  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\$\\$\\{|\\$\\{file:(?<file>[^}]+)\\}"
              + "|\\$\\{(?<name>[A-Za-z_][A-Za-z0-9_]*)(?::-(?<fallback>[^}]*))?\\}|\\$\\{");

  /**
   * Replaces each reference such as {@code ${NAME}} in a text by its value. References within those
   * values are left as they are.
   *
   * @param path the setting's path, for error messages
   * @throws SettingException if a reference is malformed or has no value
   */
  String resolve(String path, String text) {
    return REFERENCE
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(value(path, (Matcher) found)));
  }

  private String value(String path, Matcher reference) {
    String name = reference.group("name");
    if (reference.group().equals("$${")) {
      return "${";
    }
    if (reference.group("file") != null) {
      return SettingFile.readValue(path, directory.resolve(reference.group("file")));
    }
    if (name == null) {
      throw new SettingException(
          path,
          "has a '${' that is none of ${NAME}, ${NAME:-default} and ${file:PATH}; write $${ for a"
              + " literal ${");
    }
    String value = variable(name);
    String fallback = reference.group("fallback");
    if (fallback != null && (value == null || value.isEmpty())) {
      return fallback;
    }
    if (value == null) {
      throw new SettingException(
          path, "the environment variable " + name + " is not set; set it, or " + name + "_FILE");
    }
    return value;
  }

  private String variable(String name) {
    String value = environment.get(name);
    String file = environment.getOrDefault(name + "_FILE", "").strip();
    if (file.isEmpty()) {
      return value;
    }
    String text = SettingFile.readValue(name + "_FILE", Path.of(file));
    if (value != null && !value.isEmpty() && !value.equals(text)) {
      throw new SettingException(
          name + "_FILE", "is set, and so is " + name + " to another value; unset one of them");
    }
    return text;
  }
}
