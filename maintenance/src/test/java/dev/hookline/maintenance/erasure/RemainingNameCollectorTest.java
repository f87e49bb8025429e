package dev.hookline.maintenance.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RemainingNameCollectorTest {

  private final RemainingNameCollector remainders =
      new RemainingNameCollector(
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
    listed.forEach(value -> remainders.search(value, "a table"));
    List.of("annual planning", "plan b. or a", "Benzoe")
        .forEach(value -> remainders.search(value, "a table"));

    assertThat(remainders.examples()).isEqualTo(listed);
    assertThat(remainders.isTruncated()).isFalse();
  }

  @Test
  void aShortNameWithinAHashIsNoRemainder() {
    RemainingNameCollector ofAda =
        new RemainingNameCollector(List.of(new Term("ada de vries", false, "")));
    String hash = "3ada7" + "0".repeat(32) + "4de";
    List.of(hash, "commit/" + hash, "0198c0de-1ada-7000-8de1-00000000ada1", "ada2", hash + "-ada")
        .forEach(value -> ofAda.search(value, "a table"));

    assertThat(ofAda.examples()).containsExactly("ada2", "..." + hash.substring(1) + "-ada");
  }

  @Test
  void showsDecodedExcerptsWithoutControlCharacters() {
    remainders.search(
        "{\"a\": \"Zo\\u00eb\\u001b[2J\", \"b\": \"" + "x".repeat(99) + " ann2\"}", "a table");
    remainders.search("payload=%7B%22Quill%2C+Z", "a table");

    assertThat(remainders.examples())
        .containsExactly("Zoë [2J", "..." + "x".repeat(39) + " ann2", "payload={\"Quill, Z");
  }

  @Test
  void aFrequentWordDoesNotDisplaceTheOtherExamples() {
    IntStream.range(0, 500).forEach(number -> remainders.search("ann wrote " + number, "a table"));
    remainders.search("ann_wip", "a table");

    assertThat(remainders.examples()).hasSize(11).contains("ann_wip");
    assertThat(remainders.isTruncated()).isTrue();
  }
}
