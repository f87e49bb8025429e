package dev.hookline.importer.host;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.text;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.reconciler.api.ApiException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Helpers for GraphQL requests and their pagination. */
public final class GraphQl {
  private GraphQl() {}

  /** Reads a query from the class path. */
  public static String load(String resource) {
    try (InputStream in = GraphQl.class.getResourceAsStream(resource)) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the JSON body of a GraphQL request. */
  public static String request(String query, String operation, ObjectNode variables) {
    return object("query", query, "operationName", operation, "variables", variables).toString();
  }

  /** Returns an error's message in one line. */
  public static String message(JsonNode error) {
    return error.path("message").asText().replaceAll("\\p{Cntrl}", " ");
  }

  /**
   * Streams the nodes of a paginated GraphQL list. Each further page is requested when it is
   * needed.
   */
  public static Stream<JsonNode> nodes(JsonNode firstPage, Function<String, JsonNode> pageAfter) {
    Set<String> cursors = new HashSet<>();
    return Stream.iterate(
            firstPage,
            page -> page != null && page.isObject(),
            page -> hasNext(page) ? pageAfter.apply(next(page, cursors)) : null)
        .flatMap(page -> page.path("nodes").valueStream())
        .filter(JsonNode::isObject);
  }

  /** Returns whether another page of a GraphQL list follows this one. */
  public static boolean hasNext(JsonNode page) {
    return text(page, "/pageInfo/hasNextPage").equals("true");
  }

  /**
   * Returns the cursor of the next page and adds it to {@code cursors}. Throws if the set already
   * contains it, because the pagination would then never end.
   */
  public static String next(JsonNode page, Set<String> cursors) {
    String cursor = text(page, "/pageInfo/endCursor");
    if (!cursors.add(cursor)) {
      throw ApiException.retryable(
          "the pagination does not end: the API returned the same cursor twice");
    }
    return cursor;
  }
}
