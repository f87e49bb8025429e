package dev.hookline.standalone.servers.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders configuration files from resources that contain placeholders such as {@code {{name}}}.
 */
public final class Template {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");
  private static final String ROOT = "/dev/hookline/standalone/servers/";

  private Template() {}

  /**
   * Reads a resource as it is.
   *
   * @param resource path below this module's resources, such as {@code kafka/server.properties}
   * @throws IllegalArgumentException if there is no such resource
   */
  public static String read(String resource) {
    try (InputStream in = Template.class.getResourceAsStream(ROOT + resource)) {
      if (in == null) {
        throw new IllegalArgumentException("no resource " + ROOT + resource);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read resource " + resource, e);
    }
  }

  /**
   * Returns the text of a resource with all placeholders replaced.
   *
   * @param values the values, keyed by the placeholder's name
   * @throws IllegalArgumentException if a placeholder has no value
   */
  public static String render(String resource, Map<String, ?> values) {
    Matcher placeholder = PLACEHOLDER.matcher(read(resource));
    StringBuilder out = new StringBuilder();
    while (placeholder.find()) {
      Object value = values.get(placeholder.group(1));
      if (value == null) {
        throw new IllegalArgumentException(
            "no value for " + placeholder.group(1) + " in " + resource);
      }
      placeholder.appendReplacement(out, Matcher.quoteReplacement(value.toString()));
    }
    return placeholder.appendTail(out).toString();
  }

  /** Renders a resource into a file, creating its directory. */
  public static Path write(String resource, Map<String, ?> values, Path file) {
    try {
      Files.createDirectories(file.getParent());
      return Files.writeString(file, render(resource, values));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }
}
