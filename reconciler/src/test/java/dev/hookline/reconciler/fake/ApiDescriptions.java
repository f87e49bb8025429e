package dev.hookline.reconciler.fake;

import static dev.hookline.reconciler.api.ApiFields.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.standalone.servers.npm.NpmPackage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Compares requests and responses with GitHub's OpenAPI description and its GraphQL schema. The
 * fake server may leave fields of a REST response out. It may not have a path, parameter, status,
 * field or type that GitHub does not have.
 */
public final class ApiDescriptions {
  private static final NpmPackage OPENAPI =
      new NpmPackage(
          "@octokit/openapi",
          "24.0.0",
          "sha512-KIpEIm6oND1tyTT3m/xyJZVJuduifs9BKLevaIjm+MBheg4ossTzLrx2leNgJoXccoIx5SjGGH/Esu/yecjirg==",
          "generated/api.github.com.json");
  private static final NpmPackage SCHEMA =
      new NpmPackage(
          "@octokit/graphql-schema",
          "15.26.1",
          "sha512-RFDC2MpRBd4AxSRvUeBIVeBU7ojN/SxDfALUd7iVYOSeEK3gZaqR2MGOysj4Zh2xj2RY5fQAUT+Oqq7hWTraMA==",
          "schema.json");

  /** GraphQL's reference implementation, which has no dependencies. */
  private static final NpmPackage GRAPHQL =
      new NpmPackage(
          "graphql",
          "16.11.0",
          "sha512-mS1lbMsxgQj6hge1XZ6p7GPhbrtFwUFYi3wRzXAC/FmYnyXMTvvI3td3rjmQ2u8ewXueaSvRPWaEcgVVOT9Jnw==");

  /**
   * A script that runs each query against GitHub's schema with the recorded response as its data,
   * which must reproduce the response. It shortens the simulator's ids to fit GraphQL's Int.
   */
  private static final String SCRIPT =
      """
      const [, library, description] = process.argv;
      const {buildClientSchema, graphqlSync} = require(library);
      const schema = buildClientSchema(require(description), {assumeValid: true});
      const small = (name, value) => name === 'databaseId' ? value % 2 ** 31 : value;
      for (const {body, response} of JSON.parse(require('fs').readFileSync(0, 'utf8'), small)) {
        const {query, variables, operationName} = JSON.parse(body);
        const result = graphqlSync({schema, source: query, variableValues: variables, operationName, rootValue: response.data});
        require('assert').deepStrictEqual(JSON.parse(JSON.stringify(result)), response);
      }
      """;

  private static final JsonNode REST = read();

  private ApiDescriptions() {}

  private static JsonNode read() {
    try {
      return FakeApiServer.JSON.readTree(OPENAPI.fetch().resolve(OPENAPI.path()).toFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the violations of the GraphQL schema, or an empty string. */
  public static String graphQlViolations(List<FakeApiServer.Exchange> exchanges)
      throws IOException {
    var queries =
        exchanges.stream().filter(exchange -> exchange.route().endsWith("/graphql")).toList();
    assertThat(queries).isNotEmpty();
    Process node =
        new ProcessBuilder(
                "timeout",
                "--verbose",
                "120",
                "node",
                "-e",
                SCRIPT,
                GRAPHQL.fetch().toString(),
                SCHEMA.fetch().resolve(SCHEMA.path()).toString())
            .redirectErrorStream(true)
            .start();
    FakeApiServer.JSON.writeValue(node.getOutputStream(), queries);
    return new String(node.getInputStream().readAllBytes(), UTF_8);
  }

  /** Returns the violations of the OpenAPI description. */
  public static List<String> restViolations(List<FakeApiServer.Exchange> exchanges) {
    return exchanges.stream()
        .filter(exchange -> !exchange.route().matches("\\w+ /(graphql|rest/.*)"))
        .flatMap(ApiDescriptions::violations)
        .distinct()
        .toList();
  }

  private static Stream<String> violations(FakeApiServer.Exchange exchange) {
    String[] route = exchange.route().split(" ", 2);
    JsonNode operation = REST.path("paths").path(route[1]).path(route[0].toLowerCase(Locale.ROOT));
    List<String> parameters =
        operation
            .path("parameters")
            .valueStream()
            .map(parameter -> text(resolved(parameter), "/name"))
            .toList();
    return Stream.concat(
        exchange.parameters().stream()
            .filter(name -> !parameters.contains(name))
            .map(name -> exchange.route() + " ?" + name + " is unknown"),
        violations(
            exchange.route() + " ",
            exchange.response(),
            resolved(operation.at("/responses/" + exchange.status()))
                .at("/content/application~1json/schema")));
  }

  private static Stream<String> violations(String path, JsonNode value, JsonNode reference) {
    JsonNode schema = resolved(reference);
    JsonNode choices = schema.path(schema.has("oneOf") ? "oneOf" : "anyOf");
    if (schema.isMissingNode()) {
      return Stream.of(path + " is unknown");
    } else if (value.isNull()) {
      return schema.path("nullable").asBoolean()
          ? Stream.empty()
          : Stream.of(path + " is never null");
    } else if (!choices.isEmpty()) {
      return choices
          .valueStream()
          .map(choice -> violations(path, value, choice).toList())
          .min(Comparator.comparing(List::size))
          .orElseThrow()
          .stream();
    }
    String type = value.getNodeType().name().toLowerCase(Locale.ROOT);
    if (!schema.path("type").asText(type).replace("integer", "number").equals(type)
        || (schema.has("enum") && schema.get("enum").valueStream().noneMatch(value::equals))) {
      return Stream.of(path + " cannot be " + value);
    } else if (value.isArray()) {
      return value.valueStream().flatMap(item -> violations(path, item, schema.path("items")));
    }
    return value
        .propertyStream()
        .filter(any -> schema.has("properties"))
        .flatMap(
            field ->
                violations(
                    path + "." + field.getKey(),
                    field.getValue(),
                    schema.path("properties").path(field.getKey())));
  }

  private static JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? resolved(REST.at(node.get("$ref").asText().substring(1))) : node;
  }
}
