package dev.hookline.standalone.check;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import dev.hookline.config.SettingException;
import dev.hookline.config.SettingFile;
import dev.hookline.config.Settings;
import dev.hookline.contract.EventIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A user's test: events, a query, and the rows that it must return; see docs/read/check.md. Jackson
 * binds it, because {@link Settings} would turn the numbers of a body into text.
 */
public record TestFile(List<Event> events, String query, List<List<JsonNode>> rows) {
  private static final ObjectMapper YAML =
      YAMLMapper.builder()
          .enable(YAMLParser.Feature.PARSE_BOOLEAN_LIKE_WORDS_AS_STRINGS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  /**
   * One request. Paths are relative to the test's file.
   *
   * @param source a sender's name, or the path of its description
   * @param id the delivery's id; by default it is derived from the type and the body
   * @param body JSON written as YAML, or a string that is sent as it is
   */
  public record Event(
      String source,
      @Nullable String org,
      @Nullable String type,
      @Nullable String id,
      @Nullable String receivedAt,
      @Nullable Map<String, String> headers,
      @Nullable String file,
      @Nullable JsonNode body) {

    public Event {
      require(source != null, "needs 'source', such as github or stripe");
      require((file == null) != (body == null || body.isNull()), "needs either 'file' or 'body'");
      require(org == null || EventIdentity.isOrg(org), "needs an 'org' of a-z, 0-9, _ and -");
    }
  }

  public TestFile {
    require(
        events != null && events.stream().allMatch(Objects::nonNull),
        "needs 'events', a list of requests");
    require(query != null && !query.isBlank(), "needs 'query', a SELECT");
    require(
        !RowComparison.hasClause(query, "FORMAT\\s+(?!FROM\\b|DESC\\b|ASC\\b)\\w+[\\s;]*$"),
        "needs a 'query' without FORMAT");
    require(
        rows != null && rows.stream().allMatch(Objects::nonNull),
        "needs 'rows', such as [[in_1, paid]], or [] for none");
  }

  /** Throws a {@link SettingException} that names the file and the field. */
  static TestFile read(Path file) {
    return Settings.read(file, _ -> bind(SettingFile.read("", file)));
  }

  private static TestFile bind(String yaml) {
    try (JsonParser parser = new PlainNumberParser(YAML.createParser(yaml))) {
      return YAML.readValue(parser, TestFile.class);
    } catch (JsonMappingException e) {
      String path =
          e.getPath().stream()
              .map(
                  step ->
                      step.getIndex() < 0 ? "." + step.getFieldName() : "[" + step.getIndex() + "]")
              .collect(Collectors.joining());
      String problem = "has the wrong form; see docs/read/check.md#write-a-test";
      if (e instanceof UnrecognizedPropertyException unknown) {
        problem = "is unknown; known here: " + unknown.getKnownPropertyIds();
      } else if (e.getCause() instanceof SettingException invalid) {
        problem = invalid.getMessage();
      }
      throw new SettingException(path.replaceFirst("^\\.", ""), problem);
    } catch (JsonProcessingException e) {
      throw new SettingException("", "cannot be used: " + e.getOriginalMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Refuses the numbers that may be meant as text, such as the code 010, which YAML reads as 8, or
   * the hash 12e34. Jackson asks for the type only where it builds a number.
   */
  private static final class PlainNumberParser extends JsonParserDelegate {
    private static final Pattern PLAIN =
        Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+([eE]\\d+)?)?([eE][-+]\\d+)?");

    PlainNumberParser(JsonParser yaml) {
      super(yaml);
    }

    @Override
    public NumberType getNumberType() throws IOException {
      requirePlain();
      return super.getNumberType();
    }

    @Override
    public NumberTypeFP getNumberTypeFP() throws IOException {
      requirePlain();
      return super.getNumberTypeFP();
    }

    private void requirePlain() throws IOException {
      require(
          PLAIN.matcher(getText()).matches(),
          "has %s in line %d, which may be a text or a number; put a text in quotes, and write a number like 1000 or 0.5"
              .formatted(getText(), currentTokenLocation().getLineNr()));
    }
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new SettingException("", problem);
    }
  }
}
