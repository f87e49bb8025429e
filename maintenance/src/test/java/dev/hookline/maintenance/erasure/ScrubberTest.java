package dev.hookline.maintenance.erasure;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.maintenance.removal.Erasure;
import dev.hookline.model.Mentions;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the examples, « and » enclose what must be replaced, and ' stands for ". */
class ScrubberTest {

  private static final String PLACEHOLDER = "erased-[g-z]{10}";

  private final ErasureKey key = new ErasureKey("key");
  private final Scrubber scrubber =
      new Scrubber(
          key,
          Stream.of(
                  "ann",
                  "ann müller",
                  "ann lee",
                  "a.m+x@example.com",
                  "main",
                  "4477009",
                  "open",
                  "山田太郎",
                  "김민수",
                  "bo 1\ufe0f\u20e3")
              .map(
                  text -> key.erasureOf(new Term(text, List.of("main", "open").contains(text), "")))
              .toList());

  @ParameterizedTest
  @ValueSource(
      strings = {
        "«ann»",
        "Thanks, «Ann». cc @«ANN», [~«ann»] and _«ann»_",
        "annual planning, joann, ann2, ann-marie, mary_ann, ann.smith@example.com, Ann Smith",
        "«ann»:fix «ann»/fix «ann»-patch-1 https://«ann».github.io https://github.com/«ann».png",
        "revert-12-«ann»-patch-1 revert-13-revert-12-«ann»/fix «ann»-main-patch-40512",
        "revert-12-ann-marie/fix ann-marie-patch-1 bob-main-patch-40512",
        "«Ann Mu\u0308ller», e\u0301 \u0958\r\n«ann»\u200d «Ann%20Mu%CC%88ller» ann\u0303",
        "{'name':'«Ann Mu\\u0308ller»'}",
        "7+«ann»@users.noreply.github.com",
        "Fix\n\nCo-authored-by: «Ann Müller» <«A.M+x@example.com»>",
        "b.a.m+x@example.com a.m+x@example.com.au",
        "https://example.com/?q=by%3A«Ann%20M%C3%BCller»&to=«a.m%2Bx%40example.com»",
        "{'body':'one\\n«ann» «Ann M\\u00fcller» \\'«\\u0061nn»\\' C:\\\\«ann» \\u003c«a.m+x@example.com»\\u003e'}",
        "{'url':'https:\\/\\/github.com\\/«ann»', 'ann' : 1.50}",
        "{'payload':'{\\'note\\':\\'by\\\\n«ann»\\'}'}",
        "{'same key':'«ann»','same key':1}",
        "{'cut off':'«ann»",
        "{'timezone':'Europe/Ann','user':{'timeZone':'Europe/Ann','displayName':'«Bo 1\ufe0f\u20e3»'}}",
        "{'authors':[{'name':'Mary Ann'},{'name':'Ann de Vries'},{'name':'J. D’Ann'},{'name':'«Ann» (ext)'}]}",
        "{'form':'name=«Ann+Lee»'}",
        "payload=%7B%22name%22%3A%22«Ann+M%C3%BCller»%5Cn«ann»%22%7D",
      })
  void replacesWholeValuesAndMentionsAndNothingElse(String example) {
    assertScrubs(example, FieldRole.TEXT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@«ann»さん、请@«ann»看一下 «a.m+x@example.com»まで",
        "«Ann»さんに聞く。«ann»님이 คุณ«ann»ครับ ユーザー«ann»ー 见«Ann Müller».请 «ann»-さん",
        "ל«ann» و«ann» спасибо«ann»",
        "請«山田太郎»確認、«山田太郎»さん «김민수»님이",
        "＠«main»さん 请@«main»看一下 mainブランチ annualの",
        "{'body':'\\u8bf7@«ann»\\u770b \\ud842\\udfb7«ann» «\\u5c71\\u7530太郎»'}",
        "cut off: @«ann»\\u3055\\u3093",
        "id=1&payload=%7B%22body%22%3A%22%40«ann»%E3%81%95+%F0%A0%AE%B7«Ann+M%5Cu00fcller»",
      })
  void findsANameNextToTextWithoutSpaces(String example) {
    assertScrubs(example, FieldRole.TEXT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "main",
        "open the main door, src/main/java, actions/checkout@main, main: fix",
        "{'state':'open','ref':'refs/heads/main','base':{'ref':'main','label':'acme:main'},'labels':[{'name':'open'}]}",
        "{'user':{'login':'«main»','html_url':'https://github.com/«main»'},'pusher':{'name':'«main»'}}",
        "{'items':[{'field':'assignee','fromString':'«Main»'},{'field':'status','toString':'Open'}]}",
        "{'repo':{'full_name':'main/shop'},'author':{'name':'Main Street'}}",
        "{'organization':{'login':'main'},'owner':{'login':'main','type':'Organization'}}",
        "https://example.com/main https://github.com/main/shop @main/client 7+«main»@users.noreply.github.com",
        "payload=%7B%22login%22%3A+%22«MAIN»%22%2C%22ref%22%3A%22main%22",
        "Merge pull request #1 from «main»/main, thanks @«open»\nCo-authored-by: «main» <x@y.z>",
        "{'people':{'«main»':['github:«main»','gitea:«main»']},'teams':{'open':['«main»']},'bots':['«main»'],'deployments':{'branch':'main'}}",
      })
  void replacesAnOrdinaryWordOnlyWhereItNamesAPerson(String example) {
    assertScrubs(example, FieldRole.TEXT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'a':[[{'b':4477009}]]}",
        "[-4477009]",
        "[4477009.00]",
        "[4.477009E+6]",
        "[44770090e-1]",
        "{'+4477009':1}",
        "{'a':'[4477009]'}",
        "{'a':0.4477009e7,'a':1}",
        "4477009.0",
        "payload=%5B4.477009e%2B6%5D"
      })
  void findsANumberInAnyNotation(String json) {
    assertThat(scrubber.scrubEvent("custom-shop", json.replace('\'', '"'), FieldRole.TEXT))
        .containsPattern(PLACEHOLDER)
        .doesNotContain("477009");
  }

  @Test
  void findsANumberThatOnlyTheJsonParserConvertsToTheErasedString() {
    Scrubber latitude = new Scrubber(key, List.of(key.erasureOf(new Term("52.5200", false, ""))));

    assertThat(latitude.scrubWithNumbers("{\"lat\": 5.25200E1}", FieldRole.TEXT))
        .containsPattern(PLACEHOLDER);
    assertThat(latitude.scrubWithNumbers("[-525200e-4]", FieldRole.TEXT))
        .containsPattern(PLACEHOLDER);
    assertThat(scrubber.scrubWithNumbers("[0." + "0".repeat(993) + "4477009e1000]", FieldRole.TEXT))
        .containsPattern(PLACEHOLDER);
    Scrubber tiny = new Scrubber(key, List.of(key.erasureOf(new Term("1e-7", false, ""))));
    assertThat(tiny.scrubWithNumbers("[0.0000001]", FieldRole.TEXT)).containsPattern(PLACEHOLDER);
  }

  /** A character outside ASCII makes the scrubber parse the document and decode each string. */
  @Test
  void aDocumentWithoutEscapesHasTheSameMatchesAsItsStrings() {
    List<String> pieces =
        List.of(
            "ann",
            "ANN",
            "a.m+x@example.com",
            "a=",
            "+",
            "Ann+M%C3%BCller",
            "%61nn",
            "\\u0061nn",
            "\\n",
            "Ann Mu\u0308ller",
            "Ann+Lee",
            "4477009",
            ".0",
            "e0",
            "-patch-1",
            "revert-1-",
            ".png",
            "@",
            " ",
            "-",
            ".",
            "x",
            "[",
            "]",
            "\",\"",
            "\",4477009,\"",
            "\",-44.77009E5,\"",
            "\",{\"@ann\":1},\"");
    Random random = new Random(1);
    for (int i = 0; i < 10_000; i++) {
      String text =
          random.ints(1 + i % 4, 0, pieces.size()).mapToObj(pieces::get).collect(joining());
      String json = "[\"" + text + "\",\"?\"]";

      assertThat(scrubber.scrubWithNumbers(json, FieldRole.TEXT).replace('?', 'é'))
          .isEqualTo(scrubber.scrubWithNumbers(json.replace('?', 'é'), FieldRole.TEXT));
    }
  }

  @Test
  void leavesOtherNumbersAndTheIdsOfAProvider() {
    String others = "[44770090, 4477009.5, 0.4477009, 1e999999999, \"4477009.0.1\"]";
    assertThat(scrubber.scrubEvent("custom-shop", others, FieldRole.TEXT)).isEqualTo(others);
    assertThat(scrubber.scrubEvent("github", "[4477009]", FieldRole.TEXT)).isEqualTo("[4477009]");
    assertScrubs("pull_request:4477009", FieldRole.ofColumn("entity_id"));
  }

  @Test
  void theColumnTellsALoginFromABranch() {
    assertScrubs("«main»", FieldRole.ofColumn("author_login"));
    assertScrubs("«main»", FieldRole.ofColumn("requested_reviewer_logins"));
    assertScrubs("Ann", FieldRole.ofColumn("assistant"));
    assertScrubs("main", FieldRole.ofColumn("base_ref"));
    assertScrubs("open", FieldRole.ofColumn("state"));
  }

  @Test
  void eachStringHasOnePlaceholderThatIsNoCommitHash() {
    String ann = scrubber.scrub("ann", FieldRole.TEXT);
    assertThat(scrubber.scrub("[\"A\\u006eN\"]", FieldRole.TEXT)).isEqualTo("[\"" + ann + "\"]");
    assertThat(scrubber.scrub("Ann Müller", FieldRole.TEXT)).isNotEqualTo(ann);
    assertThat(Term.normalize("Ann Mu\u0308ller")).isEqualTo("ann müller");
    assertThat(Mentions.parse(ann)).isEqualTo(Mentions.NONE);
  }

  /** The line is one that release 0.1.0 writes into erasures.tsv. */
  @Test
  void anErasureOfTheFirstReleaseKeepsItsPlaceholder() {
    Erasure released =
        Erasure.parse(
                "5d5d139563c95b59\t9d77c3180ff81edfbc099a7e91843e415e1f4b0e1aa641c00fba6bd4b0d4dd91\t3\tfalse")
            .orElseThrow();

    assertThat(key.erasureOf(new Term("ann", false, ""))).isEqualTo(released);
    assertThat(new Scrubber(key, List.of(released)).scrub("thanks Ann", FieldRole.TEXT))
        .isEqualTo("thanks erased-sxqqwkhrgz");
  }

  private void assertScrubs(String example, FieldRole role) {
    String marked = example.replace('\'', '"');
    String scrubbed = scrubber.scrub(marked.replaceAll("[«»]", ""), role);
    assertThat(withoutFormatting(scrubbed.replaceAll(PLACEHOLDER, "«»")))
        .isEqualTo(withoutFormatting(marked.replaceAll("«[^»]*»", "«»")));
    assertThat(scrubber.scrub(scrubbed, role)).as("a second time").isEqualTo(scrubbed);
  }

  @Test
  void theFieldOfALoginCountsInALargePayloadToo() {
    for (String data :
        List.of("\"" + "x".repeat(21_000_000) + "\"", "[" + "{},".repeat(8_000_000) + "{}]")) {
      String payload = "{\"data\":" + data + ",\"user\":{\"login\":\"main\"},\"ref\":\"main\"}";

      String scrubbed = scrubber.scrub(payload, FieldRole.TEXT);

      assertThat(scrubbed.substring(data.length()))
          .doesNotContain("login\":\"main")
          .endsWith("\"ref\":\"main\"}");
    }
  }

  private static String withoutFormatting(String text) {
    JsonNode json = JsonStrings.parse(text);
    return json.isMissingNode() ? text : json.toString();
  }
}
