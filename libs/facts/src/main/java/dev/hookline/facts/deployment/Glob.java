package dev.hookline.facts.deployment;

/** Matches the catalog's patterns for tags, in which {@code *} stands for any text. */
final class Glob {
  private Glob() {}

  /** An empty pattern matches every name. */
  static boolean matches(String pattern, String name) {
    String[] parts = pattern.split("\\*", -1);
    if (parts.length == 1) {
      return pattern.isEmpty() || pattern.equals(name);
    }
    String last = parts[parts.length - 1];
    int position = parts[0].length();
    for (int i = 1; i < parts.length - 1; i++) {
      int found = name.indexOf(parts[i], position);
      if (found < 0) {
        return false;
      }
      position = found + parts[i].length();
    }
    return name.startsWith(parts[0])
        && name.endsWith(last)
        && position + last.length() <= name.length();
  }
}
