package dev.hookline.reports.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.SettingException;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogDocumentTest {

  private static final Path ROOT = Checkout.root();

  @TempDir private Path directory;

  @Test
  void theExampleHasEverySectionAndIsShownAsItWasApplied() throws Exception {
    CatalogDocument example =
        CatalogDocument.load(ROOT.resolve("delivery-metrics/conf/catalog.yaml"));

    assertThat(example.json()).hasSize(Catalog.class.getRecordComponents().length);
    assertThat(read(String.join("\n", example.yaml()))).isEqualTo(example);
  }

  @Test
  void eachRecipeOfTheGuideIsValidAndChangesSomething() throws Exception {
    String pages =
        Files.readString(ROOT.resolve("delivery-metrics/docs/catalog.md"))
            + Files.readString(ROOT.resolve("delivery-metrics/docs/catalog-reference.md"));
    List<String> recipes =
        Pattern.compile("(?s)```yaml\n(.*?)```")
            .matcher(pages)
            .results()
            .map(block -> block.group(1))
            .toList();

    assertThat(recipes).hasSizeGreaterThan(5);
    for (String recipe : recipes) {
      assertThat(read("organisation: acme\n" + recipe).catalog())
          .as(recipe)
          .isNotEqualTo(Catalog.DEFAULT);
    }
  }

  @Test
  void aChangeIsShownAsADiff() throws Exception {
    CatalogDocument before = read("organisation: acme\nteams: {core: [ada], web: [bob]}");
    CatalogDocument after =
        read("organisation: acme\nteams: {core: ['a: b', 'null']}\nagents: [x]");

    assertThat(before.changesTo(after))
        .containsExactly(
            "- teams.core: [ada]",
            "+ teams.core: [\"a: b\", \"null\"]",
            "- teams.web: [bob]",
            "+ agents: [x]");
  }

  @Test
  void anyNameSurvivesYaml() throws Exception {
    List<String> names =
        new ArrayList<>(
            List.of("null", "~", "*a", "a: b", "a #b", "${HOME}", "a".repeat(200) + "!", " a "));
    for (int c :
        IntStream.concat(
                IntStream.range(0, 0x100),
                IntStream.of(0x2028, 0x202e, 0xfeff, 0xffff, 0x1f680, 0xe0001))
            .toArray()) {
      names.add("a" + Character.toString(c) + " b");
      names.add("a" + Character.toString(c));
    }
    String list = names.stream().map(InlineYaml::of).collect(Collectors.joining(", ", "[", "]"));

    assertThat(read("organisation: acme\nteams: {a: " + list + "}").catalog().teams().get("a"))
        .isEqualTo(names);
  }

  @Test
  void theOrderOfNamesChangesNothing() throws Exception {
    CatalogDocument document = read("organisation: acme\nteams: {a: [x], b: [y], c: [z]}");
    CatalogDocument other = read("organisation: acme\nteams: {c: [z], b: [y], a: [x]}");
    assertThat(document.json()).hasToString(other.json().toString());
  }

  @Test
  void aValueStaysAsWrittenAndAnEmptyKeyIsNoChange() throws Exception {
    CatalogDocument before = read("organisation: acme");
    CatalogDocument after =
        read("organisation: acme\nservices:\nproduction: [007, no]\nincidents: {window: 7d}");

    assertThat(after.catalog().production().listed()).hasToString("[007, no]");
    assertThat(before.changesTo(after))
        .containsExactly("+ incidents.window: \"7d\"", "+ production: [\"007\", no]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {organisation: a, deployments: [{by: push}]} | line 1: deployments[0].by must be one of
          production: [live] | organisation is missing; set it to
          organisation: Acme | line 1: organisation must be
          [acme] | has no keys
          {organisation: a, organisation: b} | line 1: cannot be used: Duplicate field
          """)
  void anErrorNamesTheFileAndTheKey(String yaml, String message) {
    assertThatThrownBy(() -> read(yaml))
        .isInstanceOf(SettingException.class)
        .hasMessageContaining("catalog.yaml: " + message);
  }

  /** Each file has its mistake in line 3. A backslash and n stand for a line break. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '\0',
      quoteCharacter = '`',
      textBlock =
          """
          production:\\n  - !staging\\n  - live # in quotes if it starts with '!'
          production:\\n  - ! staging # in quotes if it starts with '!'
          \\nproduction: [!staging, live] # in quotes if it starts with '!'
          \\nproduction: [live, !staging]\\nbots: [ci] # in quotes if it starts with '!'
          \\nproduction: [live, !staging]\\n\\nincidents:\\n  window: 1d # in quotes if it starts with '!'
          \\nproduction: [live, !*] # in quotes if it starts with '!'
          \\nhotfixes: !urgent\\nbots: [ci] # in quotes if it starts with '!'
          production:\\n  - *-prod # in quotes if it starts with '*'
          production:\\n  - * prod * # in quotes if it starts with '!' or '*'
          production: [a]\\nproduction: [b] # Duplicate field 'production'
          production:\\n  - "" # production[0] is an empty pattern
          production: [live,\\n  "!"] # production[1] is an empty pattern
          \\nhotfixes: "! urgent" # hotfixes starts or ends with a space
          incidents:\\n  labels: ["sev[1-3]"] # incidents.labels[0] looks like a regular expression
          deployments:\\n  - {by: tag, pattern: "^v"} # pattern looks like a regular expression
          \\nproduction: prod-.* # looks like a regular expression
          \\nproduction: (prod|live) # looks like a regular expression
          \\nincident:\\n  window: 1d # incident is not a key here
          services:\\n  a.b:\\n    path: x # services.a.b.repository is missing
          corrections:\\n  - {incident: Q1, why: x} # corrections[0].caused_by is missing
          corrections:\\n  - {incident: Q1, opened_at: noon, why: x} # opened_at must be a time such as
          corrections:\\n  - {incident: Q1, opened_at: 2026-10-05T14:30Z, resolved_at: 2026-10-05T15:10+02:00, why: x} # resolved_at must not be before opened_at
          corrections:\\n  - {incident: Q1, caused_by: none} # corrections[0].why is missing
          corrections:\\n  - {deployment: 1, why: x} # has no effect; add counts or failed
          corrections:\\n  - {deployment: 1, counts: no, why: x} # counts must be true or false
          corrections:\\n  - {deployment: 1, caused_by: 2, why: x} # caused_by is not a key here
          """)
  void anErrorNamesItsLineAndTheFix(String yaml, String message) {
    assertThatThrownBy(() -> read("organisation: acme\n" + yaml.replace("\\n", "\n")))
        .isInstanceOf(SettingException.class)
        .hasMessageContaining("line 3")
        .hasMessageContaining(message);
  }

  @Test
  void punctuationInANameIsNoRegularExpression() throws Exception {
    String names = "['v1.*', 'v*.*.*', '[System] Incident', 'c++', 'prod (eu)', 'a | b', '!*']";

    assertThat(read("organisation: acme\nproduction: " + names).catalog().production().listed())
        .hasSize(7);
  }

  @Test
  void aStoredCatalogStaysValidWithPatternsThatAFileMayNotHave() {
    String stored = "{\"production\": [\"\", \"^prod$\", \"!\"]}";

    assertThat(CatalogDocument.read("acme", stored).catalog().production().listed()).hasSize(3);
  }

  private CatalogDocument read(String yaml) throws Exception {
    return CatalogDocument.load(Files.writeString(directory.resolve("catalog.yaml"), yaml));
  }
}
