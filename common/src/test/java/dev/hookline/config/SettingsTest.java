package dev.hookline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

class SettingsTest {

  /** One setting of each kind. */
  record Example(
      Section section,
      Optional<URI> url,
      @Setting(max = "2") List<Secret> secrets,
      Map<String, Limit> limits,
      KafkaAccess client,
      @Setting(example = "kafka:9092") String servers) {}

  record Section(
      @Setting(value = "8080", min = "0", max = "65535") int port,
      @Setting(value = "8s", min = "4s", max = "19s") Duration deadline,
      @Setting(value = "96MiB", min = "64MiB") Size buffer,
      Optional<String> user) {
    Section {
      if (port == 13) {
        throw new SettingException("port", "must not be 13, which is rejected by the record");
      }
    }
  }

  record Limit(@Setting(min = "0.001") double perSecond) {}

  @TempDir private Path directory;

  private Example load(String yaml, Map<String, String> environment) throws IOException {
    Path file = Files.writeString(directory.resolve("test.yaml"), yaml);
    return Settings.load(file, Example.class, environment);
  }

  @Test
  void missingSettingsGetTheirDefaults() throws IOException {
    Section defaults =
        new Section(8080, Duration.ofSeconds(8), Size.parse("96MiB"), Optional.empty());
    Example expected =
        new Example(defaults, Optional.empty(), List.of(), Map.of(), KafkaAccess.NONE, "k:1");
    assertThat(load("servers: k:1", Map.of())).isEqualTo(expected);
    assertThat(load("servers: k:1\nurl: ''\nsection: {port: , user: '${U:-}'}", Map.of()))
        .as("an empty value counts as not set")
        .isEqualTo(expected);
  }

  @Test
  void everyKindOfValueIsRead() throws IOException {
    Files.writeString(directory.resolve("client.properties"), "security.protocol=SSL");
    Example example =
        load(
            """
            servers: 0123
            section: {port: "80", deadline: 4s, buffer: 1GiB, user: no}
            url: http://host:8123
            secrets: [one, "t\\"wo"]
            limits:
              acme: {perSecond: 0.5}
            client: client.properties
            """,
            Map.of());
    assertThat(example.servers()).as("text is taken as written").isEqualTo("0123");
    assertThat(example.section())
        .isEqualTo(new Section(80, Duration.ofSeconds(4), new Size(1L << 30), Optional.of("no")));
    assertThat(example.url()).contains(URI.create("http://host:8123"));
    assertThat(example.secrets()).containsExactly(new Secret("one"), new Secret("t\"wo"));
    assertThat(example.limits()).isEqualTo(Map.of("acme", new Limit(0.5)));
    assertThat(example.client().properties()).isEqualTo(Map.of("security.protocol", "SSL"));
  }

  record Servers(Urls flink) {}

  @Test
  void severalUrlsAreSeparatedByCommas(@TempDir Path own) throws IOException {
    Path file = Files.writeString(own.resolve("servers.yaml"), "flink: http://a:1, http://b:2");
    assertThat(Settings.load(file, Servers.class, Map.of()).flink().all())
        .containsExactly(URI.create("http://a:1"), URI.create("http://b:2"));
  }

