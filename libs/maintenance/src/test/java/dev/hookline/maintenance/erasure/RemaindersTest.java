package dev.hookline.maintenance.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemaindersTest {

  private final Remainders remainders =
      new Remainders(
          Stream.of("zquill", "zoë quill", "ann", "b. zquill")
              .map(text -> new Term(text, false, ""))
              .toList());

  @Test
  void listsTheStringsThatContainTheNameOrAPartOfIt() {
    List<String> listed =
        List.of(
            "feature/zquill-cache",
            "zquill_wip",
            "users/ZQuill.yaml",
            "Quill, Zoë",
            "ZOE was here",
            "ｚｑｕｉｌｌ",
            "ann2",
            "annFix",
            "Zoëさん");
    listed.forEach(remainders::search);
    List.of("annual planning", "plan b. or a", "Benzoe").forEach(remainders::search);

    assertThat(remainders.examples()).isEqualTo(listed);
    assertThat(remainders.isTruncated()).isFalse();
  }

  @Test
  void showsDecodedExcerptsWithoutControlCharacters() {
    remainders.search("{\"a\": \"Zo\\u00eb\\u001b[2J\", \"b\": \"" + "x".repeat(99) + " ann2\"}");
    remainders.search("payload=%7B%22Quill%2C+Z");

    assertThat(remainders.examples())
        .containsExactly("Zoë [2J", "..." + "x".repeat(39) + " ann2", "payload={\"Quill, Z");
  }

  @Test
  void aFrequentWordDoesNotDisplaceTheOtherExamples() {
    IntStream.range(0, 500).forEach(number -> remainders.search("ann wrote " + number));
    remainders.search("ann_wip");

    assertThat(remainders.examples()).hasSize(11).contains("ann_wip");
    assertThat(remainders.isTruncated()).isTrue();
  }
}
