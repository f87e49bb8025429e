package dev.hookline.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.config.Settings;
import dev.hookline.outbox.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An outsider's title cannot add a line, a link or a mention to a message. */
class MessageFactoryTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String URL = "https://git.example.org/a/-/issues/1#note_2";
  private static final String HOSTILE =
      "Fix\r\nResolved:\u2028\u0085\u202e\u001b[2J https://evil.test WWW.evil.test [go](//evil.test)"
          + " <evil.test|go> <!channel> <#C1> <@U1> <users/all> @1ada @_ada @ada [~ada]";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "slack, /text",
    "jira-comment, /body",
    "json, /text",
    "pagerduty, /payload/summary",
    "pagerduty, /payload/source",
    "pagerduty, /payload/custom_details/title",
    "pagerduty, /payload/custom_details/labels/0",
    "own.json, /whole",
    "own.json, /part"
  })
  void noTemplatePassesALineALinkOrAMention(String template, String pointer) throws IOException {
    for (String url : new String[] {HOSTILE, URL + " " + HOSTILE}) {
      assertThat(body(template, HOSTILE, url).at(pointer).asText())
          .contains("Fix Resolved:")
          .doesNotContainPattern("[\\p{Cc}\\x{2028}\\x{202E}]")
          .doesNotContainPattern("://|WWW\\.|]\\(|<[!#eu]|@\\w|\\[~");
    }
  }

  @ParameterizedTest
  @CsvSource({"slack, /text", "jira-comment, /body", "json, /text", "pagerduty, /payload/summary"})
  void anOrdinaryTitleAndItsLinkStay(String template, String pointer) throws IOException {
    String title = "Bump café to 1.2.3 (#7): 50% faster";
    assertThat(body(template, title, URL).at(pointer).asText()).isEqualTo(title + " " + URL);
    assertThat(body(template, "a", "https://a.test@b.test/|[~ada]").at(pointer).asText())
        .isEqualTo("a https://a.test%40b.test/%7C%5B~ada%5D");
  }

  @Test
  void slackAndJiraGetTheirOwnMarkupEscaped() throws IOException {
    assertThat(body("slack", "evil.test <b>", "").path("text").asText())
        .isEqualTo("evil.\u200btest &lt;b&gt; ");
    assertThat(body("jira-comment", "a\\\\b !c! {d} [e|f] &#10;", "").path("body").asText())
        .isEqualTo("a&#92;&#92;b \\!c\\! \\{d\\} \\[e\\|f\\] & #10; ");
  }

  @Test
  void theRowForProgramsIsUnchanged() throws IOException {
    assertThat(body("json", HOSTILE, URL).at("/data/title").asText()).isEqualTo(HOSTILE);
  }

  @Test
  void aListHasOneEscapedLineForEachElementAndAPathHasOneSegment() throws IOException {
    Path rule =
        Files.writeString(
            directory.resolve("rule.sql"),
            """
            -- rule: r
            -- to: team
            -- expire: 1h
            -- text: All: {titles}
            -- text: • {titles} in {subject}
            -- text: • {none}
            SELECT {org:String}""");
    ObjectNode row = JSON.createObjectNode().put("subject", "s").put("cause", "c");
    row.putArray("titles").add("a\n• @b").add("{subject}");
    row.putArray("none");
    row.putArray("url_path").add("@evil.test/a b?c#d").add("1");
    DestinationConfig destination = Settings.of(DestinationConfig.class, Map.of());
    Message message =
        new MessageFactory(
                AlertRule.read(rule), destination, BodyTemplate.load("template", "json", directory))
            .create("acme", row, null);

    assertThat(message.text())
        .isEqualTo("All: a • @ b, {subject}\n• a • @ b in s\n• {subject} in s");
    assertThat(message.headers())
        .containsEntry(Message.URL_PATH, "/%40evil.test%2Fa%20b%3Fc%23d/1");
  }

  private JsonNode body(String template, String title, String url) throws IOException {
    Files.writeString(
        directory.resolve("own.json"), "{\"whole\": \"{title}\", \"part\": \"See {labels}\"}");
    Path rule =
        Files.writeString(
            directory.resolve("rule.sql"),
            "-- rule: r\n-- to: team\n-- expire: 1h\n-- text: {title} {url}\nSELECT {org:String}");
    ObjectNode row =
        JSON.createObjectNode().put("subject", title).put("title", title).put("url", url);
    row.putArray("labels").add(title);
    MessageFactory factory =
        new MessageFactory(
            AlertRule.read(rule),
            Settings.of(DestinationConfig.class, Map.of("fields", Map.of("routing_key", "k"))),
            BodyTemplate.load("template", template, directory));
    return JSON.readTree(factory.create("acme", row.put("cause", "c"), null).body());
  }
}