  @Test
  void resolvesReferencesToVariablesAndFiles() throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "of ${A} file\r\n");
    Example example =
        load(
            """
            servers: "${A}:1,${B:-b}:2,${EMPTY:-c}:3,$${PLAIN}"
            section: {user: "${file:secret}"}
            secrets: ["${SECRET}"]
            """,
            Map.of("A", "a", "EMPTY", "", "SECRET_FILE", secret.toString()));
    assertThat(example.servers()).isEqualTo("a:1,b:2,c:3,${PLAIN}");
    assertThat(example.section().user()).contains("of ${A} file");
    assertThat(example.secrets()).containsExactly(new Secret("of ${A} file"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          server: k                           | server: is unknown; did you mean servers? Known here: section, url,
          section: {dedline: 8s}              | section.dedline: is unknown; did you mean deadline?
          section: {port: 1, port: 2}         | line 1: cannot be used: Duplicate field 'port'
          section: {}                         | servers: is missing; set it to text such as kafka:9092
          section: {port: 65536}              | section.port: must be a whole number, at least 0, at most 65535; got '65536'
          section: {port: http}               | section.port: must be a whole number, at least 0, at most 65535; got 'http'
          section: {port: 13}                 | section.port: must not be 13, which is rejected by the record
          section: {port: [1]}                | section.port: must be one value, not a list
          section: {deadline: 8}              | section.deadline: must be a duration such as 500ms, 8s or 7d, at least 4s, at most 19s; got '8'
          section: {deadline: 30s}            | section.deadline: must be a duration such as 500ms, 8s or 7d, at least 4s, at most 19s; got '30s'
          section: {buffer: 96}               | section.buffer: must be a size such as 96MiB, at least 64MiB; got '96'
          section: {buffer: 96 MB}            | section.buffer: must be a size such as 96MiB, at least 64MiB; got '96 MB'
          section: [port]                     | section: must be a section of 'name: value', not a list
          section: port                       | section: must be a section of 'name: value', not one value
          limits: [acme]                      | limits: must be a section of 'name: value', not a list
          limits: {acme: {}}                  | limits.acme.perSecond: is missing; set it to a number, at least 0.001
          secrets: s3cr3t                     | secrets: must be a list such as [one, two], not one value
          secrets: {s: s3cr3t}                | secrets: must be a list such as [one, two], not a section
          secrets: [a, b, c]                  | secrets: has 3 entries; must have at most 2
          secrets: [a, ' ']                   | secrets[1]: is missing; set it to a secret
          secrets: ["s3cr3t\\nb"]             | secrets[0]: contains a line break; write it on one line
          url: "user:s3cr3t@host"             | url: must be a URL such as http://host:8123; got a value that is not shown
          url: host:8123                      | url: must be a URL such as http://host:8123; got 'host:8123'
          secrets: ["${HOOK}"]                | secrets[0]: the environment variable HOOK is not set; set it, or HOOK_FILE
          secrets: ["${HOOK"]                 | secrets[0]: has a '${' that is none of ${NAME}, ${NAME:-default} and ${file:PATH}
          secrets: ["${TWICE}"]               | TWICE_FILE: is set, and so is TWICE to another value; unset one of them
          secrets: ["${file:none}"]           | secrets[0]: DIR/none does not exist; check the path
          client: none                        | client: DIR/none does not exist; check the path
          """)
  void rejectsAnInvalidValueWithItsPathAndAFix(String yaml, String message) throws IOException {
    Path twice = Files.writeString(directory.resolve("twice"), "s3cr3t");
    assertThat(errorMessage(yaml, Map.of("TWICE", "other", "TWICE_FILE", twice.toString())))
        .startsWith(message.replace("DIR", directory.toString()));
  }

  /** Malformed files: name, content and expected message. */
  static final List<String[]> HOSTILE =
      List.of(
          new String[] {"nothing", "", "servers: is missing"},
          new String[] {"a list", "- servers", "must be a section"},
          new String[] {
            "a tab", "section:\n\tport: 1", "line 2: is not valid YAML: found character '\\t(TAB)'"
          },
          new String[] {"2 MiB", "#".repeat(2 << 20), "is larger than 1 MiB"},
          new String[] {"a long value", "section: {port: " + "9".repeat(999) + "}", "999…'"},
          new String[] {"an alias", "secrets: [&a s3cr3t, *a]", "secrets[1]: is a YAML alias"},
          new String[] {
            "a bomb", "a: &a [x, x]\nb: &b [*a, *a]\nc: &c [*b, *b]", "b[0]: is a YAML alias"
          },
          new String[] {"a merge", "a: &a {port: 1}\nsection: {<<: *a}", "section.<<: is a YAML"},
          new String[] {"deep nesting", "a: " + "[".repeat(100_000), "nesting"},
          new String[] {
            "a comma", "# 😀\na: {v: sum(if(ok, v, 0))}", "a.v: is cut off at a comma in line 2"
          },
          new String[] {"a parenthesis", "a: {v: x(y, w: z}", "is unknown"},
          new String[] {"a quoted parenthesis", "a: {v: 'x(', my key: z}", "is unknown"},
          new String[] {"two documents", "servers: k\n---\nservers: l", "second document"},
          new String[] {"not closed", "secrets: [s3cr3t", "is not valid YAML"},
          new String[] {
            "a key that is a list", "[servers]: k", "line 1: cannot be used: Expected a field name"
          },
          new String[] {
            "a control character", "servers: k\1", "special characters are not allowed"
          });

  @ParameterizedTest(name = "{0}")
  @FieldSource("HOSTILE")
  void rejectsAMalformedFileWithAMessage(String name, String yaml, String message)
      throws IOException {
    assertThat(errorMessage(yaml, Map.of())).as(name).contains(message);
  }

  @Test
  void rejectsAMissingOrUnreadableFile() throws IOException {
    Path latin = Files.write(directory.resolve("latin.yaml"), new byte[] {(byte) 0xfc});
    Stream.of(directory, latin, directory.resolve("none.yaml"))
        .forEach(
            file ->
                assertThat(
                        catchThrowableOfType(
                            SettingException.class,
                            () -> Settings.load(file, Example.class, Map.of())))
                    .hasMessageStartingWith(file + " ")
                    .hasMessageContaining(
                        file.equals(latin) ? "; save it with" : "; check the path"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a:_b~c: d           | line 1: has a no-break
          a:~__b: c           | line 2: has a no-break
          a: b~c: d_~         | line 2: has a no-break
          a: b~_~c: d         | line 2: has a no-break
          a:~  - “email”      | line 2: has a typographic quote
          a: [b, data.‘c’]    | line 1: has a typographic quote
          a: „b: c“           | line 1: has a typographic quote
          """)
  void namesACharacterThatOnlyLooksLikeASpaceOrAQuote(String yaml, String message)
      throws IOException {
    assertThat(errorMessage(yaml.replace('~', '\n').replace('_', '\u00a0'), Map.of()))
        .contains(message);
  }

  @Test
  void typographyIsKeptInQuotesCommentsAndProse() throws IOException {
    Path file = directory.resolve("prose.yaml");
    Files.writeString(file, "a: '“b\u00a0c”' # “d”\u00a0\ne: Ann’s “big” day\n");
    Map<String, Object> values = Settings.read(file, keys -> keys);
    assertThat(values).isEqualTo(Map.of("a", "“b\u00a0c”", "e", "Ann’s “big” day"));
  }

  @Test
  void utf16WithoutAByteOrderMarkIsNamed() throws IOException {
    assertThat(errorMessage("a\0:\0 \0b\0", Map.of())).contains("is not UTF-8 text; save it");
  }

  @Test
  void aByteOrderMarkIsNoPartOfASecret() throws IOException {
    Path file = Files.writeString(directory.resolve("secret"), "\uFEFFabc\r\n");
    assertThat(SettingFile.readValue("", file)).isEqualTo("abc");
  }

  @Test
  void aByteOrderMarkIsSkipped() throws IOException {
    assertThat(load("\uFEFFservers: k", Map.of()).servers()).isEqualTo("k");
  }

  private String errorMessage(String yaml, Map<String, String> environment) {
    SettingException rejected =
        catchThrowableOfType(SettingException.class, () -> load(yaml, environment));
    assertThat(rejected).as("rejected: %.80s", yaml).isNotNull();
    String file = directory.resolve("test.yaml").toString();
    assertThat(rejected.getMessage())
        .startsWith(file)
        .hasSizeLessThan(file.length() + 400)
        .doesNotContain("\n", "s3cr3t");
    return rejected.getMessage().substring(file.length()).replaceFirst("^: ", "");
  }
}
