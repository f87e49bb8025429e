package dev.hookline.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.provider.json.FieldReader;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventKeyTest {

  private static final String PUSH =
      """
      {"ref": "refs/heads/ada/fix", "after": "b", "repository": {"id": 5},
       "commits": [{"id": "a"}, {"id": "b"}]}""";
  private static final String LABELED =
      """
      {"action": "labeled", "label": {"name": "%s"},
       "issue": {"id": 7, "updated_at": "2026-03-02T10:00:00Z"}}""";

  @Test
  void theIdsOfImportedEventsHoldNoTextThatPeopleChose() throws Exception {
    assertThat(ids("push", PUSH))
        .hasSize(2)
        .allMatch(id -> id.matches("import:1:push::5:[0-9a-f]{16}:[ab]"));
    assertThat(ids("issues", LABELED.formatted("ask-ada")))
        .isNotEqualTo(ids("issues", LABELED.formatted("bug")))
        .singleElement()
        .asString()
        .matches("import:1:issues:labeled:7:[0-9a-f]{16}:1772445600");
  }

  /** The numbers are stored, and cannot be computed again once the payloads have been deleted. */
  @Test
  void theNumberOfAKeyNeverChanges() {
    // The SHA-256 of "abc" is the example of FIPS 180-4.
    assertThat(new EventKey("abc", 3).number()).isEqualTo(0xba7816bf8f01cfeaL + 3);
  }

  @Test
  void aPayloadWithoutItsIdOrTimeHasNoKey() throws Exception {
    assertThat(ids("issues", "{\"action\": \"opened\"}")).isEmpty();
    assertThat(ids("issues", "{\"action\": \"closed\", \"issue\": {\"id\": 7}}")).isEmpty();
    assertThat(ids("star", PUSH)).isEmpty();
  }

  private static List<String> ids(String type, String json) throws MalformedBodyException {
    Provider github = Providers.find("github").orElseThrow();
    return github
        .importKeys(
            type,
            FieldReader.read(ContentType.JSON, json.getBytes(UTF_8), github.requiredFields(type)))
        .stream()
        .map(EventKey::eventId)
        .toList();
  }
}
