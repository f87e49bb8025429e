package dev.hookline.standalone.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.tables.typed.Model;
import dev.hookline.tables.typed.ModelFiles;
import dev.hookline.tables.typed.Models;
import dev.hookline.tables.typed.TypedTableDraft;
import dev.hookline.tables.typed.TypedTableFile;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JSON Schemas in conf/schemas, which editors read. */
class FileSchemasTest {
  private static final Path CONF = Checkout.root().resolve("conf");
  private static final YAMLMapper YAML = new YAMLMapper();

  /** A whole file in the docs, as a block that starts with its name, or as a here-document. */
  private static final Pattern EXAMPLE =
      Pattern.compile(
          "(?s)(?:```yaml\n# conf/(table|test)s/|cat > \\S*?(?:(table)s/)?\\w+\\.yaml <<'END')[^\n]*\n(.*?)\n(?:```|END)");

  @Test
  void theSchemasAreThoseOfTheClasses() throws IOException {
    for (Map.Entry<String, String> schema : FileSchemas.generate().entrySet()) {
      Path file = CONF.resolve("schemas/" + schema.getKey() + ".json");
      if (Boolean.getBoolean("schemas.write")) {
        Files.writeString(file, schema.getValue());
      }
      assertThat(file).as("run this test with -Dschemas.write=true").hasContent(schema.getValue());
    }
  }

  @Test
  void theShippedTablesAndTestsAreValid() throws IOException {
    Path tested = Checkout.root().resolve("standalone/supervisor/src/test/resources/check/passing");
    for (Path folder :
        List.of(
            CONF.resolve("demo-tables"),
            CONF.resolve("example/tables"),
            CONF.resolve("example/tests"),
            tested.resolve("tests"))) {
      for (Path file : files(folder, ".yaml")) {
        assertValid(folder.endsWith("tests") ? "test" : "table", Files.readString(file));
      }
    }
  }

  @Test
  void theShippedSourcesAndRulesAreValid() throws IOException {
    try (InputStream sources = CustomSources.class.getResourceAsStream("sources.yaml")) {
      for (JsonNode source : YAML.readTree(sources).required("sources")) {
        assertValid("source", source.toString());
      }
    }
    for (Path rule : files(CONF.resolve("rules"), ".sql")) {
      Pattern key = Pattern.compile("(?m)^-- ([a-z]+: [\\w-]+)");
      assertValid(
          "rule",
          key.matcher(Files.readString(rule))
              .results()
              .map(line -> line.group(1))
              .collect(Collectors.joining("\n")));
    }
  }

  @Test
  void theFilesInTheDocsAreValid() throws IOException {
    List<String> kinds = new ArrayList<>();
    for (Path page : files(Checkout.root().resolve("docs"), ".md")) {
      for (MatchResult example : EXAMPLE.matcher(Files.readString(page)).results().toList()) {
        String kind = example.group(1) == null ? example.group(2) : example.group(1);
        if (kind != null || example.group(3).startsWith("signature:")) {
          kinds.add(kind == null ? "source" : kind);
          assertValid(kinds.getLast(), example.group(3));
        }
      }
    }
    assertThat(kinds).contains("source", "table", "test");
  }

  @Test
  void aModelAndItsDraftAreValidAndLeadToTheirSchema() throws IOException {
    for (Model model : Models.ofTables()) {
      for (String file : List.of(ModelFiles.textOf(model), TypedTableDraft.of(model))) {
        assertValid("table", file);
        assertThat(file).startsWith(TypedTableFile.SCHEMA_LINE + "\n");
      }
    }
    assertThat(CONF.resolve("tables").resolve(TypedTableFile.SCHEMA_LINE.replaceFirst(".*=", "")))
        .isRegularFile();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          source | {signature: token, algorithm: md5}                             | algorithm
          source | {signature: token, redacts: [email]}                           | redacts
          table  | {source: github}                                               | columns
          table  | {model: github.issue, columns: {a: {path: a}}}                 | type
          table  | {model: github.issue, columns: {a: {path: [], type: String}}}  | path
          table  | {model: github.issue, partial: often}                          | partial
          table  | {from: invoices, columns: {n: count()}}                        | window
          test   | {events: [{type: push, file: a.json}], query: q, rows: []}     | source
          test   | {events: [], query: q, rows: [1]}                              | rows
          rule   | {rule: late, to: team, text: late}                             | expire
          """)
  void aWrongFileIsRejectedWithItsKey(String schema, String yaml, String key) throws IOException {
    assertThat(errors(schema, yaml)).anyMatch(error -> error.contains(key));
  }

  private static void assertValid(String schema, String yaml) throws IOException {
    assertThat(errors(schema, yaml)).as(yaml).isEmpty();
  }

  private static List<String> errors(String schema, String yaml) throws IOException {
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
        .getSchema(Files.readString(CONF.resolve("schemas/" + schema + ".json")))
        .validate(YAML.readTree(yaml))
        .stream()
        .map(Object::toString)
        .toList();
  }

  private static List<Path> files(Path folder, String extension) throws IOException {
    try (Stream<Path> tree = Files.walk(folder)) {
      List<Path> files = tree.filter(file -> file.toString().endsWith(extension)).toList();
      assertThat(files).isNotEmpty();
      return files;
    }
  }
}
