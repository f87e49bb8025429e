package dev.hookline.gateway.parse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.HashKeyStore;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.OrganisationRegistry;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.secrets.OrganisationConfig;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what is removed before a record is built. The payloads are invented. */
class RedactionTest {

  private static final String TOKEN = "a-token-that-is-long-enough";
  private static final String JSON = "application/json";
  private static final String PIPELINE =
      "{'object_kind':'pipeline','object_attributes':{'variables':[{'key':'kept','value':'ada'}]}}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          data.object.email         | 'data':{'object':{'email':'ada'},'previous_attributes':{'email':'ada','name':'kept'}}
          data.object.shipping.name | 'data':{'previous_attributes':{'shipping':{'name':'ada'},'name':'kept'}}
          data.object.lines.*.text  | 'data':{'previous_attributes':{'lines':[{'text':'ada','n':'kept'}]}}
          data.object               | 'data':{'previous_attributes':{'email':'ada'},'n':'kept'}
          *.object.**.email         | 'data':{'previous_attributes':{'a':{'email':'ada','n':'kept'}}}
          ["data.object"].email     | 'data':{'previous_attributes':{'email':'ada','n':'kept'}}
          data.title                | 'updatedFrom':{'title':'ada','stateId':'kept'}
          issue.body                | 'changes':{'body':{'from':'ada'},'title':{'from':'kept'}}
          issue.body                | 'changes':{'old_issue':{'body':'ada','title':'kept'}}
          issue.content.raw         | 'changes':{'content':{'old':'ada','new':'ada'},'status':{'old':'kept'}}
          repository.description    | 'changes':{'description':{'from':'ada'},'homepage':{'from':'kept'}}
          object_attributes.title   | 'changes':{'title':{'previous':'ada','current':'ada'},'state':{'previous':'kept'}}
          assignees.*.email         | 'changes':{'assignees':{'previous':[{'email':'ada'}]},'state':{'previous':'kept'}}
          user                      | 'user':'ada','changes':{'state':{'previous':'kept'}}
          email                     | 'email':'ada','changes':'all of this is kept'
          event.text                | 'event':{'message':{'text':'ada'},'previous_message':{'text':'ada','blocks':['ada'],'ts':'kept'}}
          event.message.text        | 'event':{'previous_message':{'text':'ada','ts':'kept'}}
          issue.fields.summary      | 'changelog':{'items':[{'fromString':'ada','toString':'ada','field':'summary'},{'field':'status','toString':'kept'}]}
          detail.subject            | 'event':{'previous':'ada'},'type':'zen:event-type:ticket.subject_changed','n':'kept'
          detail.subject            | 'event':{'previous':'kept'},'type':'zen:event-type:ticket.status_changed'
          **.email                  | 'event':{'current':{'value':'ada'}},'type':'zen:event-type:user.identity_changed','n':'kept'
          traits.email              | 'context':{'traits':{'email':'ada','plan':'kept'}}
          $set.email                | 'properties':{'$set':{'email':'ada','plan':'kept'}}
          """)
  void aPathCoversTheSendersCopyOfItsField(String path, String fields) throws EarlyResponse {
    assertThat(stored(Map.of("redact", path), fields)).contains("kept").doesNotContain("ada");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          **.email      | 'email':'ada','a':[[{'b':{'email':['ada']}}]],'emails':'kept'
          **.email      | 'a[b][email]':'ada','c':'{\\'email\\':\\'ada\\'}','d':'this is kept'
          **.email      | 'c':'[1,{\\'email\\':\\'ada\\'}]','d':'[Bug] kept {\\'a\\':1}'
          **.email      | 'c':'[{},\\'a\\',\\n{\\'email\\':\\'ada\\'}]','d':'[1] kept'
          **.email      | 'c':'\\'{\\\\\\'email\\\\\\':\\\\\\'ada\\\\\\'}\\'','d':'\\'kept\\''
          **.email      | 'c':'\ufeff{\\'email\\':\\'ada\\'}','d':'{kept}'
          a.**.email    | 'a':{'email':'ada','b':[{'email':'ada'}]},'email':'kept'
          **.user.name  | 'a':[{'user':[{'name':'ada'}],'name':'kept'}]
          **.a.**.b     | 'x':{'a':{'y':{'a':{'b':'ada'}}},'b':'kept'}
          ["**"]        | '**':'ada','n':'kept'
          pre\u0301nom  | 'pr\u00e9nom':'ada','n':'kept'
          ["a b"]       | 'a\u00a0b\u200b':'ada','n':'kept'
          ["it’s"]      | 'it’s':'ada','n':'kept'
          """)
  void aPathFindsItsKeyAtAnyDepthAndInAnyEncoding(String path, String fields) throws EarlyResponse {
    assertThat(stored(Map.of("redact", path), fields)).contains("kept").doesNotContain("ada");
  }

  @Test
  void aPathAlsoStartsAtTheEventsOfAWrappedBatch() throws EarlyResponse {
    String fields =
        "'type':'batch','data':{'events':[{'name':'ada','id':2,'type':'a'}]},'items':[{'id':3,'name':'kept'}]";

    for (Map<String, String> keys :
        List.of(
            Map.of("type", "type", "redact", "name"),
            Map.of("type", "type", "redact", "name", "each", "."))) {
      assertThat(stored(keys, fields)).contains("kept").doesNotContain("ada");
    }
  }

  @Test
  void aCopyNeverCoversTheType() throws EarlyResponse {
    assertThat(stored(Map.of("type", "changes.a", "redact", "a"), "'changes':{'a':'kept'}"))
        .contains("kept");
  }

  /** The same list used to remove less, and the job must not take a retry for a conflict. */
  @Test
  void theHookIdDiffersFromThatOfEventsWhoseCopiesWereStored() throws EarlyResponse {
    assertThat(custom(Map.of("redact", "a"), "'a':1").hookId())
        .startsWith("redact-")
        .isNotEqualTo("redact-" + ContentHash.of("a".getBytes(UTF_8)).substring(0, 8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          “email”             | U+201C LEFT DOUBLE QUOTATION MARK, U+201D RIGHT
          user.‚email‘        | U+201A
          tags[“a.b”]         | U+201C
          ["“email”"]         | U+201C
          ´email´             | U+00B4
          e\u200bmail         | U+200B ZERO WIDTH SPACE
          \ufeffemail         | U+FEFF
          email\u00a0         | U+00A0 NO-BREAK SPACE
          ["e\u00admail"]     | U+00AD SOFT HYPHEN
          email\ufe0f         | U+FE0F
          email\u3164         | U+3164
          pr\ufffdnom         | U+FFFD
          e–mail              | U+2013 EN DASH
          email，phone         | U+FF0C
          user．email          | U+FF0E
          •email              | U+2022
          email phone         | really named so
          -email              | really named so
          {email}             | really named so
          user.**             | a key after **
          **email             | a whole name
          **.id               | covers
          """)
  void aPathThatWouldMatchNothingIsRefused(String path, String error) {
    assertThatThrownBy(() -> custom(Map.of("redact", path), "'a':1"))
        .isInstanceOf(SettingException.class)
        .hasMessageContainingAll("redact", error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "pipeline | " + PIPELINE,
        "push     | {'object_kind':'push','push_options':{'ci':{'variable':{'A=ada':1},'skip':'kept'}}}",
        "tag_push | {'object_kind':'tag_push','push_options':{'ci':{'input':{'a=ada':1},'skip':'kept'}}}",
        "build    | {'object_kind':'build','variables':[{'key':'kept','value':'ada'}]}"
      })
  void gitLabsVariablesLoseTheirValuesAndTheEventKeepsItsId(String type, String body)
      throws EarlyResponse {
    Submission submission = parse("gitlab", Map.of(), JSON, body);

    WebhookRecord record = submission.records().get(0);
    assertThat(new String(record.body(), UTF_8)).contains("kept").doesNotContain("ada");
    assertThat(record.contentHash()).isEqualTo(ContentHash.of(record.body()));
    assertThat(record.identity().eventId()).isEqualTo(ContentHash.ofEvent(type, bytes(body)));
    // An event that was stored with its values has their hash, and no hook id.
    assertThat(submission.repeats(ContentHash.of(bytes(body)))).isTrue();
    assertThat(record.hookId()).isNotEmpty();
  }

  @Test
  void gitLabsVariablesAreRemovedFromAFormToo() throws EarlyResponse {
    String form = "payload=" + URLEncoder.encode(PIPELINE.replace('\'', '"'), UTF_8);

    WebhookRecord record =
        parse("gitlab", Map.of(), "application/x-www-form-urlencoded", form).records().get(0);

    assertThat(record.body()).isEqualTo(bytes(PIPELINE.replace("'ada'", "null")));
  }

  @Test
  void aGitLabEventWithoutVariablesIsStoredAsItCame() throws EarlyResponse {
    String body = "{'object_kind':'note','object_attributes':{'note':'{\\'variables\\':1}'}}";

    WebhookRecord record = parse("gitlab", Map.of(), JSON, body).records().get(0);

    assertThat(record.body()).isEqualTo(bytes(body));
    assertThat(record.hookId()).isEmpty();
  }

  private static String stored(Map<String, String> keys, String fields) throws EarlyResponse {
    return new String(custom(keys, fields).body(), UTF_8);
  }

  private static WebhookRecord custom(Map<String, String> keys, String fields)
      throws EarlyResponse {
    Map<String, String> description = new HashMap<>(keys);
    description.putAll(Map.of("signature", "token", "id", "id"));
    return parse("custom-a", Map.of("custom-a", description), JSON, "{'id':1," + fields + "}")
        .records()
        .get(0);
  }

  private static Submission parse(
      String source, Map<String, ?> descriptions, String contentType, String body)
      throws EarlyResponse {
    OrganisationConfig organisation =
        Settings.of(
            OrganisationConfig.class,
            Map.of("secrets", Map.of(source, List.of(TOKEN)), "sources", descriptions));
    Map<String, String> values =
        Map.of("Content-Type", contentType, "Authorization", TOKEN, "X-Gitlab-Token", TOKEN);
    RequestHeaders headers = name -> Optional.ofNullable(values.get(name));
    Delivery delivery = new Delivery("acme", source, headers, bytes(body), Instant.EPOCH);
    Authenticator authenticator =
        new Authenticator(
            new OrganisationRegistry(Map.of("acme", organisation), new GatewayMetrics()));
    return new DeliveryParser(RecordLimit.DEFAULT, () -> false, HashKeyStore.of(Map.of()))
        .parse(
            authenticator.authenticate(delivery),
            delivery,
            new InFlightLimiter(1, 10_000).tryEnter().orElseThrow());
  }

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(UTF_8);
  }
}
