package dev.hookline.maintenance.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.model.Mentions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In the examples, « and » enclose what must be replaced, and ' stands for ". */
class ScrubberTest {

  private static final String PLACEHOLDER = "erased-[g-z]{10}";

  private final Key key = new Key("key");
  private final Scrubber scrubber =
      new Scrubber(
          key,
          Stream.of("ann", "ann müller", "a.m+x@example.com", "main", "open")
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
        "{'cut off':'«ann»",
        "payload=%7B%22name%22%3A%22«Ann+M%C3%BCller»%5Cn«ann»%22%7D",
      })
  void replacesWholeValuesAndMentionsAndNothingElse(String example) {
    assertScrubs(example, Field.OTHER);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "main",
        "open the main door, src/main/java, actions/checkout@main, main: fix",
        "{'state':'open','ref':'refs/heads/main','base':{'ref':'main','label':'acme:main'},'labels':[{'name':'open'}]}",
        "{'user':{'login':'«main»','html_url':'https://github.com/«main»'},'pusher':{'name':'«main»'}}",
        "{'head':{'label':'«main»:main','repo':{'full_name':'«main»/shop'}},'author':{'name':'Main Street'}}",
        "https://api.github.com/repos/«main»/shop/tree/main 7+«main»@users.noreply.github.com",
        "Merge pull request #1 from «main»/main, thanks @«open»\nCo-authored-by: «main» <x@y.z>",
        "{'people':{'«main»':['github:«main»']},'teams':{'open':['«main»']},'deployments':{'branch':'main'}}",
      })
  void replacesAnOrdinaryWordOnlyWhereItNamesAPerson(String example) {
    assertScrubs(example, Field.OTHER);
  }

  @Test
  void theColumnTellsALoginFromABranch() {
    assertScrubs("«main»", Field.ofColumn("author_login"));
    assertScrubs("Ann", Field.ofColumn("assistant"));
    assertScrubs("main", Field.ofColumn("base_ref"));
    assertScrubs("open", Field.ofColumn("state"));
  }

  @Test
  void eachStringHasOnePlaceholderThatIsNoCommitHash() {
    String ann = scrubber.scrub("ann", Field.OTHER);
    assertThat(scrubber.scrub("[\"A\\u006eN\"]", Field.OTHER)).isEqualTo("[\"" + ann + "\"]");
    assertThat(scrubber.scrub("Ann Müller", Field.OTHER)).isNotEqualTo(ann);
    assertThat(Term.normalize("Ann Mu\u0308ller")).isEqualTo("ann müller");
    assertThat(Mentions.parse(ann)).isEqualTo(Mentions.NONE);
  }

  private void assertScrubs(String example, Field field) {
    String marked = example.replace('\'', '"');
    String once = scrubber.scrub(marked.replaceAll("[«»]", ""), field);
    assertThat(once.replaceAll(PLACEHOLDER, "«»")).isEqualTo(marked.replaceAll("«[^»]*»", "«»"));
    assertThat(scrubber.scrub(once, field)).as("a second time").isEqualTo(once);
  }
}
