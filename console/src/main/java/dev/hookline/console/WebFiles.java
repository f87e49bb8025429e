package dev.hookline.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Serves the {@code /web} resource directories of all jars as if they were one directory. Javalin's
 * own static file handler would read only the first jar. Thread-safe.
 */
final class WebFiles {
  /**
   * The file names that may be requested. Dot segments are excluded, because they could reach
   * resources outside {@code /web}.
   */
  private static final Pattern NAME = Pattern.compile("[\\w-]+\\.\\w+|echarts/\\w[\\w.-]*");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

  private record WebFile(byte[] content, String etag) {}

  private final Map<String, WebFile> files = new ConcurrentHashMap<>();

  private final ApplicationPages application;
  private final Optional<String> sqlEditor;

  WebFiles(ApplicationPages application, Optional<String> sqlEditor) {
    this.application = application;
    this.sqlEditor = sqlEditor;
  }

  /** Sends a file. Javalin turns the response into a 304 if the request has a matching ETag. */
  void send(Context request, String name) {
    WebFile file = files.computeIfAbsent(name, this::load);
    String type = TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain");
    request
        .header("Cache-Control", "max-age=0")
        .header("ETag", file.etag())
        .contentType(type + "; charset=utf-8")
        .result(file.content());
  }

  private WebFile load(String name) {
    try (InputStream in =
        NAME.matcher(name).matches() ? WebFiles.class.getResourceAsStream("/web/" + name) : null) {
      if (in == null) {
        throw new NotFoundResponse("There is no such file.");
      }
      byte[] content =
          name.equals("index.html") ? withApplication(in.readAllBytes()) : in.readAllBytes();
      return new WebFile(content, "\"" + UUID.nameUUIDFromBytes(content) + "\"");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private byte[] withApplication(byte[] page) {
    StringBuilder tags = new StringBuilder();
    sqlEditor.ifPresent(
        address -> tags.append("<meta name=\"sql-editor\" content=\"%s\">".formatted(address)));
    for (String sheet : application.styleSheets()) {
      tags.append("<link rel=\"stylesheet\" href=\"./%s\">".formatted(sheet));
    }
    for (String script : application.scripts()) {
      tags.append("<script type=\"module\" src=\"./%s\"></script>".formatted(script));
    }
    return new String(page, UTF_8).replace("<!-- plugins -->", tags).getBytes(UTF_8);
  }
}
